/** Expectations about how often a scheduled operation runs in each period, over all nodes of its group. */

import { type Duration, formatDuration, type Instant, MILLISECOND } from '../../../src/model/index.js';
import {
  didYouMean,
  type Evaluation,
  type EvaluationStep,
  type Evidence,
  type EvidenceScenario,
  type ExpectationData,
  type ExpectationKeyword,
  evaluation,
  fail,
  nothingChecked,
  ok,
  oneOf,
  resultOf,
} from '../../../src/plugin.js';
import { allSteps, formatCount, formatInstant, listed } from '../../../src/plugin-private.js';
import type { Guard, Schedule } from '../../kit/schedule.js';
import { structuredIn } from '../../kit/structured.js';
import { type ScheduledRun, scheduledRuns } from './scheduled-runs.js';

export interface PerPeriod extends ExpectationData {
  readonly group: string;
  readonly f: string;
}

/** The starts of one scheduled operation. */
export interface Job {
  readonly name: string;
  readonly length: Duration;
  /** The first period that begins after the warm-up. */
  readonly first: number;
  readonly byPeriod: ReadonlyMap<number, readonly ScheduledRun[]>;
  /** The first step that lets only some nodes continue, such as `if leader` or `with lock`. */
  readonly guard: Guard | undefined;
  /** Whether `if leader`, `with lock` or a similar step stopped this run. */
  wasSkipped(run: ScheduledRun): boolean;
}

const STEPS_MAX = 12;
const PERIODS_NAMED_MAX = 3;

const keyword = (
  name: string,
  about: string,
  check: (job: Job, duration: Instant) => Evaluation,
): ExpectationKeyword<PerPeriod> => ({
  name,
  about,
  example: `${name}(workers.report)`,
  groups: 'nodes',
  read: ({ call, of, part, text }) =>
    part === undefined
      ? fail(call.args[0] ?? call, `a group and its scheduled operation, as in ${name}(${of}.report)`, of)
      : ok({ kind: name, text, group: of, f: part }),
  groupOf: ({ group }) => group,
  misuse({ f }, group) {
    const params = group.params?.();
    const known = Object.keys(params?.schedule ?? {});
    if (params === undefined || known.includes(f)) return undefined;
    const expected = `an operation in the schedule of ${group.name}${known.length === 0 ? '' : `: ${oneOf(known)}`}`;
    return {
      keyword: f,
      expected,
      hint: didYouMean(f, known) ?? `add schedule: { ${f}: 1min } to its params`,
    };
  },
  evaluate(expectation, evidence) {
    const job = jobOf(expectation, evidence);
    return job ? check(job, evidence.scenario.duration) : nothingChecked(`${expectation.f} has no schedule`);
  },
  summary: 'checks',
  needs: [scheduledRuns],
  allowsBulkCalls: true,
});

export const atMostOncePerPeriod = keyword(
  'at-most-once-per-period',
  'A scheduled operation runs at most once in each period, on all nodes of the group together. A start belongs to the period that the wall clock of its node shows. It does not count if `if leader` or `with lock` skipped it, or if it failed without effect. It counts if its outcome is unknown, or if a crash interrupted it.',
  atMostOnce,
);

export const atLeastOncePerPeriod = keyword(
  'at-least-once-per-period',
  'A scheduled operation succeeds at least once in each whole period after the warm-up, on any node of the group. A start that `if leader` or `with lock` skipped does not count.',
  atLeastOnce,
);

/** Returns the runs that may have had an effect, grouped by period. Periods without such runs are omitted. */
export const effectiveRuns = (job: Job): readonly (readonly ScheduledRun[])[] =>
  [...job.byPeriod.values()]
    .map((runs) =>
      runs.filter((run) => !job.wasSkipped(run) && !['failed', 'no', 'running'].includes(run.outcome)),
    )
    .filter((runs) => runs.length > 0);

function atMostOnce(job: Job): Evaluation {
  const periods = effectiveRuns(job);
  if (periods.length === 0) return nothingChecked(`${job.name} never ran`);
  const repeated = periods.filter((runs) => runs.length > 1);
  if (repeated.length === 0) return evaluation('pass', formatCount(periods.length, 'period'), periods.length);
  const runs = repeated[0]!;
  const observed = `ran more than once in ${formatCount(repeated.length)} of ${formatCount(periods.length, 'period')}, ${startsText(
    job,
    repeated.map(([run]) => run!.period),
  )}`;
  const times = runs.length === 2 ? 'twice' : formatCount(runs.length, 'time');
  const where = runs
    .slice(0, 3)
    .map((run) => `on ${run.node} at ${formatInstant(run.admittedAt ?? run.startedAt)}`);
  const reason = `${job.name} ran ${times} for ${periodText(job, runs[0]!.period)}: ${where.join(', ')}${runs.length > 3 ? ', and more' : ''}`;
  const at = runs[1]!.admittedAt ?? runs[1]!.startedAt;
  return evaluation('fail', observed, periods.length, { reason, at, steps: stepsOf(job, runs) });
}

