/**
 * Bills the scheduled work that a run represents badly, such as a nightly job, at its real rate.
 *
 * The bill is that of the system without such jobs, plus the cost of one execution of each for each of its periods. An execution
 * is measured in the otherwise idle system, so a long period costs few events, however busy the other clients are.
 */

import type { CostRecord } from '../analysis/cost.js';
import { measuredPeriod } from '../analysis/record/grid.js';
import { stocksOf } from '../analysis/record/stocks.js';
import type { RunRecord } from '../analysis/run-record.js';
import { sumOf } from '../kernel/collect.js';
import { type Duration, SECOND } from '../kernel/time.js';
import type { Scenario } from '../scenario/scenario.js';
import type { Models } from '../scenario/source.js';
import { DURATION_MAX, USUAL_DURATION } from '../scenario/timing.js';
import { isPermanent } from '../sim/faults/index.js';
import type { ClientGroup } from '../sim/workload/client-group.js';
import { forBilling, withDailyCosts } from './daily-cost.js';
import { billedJobsOf, isSameJob, type Job } from './run/billed-jobs.js';
import type { RunOptions } from './run/job.js';
import { slowestWorkOf } from './run/milestones.js';
import { withoutRecurring, withTimes } from './run/other-times.js';
import { type PlannedScenario, withoutPlan } from './run/run-plan.js';
import { isSameData } from './run/same-data.js';
import { coverageOf, loading, pathOf, schedulesOf } from './run/schedules.js';
import { meteredPeriod, OF_SIZE } from './run/simulate/costs.js';
import { simulate } from './run/simulate.js';
import { GROWTH, LEAD } from './verdict/constants.js';

type Bill = Pick<RunRecord, 'costs' | 'stopped'>;

/** How to measure one execution of a job. */
interface Execution {
  readonly job: Job;
  /** Its measured period contains the execution, and nothing else. */
  readonly scenario: Scenario;
  /** The bill of that period without the job. */
  readonly idle: readonly CostRecord[];
  /** The run that stands for all seeds, if the execution is large enough to average out chance. */
  readonly shared: Bill | undefined;
}

/** A run keeps a job whose share it has within this error, because it also shows how the job and the other work affect each other. */
const ERROR_MAX = 0.1;
/** The events that the idle system may take in a run, for its heartbeats and polls: at first, and for a job that needs more time. */
const IDLE_EVENTS = { first: 50_000, most: 2_000_000 } as const;
/** An execution with this many events of its own is large. */
const LARGE_EVENTS = 50_000;
/** Background work moves a level or a cost of the idle system by up to this share, and the level also by this many jobs. */
const NOISE = { share: 0.05, jobs: 0.05 } as const;

/** Returns the record with the bill of a whole month. A job that cannot be measured keeps its `covers`. */
export function withMonthlyCosts(
  record: RunRecord,
  scenario: PlannedScenario,
  models: Models,
  options: RunOptions,
): RunRecord {
  const executions = misrepresented(record, scenario).flatMap(
    (job) => knownExecutionOf(job, scenario, models, options) ?? [],
  );
  if (executions.length === 0) return withDailyCosts(record, scenario, models, options);
  const run = (variant: PlannedScenario) =>
    simulate(variant, models, { ...options, seed: record.seed, histories: 'needed', isShown: false }).record;
  const usual = withPeriods(scenario, (job) =>
    executions.some((each) => isSameJob(each.job, job)) ? undefined : job.period,
  );
  const isUnreached = billedJobsOf(scenario).every(
    (job) =>
      (job.from ?? 0) + job.period > scenario.duration && executions.some((each) => isSameJob(each.job, job)),
  );
  const billed = isUnreached ? usual : forBilling(usual);
  const base = isUnreached
    ? { ...record, events: 0, costs: record.costs!.map(({ covers: _, ...cost }) => cost) }
    : run(billed);
  const runs = executions.map((each) => each.shared ?? run(each.scenario));
  if ([base, ...runs].some(isCutOff)) return withDailyCosts(record, scenario, models, options);
  const rest = withDailyCosts(base, billed, models, options);
  const costs = rest.costs!.map((cost, i): CostRecord => {
    const added = executions.map(({ job, scenario: { warmUp, duration }, idle }, j) => {
      const excess = runs[j]!.costs![i]!.perMonth - idle[i]!.perMonth;
      return (Math.max(0, excess) * (duration - warmUp)) / job.period;
    });
    return { ...cost, perMonth: cost.perMonth + sumOf(added) };
  });
  // Executions do not grow with the duration. Their events would shorten the time that a verdict believes it can reach.
  return { ...record, costs, events: record.events + rest.events };
}

const isCutOff = ({ costs, stopped }: Bill): boolean => costs === undefined || stopped !== undefined;

/** The jobs of which an item of the bill may have far too much or too little. */
function misrepresented(record: RunRecord, scenario: Scenario): readonly Job[] {
  const partial = record.costs?.filter(({ covers }) => covers !== undefined) ?? [];
  if (partial.length === 0 || isCutOff(record) || scenario.timing === undefined) return [];
  return billedJobsOf(scenario, record.schedules).filter((job) =>
    partial.some(({ group, item }) => {
      const period = OF_SIZE.includes(item) ? measuredPeriod(scenario) : meteredPeriod(group, scenario);
      const { least, most } = coverageOf(loading(group, [job], scenario), period);
      return least < 1 - ERROR_MAX || most > 1 + ERROR_MAX;
    }),
  );
}

/** The seeds and the periods of a scenario share the search for the time that an execution needs. */
const RECENT_MAX = 16;
const recent: { readonly content: unknown; readonly execution: Execution | undefined }[] = [];

