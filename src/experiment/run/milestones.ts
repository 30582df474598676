/** The times at which a file or its models say that something will happen. A verdict knows nothing else about them. */

import type { Reason } from '../../analysis/results/reason.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import { schedulesOf } from './schedules.js';
import { changesOf, endOf } from './stated-changes.js';

export interface Timer {
  readonly name: string;
  /** Its length, and thereby the first instant at which it can expire. */
  readonly at: number;
  /** The name of a `setting` is its path. A `change` is that of a fault or of the load. */
  readonly kind: 'setting' | 'arrival' | 'change';
}

/** The times that the file states for its nodes, the first arrival of each client group, and the changes after its end. */
export function timersOf(scenario: Scenario): Timer[] {
  const { timing, clients, duration } = scenario;
  const ofArrivals = clients.flatMap((group): Timer | [] => {
    const { name, from, arrivals } = group;
    const regular = arrivals.kind === 'batches' ? arrivals.of : arrivals;
    return 'rate' in regular && endOf(group, scenario) === Infinity
      ? { name: `clients.${name}.arrivals`, at: from + Math.round(SECOND / regular.rate), kind: 'arrival' }
      : [];
  });
  return [
    ...timing!.timers.map(({ path, length }): Timer => ({ name: path, at: length, kind: 'setting' })),
    ...ofArrivals,
    ...changesOf(scenario).flatMap((at): Timer | [] =>
      at > duration ? { name: 'a planned change', at, kind: 'change' } : [],
    ),
  ].sort((a, b) => a.at - b.at);
}

/** The times of the pieces of work that the file describes, in ascending order. */
export const workTimesOf = ({ timing }: Scenario): Duration[] =>
  timing?.timers.flatMap(({ kind, length }) => (kind === 'work' ? length : [])) ?? [];

export const slowestWorkOf = (scenario: Scenario): Duration => workTimesOf(scenario).at(-1) ?? 0;

/** The scheduled work that has not begun by `end`. */
export const schedulesAfter = (end: Instant, scenario: Scenario) =>
  schedulesOf(scenario).filter(({ period }) => period > end);

/** When a process that a model reports as unfinished will have acted, or `undefined` for any other reason. */
export function dueAt(reason: Reason): Instant | undefined {
  const at_s = reason.kind === 'leak' ? reason.exhausted_s : 'needs_s' in reason ? reason.needs_s : null;
  return at_s === null ? undefined : Math.ceil(at_s) * SECOND;
}
