/**
 * Generates the cases near a given one: the same operations and faults, with other times, latencies and random numbers.
 *
 * Faults keep their order and their overlaps, and the quiet end of the run keeps its length. A nearby case thus respects
 * the assumptions that the given one does.
 */

import { type Choose, chance, chooseBy, spread } from '../../../kernel/choose.js';
import { createStreams } from '../../../kernel/random.js';
import { type Instant, MILLISECOND } from '../../../kernel/time.js';
import type { Network, Scenario } from '../../../scenario/scenario.js';
import type { FaultAction } from '../../../sim/faults/index.js';
import type { ClientGroup } from '../../../sim/workload/client-group.js';
import { scheduled } from '../../../sim/workload/schedule.js';
import type { Models } from '../../run/simulate.js';
import { withText } from '../candidates/refer.js';

/** All generated times are multiples of this, so that a file can state them briefly. */
const GRAIN = MILLISECOND / 100;
/** The factor by which the time between two events may change. Each case draws its own limit from this range. */
const STRETCH = { min: 1.02, max: 3 };
/** An operation also moves on its own, by at most this many milliseconds. Each case draws its own limit from this range. */
const SHIFT_MS = { min: 0.1, max: 10 };

type Warp = (time: Instant) => Instant;

export function nearbyCase(scenario: Scenario, models: Models, seed: string): Scenario {
  const choose = chooseBy(createStreams(seed).named('hunt/nearby'));
  const warp = chance(choose, 0.75) ? generateWarp(choose, scenario) : (time: Instant) => time;
  const shift = chance(choose, 0.5) ? spread(choose, SHIFT_MS.min, SHIFT_MS.max) * MILLISECOND : 0;
  const duration = warp(scenario.duration);
  const moved = (at: Instant) =>
    Math.max(0, Math.min(duration - 1, warp(at) + inGrains(shift * (2 * choose.share() - 1))));
  const clients = scenario.clients.map((group): ClientGroup => {
    const own = { ...group, from: warp(group.from), until: warp(group.until) };
    const schedule = group.schedule?.map((each) => ({ ...each, at: moved(each.at) }));
    return schedule ? scheduled(own, schedule) : own;
  });
  const faults = scenario.faults.map(({ at, duration: length, action }) =>
    withText({ at: warp(at), duration: length && warp(at + length) - warp(at), action }),
  );
  const network = chance(choose, 0.5) ? withJitter(choose, scenario, models) : scenario.network;
  return { ...scenario, seed, duration, clients, faults, network };
}

/** The same case, whose faults hit messages of any kind. */
export const aimedAtAnyMessage = (scenario: Scenario): Scenario => ({
  ...scenario,
  faults: scenario.faults.map((fault) => {
    const { message, ...action } = fault.action as FaultAction & { readonly message?: string };
    return message === undefined ? fault : withText({ ...fault, action });
  }),
});

const inGrains = (time: number): number => GRAIN * Math.round(time / GRAIN);

/** Stretches or compresses each period between two events. Times after the last event only move with it. */
function generateWarp(choose: Choose, { clients, faults, duration }: Scenario): Warp {
  const events = [
    ...clients.flatMap(({ schedule = [] }) => schedule.map(({ at }) => at)),
    ...faults.flatMap(({ at, duration: length = 0 }) => [at, at + length]),
  ];
  const before = [...new Set([0, ...events])].filter((at) => at < duration).sort((a, b) => a - b);
  const limit = spread(choose, STRETCH.min, STRETCH.max);
  const after = [0];
  for (let i = 1; i < before.length; i++) {
    const gap = (before[i]! - before[i - 1]!) * spread(choose, 1 / limit, limit);
    after.push(after[i - 1]! + Math.max(GRAIN, inGrains(gap)));
  }
  return (time) => {
    const i = before.findLastIndex((at) => at <= time);
    return Math.min(after[i]! + time - before[i]!, after[i + 1] ?? Infinity);
  };
}

/** Makes a constant latency random, unless a model relies on the order of messages. */
function withJitter(choose: Choose, { network, nodes }: Scenario, models: Models): Network {
  const { latency } = network;
  const needsOrder = nodes.some(({ model, params }) =>
    models.get(model)!.assumes?.(params).never?.includes('message-reordered'),
  );
  if (latency.kind !== 'constant' || (needsOrder && network.order !== 'fifo')) return network;
  const factor = spread(choose, STRETCH.min, STRETCH.max);
  const low = inGrains(latency.value / factor);
  const high = inGrains(latency.value * factor);
  return low < high ? { ...network, latency: { kind: 'uniform', low, high } } : network;
}