function knownExecutionOf(job: Job, scenario: Scenario, models: Models, { engine }: RunOptions) {
  const content = [alone(scenario, job, USUAL_DURATION), job.period, models, engine];
  const known = recent.find((each) => isSameData(each.content, content));
  if (known) return known.execution;
  const execution = executionOf(
    job,
    scenario,
    (variant) =>
      simulate(variant, models, { seed: 'execution', engine, histories: 'needed', isShown: false }).record,
  );
  if (recent.push({ content, execution }) > RECENT_MAX) recent.shift();
  return execution;
}

/**
 * Gives the job its real period if the idle system can afford that, and otherwise a shorter one within which its work ends.
 * Returns `undefined` if there is none.
 */
function executionOf(job: Job, stated: Scenario, run: (scenario: Scenario) => RunRecord) {
  const slowest = slowestWorkOf(stated);
  const eventsPerPeriod = run(alone(stated, undefined, USUAL_DURATION)).events;
  const affordable = (events: number) => Math.floor(events / (eventsPerPeriod + 1)) * USUAL_DURATION;
  const real = Math.min(job.period, DURATION_MAX / 2);
  const first = Math.max(GROWTH * Math.max(USUAL_DURATION, slowest), affordable(IDLE_EVENTS.first));
  for (let period = Math.min(real, first); ; period = Math.min(real, GROWTH * period)) {
    const scenario = alone(stated, job, period);
    const calm = Math.round((period === real ? LEAD : 1 / 2) * period);
    const ending = (whole: Scenario) => run(withTimes(whole, { warmUp: whole.duration - calm }));
    const idle = alone(stated, undefined, period);
    const end = ending(scenario);
    const idleEnd = ending(idle);
    if (isCutOff(end) || isCutOff(idleEnd)) return undefined;
    if (slowest < period && isAsIdle(end, idleEnd)) {
      const isLarge = end.events - idleEnd.events >= LARGE_EVENTS && !hasRandomSize(job, stated);
      const { costs } = isLarge ? run(scenario) : {};
      return { job, scenario, idle: run(idle).costs!, shared: costs && { costs, stopped: undefined } };
    }
    if (period === real || GROWTH * period > affordable(IDLE_EVENTS.most)) return undefined;
  }
}

const hasRandomSize = (job: Job, { clients }: Scenario): boolean =>
  clients.some(
    ({ name, arrivals }) =>
      name === job.clients && arrivals.kind === 'batches' && arrivals.size.kind !== 'fixed',
  );

/** Whether a run has no more work in progress, no longer queues and no higher costs than the idle system. */
function isAsIdle(record: RunRecord, idle: RunRecord): boolean {
  const present = ({ stations }: RunRecord) => sumOf(stations, ({ areas, time }) => areas.present / time);
  const queued = ({ timeSeries }: RunRecord) =>
    sumOf(stocksOf(timeSeries), ({ kind, levels }) => (kind === 'queue' ? levels.at(-1)! : 0));
  return (
    [present, queued].every((level) => level(record) <= (1 + NOISE.share) * level(idle) + NOISE.jobs) &&
    record.costs!.every(({ perMonth }, i) => perMonth <= (1 + NOISE.share) * idle.costs![i]!.perMonth)
  );
}

/** The system with no other work than this job, at this period. It measures from just before the first start until just before the second. */
function alone(stated: PlannedScenario, only: Job | undefined, period: Duration): Scenario {
  const { nodes, clients } = withPeriods(stated, (job) =>
    only && isSameJob(job, only) ? period : undefined,
  );
  const lead = Math.ceil((LEAD * period) / 2);
  const scenario = {
    ...withoutPlan(withoutRecurring(stated)),
    nodes,
    clients: clients.map((group) => (group.name === only?.clients ? { ...group, from: 0 } : silent(group))),
    faults: stated.faults.filter(isPermanent),
    expect: [],
    observe: [],
    report: [],
  };
  return withTimes(scenario, { warmUp: period - lead, duration: 2 * period - lead, open: [] });
}

/** The group stays, because a job may push to its sessions, and monitoring may scrape it. */
const silent = ({ script: _script, schedule: _schedule, ...group }: ClientGroup): ClientGroup => ({
  ...group,
  from: 0,
  arrivals: { kind: 'profile', points: [{ at: 0, rate: 0 }] },
});

/** The scenario with other periods of its jobs. A job without a period is removed. */
function withPeriods(
  scenario: PlannedScenario,
  periodOf: (job: Job) => Duration | undefined,
): PlannedScenario {
  const nodes = scenario.nodes.map((group) => {
    const jobs = schedulesOf(scenario).filter((job) => job.group === group.name);
    if (jobs.length === 0) return group;
    const param = pathOf(jobs[0]!, scenario).slice(`nodes.${group.name}.params.`.length).split('.')[0]!;
    const value = Object.fromEntries(
      jobs.map((job) => [job.operation, periodOf(job)] as const).filter(([, period]) => period !== undefined),
    );
    return { ...group, params: { ...group.params, [param]: { written: undefined, value, groups: [] } } };
  });
  const clients = scenario.clients.map((group): ClientGroup => {
    const job = billedJobsOf(scenario).find((each) => each.clients === group.name);
    const period = job && periodOf(job);
    if (period === job?.period) return group;
    if (period === undefined) return silent(group);
    const { arrivals } = group;
    const regular = { kind: 'constant', rate: SECOND / period } as const;
    return { ...group, arrivals: arrivals.kind === 'batches' ? { ...arrivals, of: regular } : regular };
  });
  return { ...scenario, nodes, clients };
}
