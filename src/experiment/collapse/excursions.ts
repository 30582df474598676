/**
 * A design as a process for multilevel splitting. Its level is the number of jobs in all resources.
 *
 * A state is a seed, and the events at which the random streams changed. It is reproduced by simulating that prefix
 * again, so no world is ever copied.
 */

import { aftermathOf } from '../../analysis/check/collapse.js';
import type { RunRecord } from '../../analysis/run-record.js';
import { createBranchingStreams } from '../../kernel/random.js';
import type { Instant } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import { DURATION_MAX } from '../../scenario/timing.js';
import type { World } from '../../sim/world/world.js';
import { withTimes } from '../run/other-times.js';
import { type PlannedScenario, withoutPlan } from '../run/run-plan.js';
import { type Models, simulate } from '../run/simulate.js';
import type { SplittingPlan } from '../run/splitting.js';
import { withSteadyLoad } from '../run/steady-load.js';
import { metricsOfRun, type RunSummary } from '../run/summary.js';
import { ladderOf, type Process, rateOf } from './splitting.js';
import type { Design } from './triggers.js';

export interface Prefix {
  readonly seed: string;
  readonly branches: readonly { readonly event: number; readonly seed: string }[];
  /** The number of events in the prefix, and its end. */
  readonly events: number;
  readonly at: Instant;
}

/** The level is read once in as many events as there are nodes, divided by this number. */
const NODES_PER_EVENT = 4;

/** Building a world costs about this many events. */
const SETUP = 2000;

/** Does the job of a splitting that the plan of a scenario states, and adds it to the summary of its run. */
export function withSplitting(summary: RunSummary, scenario: PlannedScenario, models: Models): RunSummary {
  const plan = scenario.plan?.splitting;
  if (plan === undefined) return summary;
  const { process, events } = processOf({ scenario: withoutPlan(scenario), models }, plan);
  const { seed } = summary;
  let reached = Infinity;
  const goesOn = (rate: number) => {
    reached = rate;
    return rate >= plan.rateMin && events() < plan.work;
  };
  const splitting = plan.ladder
    ? { rate: rateOf(process, plan.ladder, seed) }
    : { ladder: ladderOf(process, seed, goesOn), rate: reached };
  return { ...summary, splitting, events: summary.events + events() };
}

type System = Omit<Design, 'rate'>;

export function processOf(design: System, { start, sampled, horizon, loadAt }: SplittingPlan) {
  const faults = design.scenario.faults.flatMap((each) =>
    each.duration === undefined ? { ...each, at: 0 } : [],
  );
  const end: Instant = Number(DURATION_MAX);
  const lasting = withTimes({ ...design.scenario, faults }, { duration: end });
  // Runs that are only watched share one scenario, and with it all that is derived from it.
  const endless = withSteadyLoad(lasting, end, loadAt);
  let events = 0;
  const run = (prefix: Prefix, duration: Instant, watch: Watch, hasOneWindow = true) => {
    const scenario = hasOneWindow ? endless : withSteadyLoad(lasting, duration, loadAt);
    const record = replay({ scenario, models: design.models }, prefix, duration, watch, hasOneWindow);
    events += SETUP + record.events;
    return { scenario, record };
  };
  const process: Process<Prefix> = {
    sample(seed) {
      const seen: (Prefix & { readonly level: number })[] = [];
      run({ seed, branches: [], events: 0, at: 0 }, start + sampled, (level, event, at) => {
        if (at >= start) seen.push({ seed, branches: [], events: event, at, level });
        return false;
      });
      return { levels: seen.map(({ level }) => level), time: sampled, stateAt: (i) => seen[i]! };
    },
    follow(from, seed, floor, ceiling) {
      const branched = { ...from, branches: [...from.branches, { event: from.events, seed }] };
      const records: (Prefix & { readonly level: number })[] = [];
      let isOver = false;
      run(branched, from.at + horizon, (level, event, at) => {
        if (level > (records.at(-1)?.level ?? 0))
          records.push({ seed: from.seed, branches: branched.branches, events: event, at, level });
        isOver = level <= floor || level >= ceiling;
        return isOver;
      });
      return {
        isEvent:
          !isOver &&
          collapses(
            run(branched, from.at + horizon, () => false, false),
            from.at,
          ),
        highest: records.at(-1)?.level ?? 0,
        stateAt: (wanted) => records.find(({ level }) => level >= wanted),
      };
    },
  };
  return { process, events: () => events };
}

function collapses(
  { scenario, record }: { readonly scenario: Scenario; readonly record: RunRecord },
  since: Instant,
): boolean {
  const run = { metrics: metricsOfRun(scenario, record), measures: record.measures };
  return aftermathOf(run, { began: 0, over: since }).outcome === 'collapses';
}

/** Receives the level before an event, from the end of the prefix on. Returns true to end the run. */
type Watch = (level: number, event: number, at: Instant) => boolean;

function replay(
  { scenario, models }: System,
  prefix: Prefix,
  duration: Instant,
  watch: Watch,
  hasOneWindow: boolean,
): RunRecord {
  const streams = createBranchingStreams(prefix.seed);
  const { branches, events: first } = prefix;
  let world: World;
  let next = 0;
  let isOver = false;
  const { record } = simulate(scenario, models, {
    seed: prefix.seed,
    streams,
    isShown: false,
    histories: 'needed',
    hasOneWindow,
    steer: (built) => {
      world = built;
    },
    onEvent(_, { events, now }) {
      while (next < branches.length && branches[next]!.event === events)
        streams.branch(branches[next++]!.seed);
      if (isOver || events < first || events % Math.ceil(world.nodes.length / NODES_PER_EVENT) !== 0) return;
      isOver = now >= duration || watch(world.stations.jobs() + world.meters.queued(), events, now);
      if (isOver) world.giveUp('the excursion is over');
    },
  });
  return record;
}
