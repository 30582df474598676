/**
 * Generates clock drifts. The sum of all concurrent drifts of a node stays within its model's limit.
 *
 * Counts in whole ppm, so that sums are exact and readable.
 */

import { type Choose, chance, spread } from '../../../kernel/choose.js';
import type { Duration } from '../../../kernel/time.js';
import type { Selector } from '../../../language/selectors/selector.js';
import type { Action, FaultTiming } from '../action.js';
import type { OnNodes } from '../hits-nodes.js';
import type { Moment, Target } from './cluster.js';
import { mayHit } from './nodes.js';
import { overBy, type Times } from './times.js';

export interface ClockFault extends OnNodes {
  readonly kind: 'clock';
  /** Added to the wall clock in one step, in ns. */
  readonly jump: Duration;
  /** Change of the rate of both clocks: 0.01 runs 1 % fast. */
  readonly drift: number;
}

/** Largest drift where the model states no limit, in ppm. */
const DRIFT_MAX_PPM = 500_000;
const PPM = 1e-6;

/** Generates a drift that keeps every affected node within its drift limit. Returns 0 if no such drift exists. */
export function generateDrift(
  choose: Choose,
  group: Target,
  when: FaultTiming & { readonly nodes: Selector },
  others: Moment['others'],
): number {
  if (group.driftMax === Infinity) return signed(choose, Math.round(spread(choose, 100, DRIFT_MAX_PPM)));
  let least = Math.floor(group.driftMax / PPM + 1e-6);
  for (let index = 1; index <= group.count; index++) {
    if (mayHit(when.nodes, group.name, index)) least = Math.min(least, leftFor(group, index, when, others));
  }
  // Prefer the largest allowed drift, because bugs appear there first.
  return least < 1 ? 0 : signed(choose, chance(choose, 0.7) ? least : Math.round(spread(choose, 1, least)));
}

const signed = (choose: Choose, ppm: number): number => (chance(choose, 0.5) ? ppm : -ppm) / 1e6;

/** Returns how much more this node's clock may drift, in ppm, after subtracting overlapping drift faults. */
function leftFor(
  { name, driftMax }: Target,
  index: number,
  when: FaultTiming,
  others: Moment['others'],
): number {
  let left = Math.floor(driftMax / PPM + 1e-6);
  for (const other of others) {
    const { action } = other;
    if (!isClockFault(action) || !overlap(when, other) || !mayHit(action.nodes, name, index)) continue;
    left -= Math.abs(Math.round(action.drift / PPM));
  }
  return left;
}

const isClockFault = (action: Action): action is ClockFault => action.kind === 'clock';

const overlap = (a: Times, b: Times): boolean => a.at <= overBy(b) && b.at <= overBy(a);
