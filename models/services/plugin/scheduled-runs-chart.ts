/** Charts the starts of a scheduled operation around the first period that violates an expectation. */

import { SECOND } from '../../../src/model/index.js';
import { type DatasetRun, defineDataset, type FamilyChart } from '../../../src/plugin.js';
import { type Counterexample, counterexampleChart, FAILING, OKABE_ITO } from '../../../src/plugin-private.js';
import {
  atLeastOncePerPeriod,
  atMostOncePerPeriod,
  effectiveRuns,
  type Job,
  jobOf,
  missedPeriods,
  type PerPeriod,
  periodText,
  whyMissed,
} from './per-period.js';
import { type ScheduledRun, scheduledRuns } from './scheduled-runs.js';

const COLORS = { succeeded: OKABE_ITO.blue, skipped: '#9AA7B2', failed: FAILING, unknown: OKABE_ITO.orange };
const KINDS: Readonly<Record<ScheduledRun['outcome'], keyof typeof COLORS>> = {
  ok: 'succeeded',
  no: 'failed',
  failed: 'failed',
  unknown: 'unknown',
  crashed: 'unknown',
  running: 'unknown',
};

const periodsData = defineDataset<readonly Counterexample[]>({
  name: 'scheduledRuns',
  needs: [scheduledRuns],
  detail(run) {
    const examples = run.scenario.expect.flatMap((each) =>
      each.kind === 'own' ? (exampleOf({ ...(each.of as PerPeriod), text: each.text }, run) ?? []) : [],
    );
    return examples.length > 0 ? examples : undefined;
  },
});

export const scheduledRunsChart: FamilyChart = {
  name: 'scheduled-runs',
  title: 'Scheduled runs',
  question: 'Which node started the scheduled operation when, and with which outcome?',
  howToRead: () =>
    'A bar is one start of the operation. The red band is the period that violates the expectation, and grey bands are faults.',
  needs: 'violations of at-most-once-per-period or at-least-once-per-period',
  dataset: periodsData,
  ...counterexampleChart(periodsData.in, COLORS),
};

function exampleOf(expectation: PerPeriod, run: DatasetRun): Counterexample | undefined {
  const { kind, text } = expectation;
  if (kind !== atMostOncePerPeriod.name && kind !== atLeastOncePerPeriod.name) return undefined;
  const job = jobOf(expectation, run);
  const found = job && (kind === atMostOncePerPeriod.name ? repeated(job) : missed(job, run));
  if (job === undefined || found === undefined) return undefined;
  const { period, title } = found;
  const { endedAt, faults } = run.record;
  const own = job.byPeriod.get(period) ?? [];
  // A pause or a wrong clock can move a start out of its period.
  const times = [
    period * job.length,
    (period + 1) * job.length,
    ...own.map(({ startedAt }) => startedAt),
  ].sort((a, b) => a - b);
  const from = Math.max(0, times[0]! - 1.25 * job.length);
  const to = times.at(-1)! + 1.25 * job.length;
  const near = [...job.byPeriod.values()]
    .flat()
    .filter(({ startedAt }) => startedAt >= from && startedAt <= to);
  const admitted = [...own, ...near].filter((each) => !job.wasSkipped(each));
  const lanes = [...new Set([...admitted, ...near].map(({ node }) => node))];
  return {
    expectation: text,
    title,
    subtitle: 'The red band is that period. Each bar is a start.',
    span: [from / SECOND, to / SECOND],
    violation: [(period * job.length) / SECOND, ((period + 1) * job.length) / SECOND],
    lanes: lanes.length > 0 ? lanes : [expectation.group],
    faults: faults.flatMap((fault, i) =>
      fault.from <= times.at(-1)! && (fault.to >= times[0]! || fault.left?.clocks) ? i : [],
    ),
    bars: near.map((each) => {
      const outcome = job.wasSkipped(each) ? 'skipped' : KINDS[each.outcome];
      return {
        lane: each.node,
        from_s: each.startedAt / SECOND,
        to_s: (each.endedAt ?? endedAt) / SECOND,
        kind: outcome,
        label: each.period === period ? outcome : '',
      };
    }),
  };
}

function repeated(job: Job) {
  const runs = effectiveRuns(job).find(({ length }) => length > 1);
  if (runs === undefined) return undefined;
  const { period } = runs[0]!;
  return { period, title: `${job.name} ran ${runs.length} times for ${periodText(job, period)}` };
}

function missed(job: Job, { scenario }: DatasetRun) {
  const [period] = missedPeriods(job, scenario.duration).missed;
  if (period === undefined) return undefined;
  return { period, title: `${job.name} missed ${periodText(job, period)}: ${whyMissed(job, period)}` };
}