/** The periods without a successful run, and the number of periods that were checked. */
export function missedPeriods(job: Job, duration: Instant) {
  const missed: number[] = [];
  let checked = 0;
  for (let period = job.first; (period + 1) * job.length <= duration; period++) {
    const runs = job.byPeriod.get(period) ?? [];
    const hasRun = runs.some((run) => run.outcome === 'ok' && !job.wasSkipped(run));
    if (!hasRun && runs.some(({ outcome }) => outcome === 'running')) continue;
    checked++;
    if (!hasRun) missed.push(period);
  }
  return { missed, checked };
}

function atLeastOnce(job: Job, duration: Instant): Evaluation {
  const { missed, checked } = missedPeriods(job, duration);
  const [period] = missed;
  if (checked === 0) return nothingChecked(`no whole period of ${job.name} ended after the warm-up`);
  if (period === undefined) return evaluation('pass', formatCount(checked, 'period'), checked);
  const runs = job.byPeriod.get(period) ?? [];
  const why = whyMissed(job, period);
  const reason = `${job.name} did not succeed for ${periodText(job, period)}: ${why}`;
  const observed = `missed ${formatCount(missed.length)} of ${formatCount(checked, 'period')}, ${startsText(job, missed)} (${missed.length > 1 ? 'first: ' : ''}${why})`;
  return evaluation('fail', observed, checked, {
    reason,
    at: period * job.length,
    steps: stepsOf(job, runs),
  });
}

export function whyMissed(job: Job, period: number): string {
  const runs = job.byPeriod.get(period) ?? [];
  if (runs.length === 0) return 'no node started it';
  const admitted = runs.filter((run) => !job.wasSkipped(run));
  if (admitted.length === 0) return job.guard!.whenNonePass;
  const fates = admitted.map((run) => `${run.node} ${fateOf(job, run)}${run.error ? `: ${run.error}` : ''}`);
  return listed(fates, 2);
}

export function jobOf(
  { group, f }: PerPeriod,
  {
    scenario,
    record,
  }: Pick<Evidence, 'record'> & { readonly scenario: Pick<EvidenceScenario, 'nodes' | 'warmUp'> },
): Job | undefined {
  const params = scenario.nodes?.find(({ name }) => name === group)?.params ?? {};
  const { operations } = params;
  const length = structuredIn<Schedule>({ params }, 'schedule')?.[f];
  if (length === undefined || typeof operations !== 'object' || !('steps' in operations)) return undefined;
  const of = (name: string) => operations.steps.find(({ operation }) => operation === name)?.steps;
  const guard = [...allSteps(of(f) ?? of('other') ?? [])]
    .map((step) => step.keyword as Partial<Guard> | undefined)
    .find((own): own is Guard => own?.whenNonePass !== undefined);
  const runs = resultOf(record, scheduledRuns).filter((run) => run.group === group && run.f === f);
  return {
    name: `${group}.${f}`,
    length,
    first: Math.max(1, Math.ceil(scenario.warmUp / length)),
    byPeriod: Map.groupBy(runs, ({ period }) => period),
    guard,
    wasSkipped: ({ admittedAt }) => guard !== undefined && admittedAt === undefined,
  };
}

const startsText = ({ length }: Job, periods: readonly number[]): string =>
  `at ${listed(
    periods.map((period) => formatInstant(period * length)),
    PERIODS_NAMED_MAX,
  )}`;

export const periodText = ({ length }: Job, period: number): string =>
  `the period that begins at ${formatInstant(period * length)}`;

const FATES: Readonly<Record<ScheduledRun['outcome'], string>> = {
  ok: 'completed it',
  no: 'got a negative response',
  failed: 'failed',
  unknown: 'ended with an unknown outcome',
  crashed: 'stopped in the middle of it',
  running: 'is still running it',
};

const fateOf = (job: Job, run: ScheduledRun): string =>
  job.wasSkipped(run) ? 'skipped it' : FATES[run.outcome];

function stepsOf(job: Job, runs: readonly ScheduledRun[]): readonly EvaluationStep[] {
  const steps = runs.flatMap((run) => {
    const { node, f, startedAt, admittedAt, endedAt } = run;
    const ahead = run.wallClock - startedAt;
    const error = `; its clock is ${formatDuration(Math.abs(ahead))} ${ahead > 0 ? 'ahead' : 'behind'}`;
    return [
      { at: startedAt, text: `${node} started ${f}${Math.abs(ahead) < MILLISECOND ? '' : error}` },
      ...(admittedAt === undefined
        ? []
        : [{ at: admittedAt, text: `${node} held the lock or was the leader` }]),
      ...(endedAt === undefined ? [] : [{ at: endedAt, text: `${node} ${fateOf(job, run)}` }]),
    ];
  });
  return steps.sort((a, b) => a.at - b.at).slice(0, STEPS_MAX);
}
