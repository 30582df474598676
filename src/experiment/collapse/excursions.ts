/**
 * A design as a process for multilevel splitting. Its level is the number of jobs in all resources.
 *
 * A state is a seed, and the events at which the random streams changed. It is reproduced by simulating that prefix
 * again, so no world is ever copied.
 */

import { aftermathOf } from '../../analysis/check/collapse.js';
import { createBranchingStreams } from '../../kernel/random.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import type { World } from '../../sim/world/world.js';
import { simulate } from '../run/simulate.js';
import { metricsOfRun } from '../run/summary.js';
import type { Process } from './splitting.js';
import { withSteadyLoad } from './trial.js';
import type { Design } from './triggers.js';

export interface Prefix {
  readonly seed: string;
  readonly branches: readonly { readonly event: number; readonly seed: string }[];
  /** The number of events in the prefix, and its end. */
  readonly events: number;
  readonly at: Instant;
}

/** The operations that a sample covers after the warm-up. A short sample keeps all prefixes short. */
const SAMPLE_OPERATIONS = 400;
/** The level is read once in as many events as there are nodes, divided by this number. */
const NODES_PER_EVENT = 4;

/**
 * @param horizon an excursion that has not returned after this time is judged as a trial is
 * @param pause is awaited before each run
 */
export function processOf(design: Design, horizon: Duration, pause: () => Promise<void>) {
  const { scenario, rate } = design;
  const sampled = Math.ceil((SAMPLE_OPERATIONS / rate) * SECOND);
  // Without a warm-up, queues would begin each sample empty.
  const start = Math.max(scenario.warmUp, Math.ceil(sampled / 4));
  let events = 0;
  const run = async (prefix: Prefix, duration: Instant, watch: Watch) => {
    await pause();
    const ran = replay(design, prefix, duration, watch);
    events += ran.record.events;
    return ran;
  };
  const process: Process<Prefix> = {
    async sample(seed) {
      const seen: (Prefix & { readonly level: number })[] = [];
      await run({ seed, branches: [], events: 0, at: 0 }, start + sampled, (level, event, at) => {
        if (at >= start) seen.push({ seed, branches: [], events: event, at, level });
        return false;
      });
      return { levels: seen.map(({ level }) => level), time: sampled / SECOND, stateAt: (i) => seen[i]! };
    },
    async follow(from, seed, floor, ceiling) {
      const branched = { ...from, branches: [...from.branches, { event: from.events, seed }] };
      let highest = 0;
      let hasReturned = false;
      let state: Prefix | undefined;
      const ran = await run(branched, from.at + horizon, (level, event, at) => {
        highest = Math.max(highest, level);
        if (level >= ceiling) state = { ...branched, events: event, at };
        hasReturned = level <= floor;
        return hasReturned || state !== undefined;
      });
      if (state !== undefined || hasReturned) return { isEvent: false, highest, ...(state && { state }) };
      const { outcome } = aftermathOf(
        { metrics: metricsOfRun(ran.scenario, ran.record), measures: ran.record.measures },
        { began: 0, over: from.at },
      );
      return { isEvent: outcome === 'collapses', highest };
    },
  };
  return { process, events: () => events };
}

/** Receives the level before an event, from the end of the prefix on. Returns true to end the run. */
type Watch = (level: number, event: number, at: Instant) => boolean;

function replay({ scenario: design, models }: Design, prefix: Prefix, duration: Instant, watch: Watch) {
  const scenario = withSteadyLoad(design, duration);
  const streams = createBranchingStreams(prefix.seed);
  let world: World;
  let next = 0;
  let isOver = false;
  const { record } = simulate(scenario, models, {
    seed: prefix.seed,
    streams,
    isShown: false,
    steer: (built) => {
      world = built;
    },
    onEvent(_, { events, now }) {
      while (prefix.branches[next]?.event === events) streams.branch(prefix.branches[next++]!.seed);
      if (isOver || events < prefix.events || events % Math.ceil(world.nodes.length / NODES_PER_EVENT) !== 0)
        return;
      isOver = now >= duration || watch(world.stations.jobs() + world.meters.queued(), events, now);
      if (isOver) world.giveUp('the excursion is over');
    },
  });
  return { scenario, record };
}
