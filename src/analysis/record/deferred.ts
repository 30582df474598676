/**
 * Counts the work that a timer puts off, such as a retry after a backoff or a delayed message.
 *
 * The counts are kept by the second, because the cells of the record do not exist yet for the time at which the work is due.
 */

import { put, sumOf } from '../../kernel/collect.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import { cellAt, type Period } from './grid.js';
import type { TimeSeries } from './time-series.js';

/** The work of one kind, with delays within a factor of two, that was put off in a period. */
export interface DeferredWork {
  /** The node group that will have to do it. */
  readonly group: string;
  readonly operation: string | undefined;
  /** When the first of it was put off, and the longest delay. */
  readonly since: Instant;
  readonly delay: Duration;
  readonly count: number;
  /** How much such work became due in the period, and how many requests of any kind the group received. */
  readonly returned: number;
  readonly requests: number;
  /** The mean number of other items that were put off in the same second as an item. It exceeds the mean rate if they come in bursts. */
  readonly burstRate: number;
}

interface Kind extends Pick<DeferredWork, 'group' | 'operation'> {
  /** By the second in which the work was put off, in ascending order. */
  readonly began: Map<number, { count: number; delay: Duration }>;
  /** By the second in which it is due. */
  readonly due: Map<number, number>;
}

export class DeferredCounts {
  private readonly kinds = new Map<string, Kind>();

  constructor(private readonly clock: { readonly now: Instant }) {}

  /** Every run outlasts a delay of less than a second. */
  add(group: string, operation: string | undefined, delay: Duration): void {
    if (!(delay >= SECOND && delay < Infinity)) return;
    const { kinds, clock } = this;
    const key = `${group} ${Math.clz32(delay / SECOND)} ${operation}`;
    const { began, due } =
      kinds.get(key) ?? put(kinds, key, { group, operation, began: new Map(), due: new Map() });
    const own = began.get(secondOf(clock.now)) ?? put(began, secondOf(clock.now), { count: 0, delay });
    own.count++;
    own.delay = Math.max(own.delay, delay);
    due.set(secondOf(clock.now + delay), (due.get(secondOf(clock.now + delay)) ?? 0) + 1);
  }

  /** Reads only the seconds that have ended with the period, so it does not matter how far the run has gone on. */
  read(record: TimeSeries, period: Period): DeferredWork[] {
    const to = secondOf(period.to);
    const from = Math.min(secondOf(period.from), to - 1);
    const within = <T>(all: ReadonlyMap<number, T>) =>
      all
        .entries()
        .filter(([second]) => second >= from && second < to)
        .toArray();
    return [...this.kinds.values()].flatMap(({ group, operation, began, due }) => {
      const own = within(began);
      const count = sumOf(own, ([, each]) => each.count);
      if (count === 0) return [];
      return {
        group,
        operation,
        since: own[0]![0] * SECOND,
        delay: own.reduce((longest, [, { delay }]) => Math.max(longest, delay), 0),
        count,
        returned: sumOf(within(due), ([, each]) => each),
        requests: requestsTo(group, record, period),
        burstRate: sumOf(own, ([, each]) => each.count * (each.count - 1)) / count,
      };
    });
  }
}

const secondOf = (time: Instant): number => Math.floor(time / SECOND);

function requestsTo(group: string, { resources, grid }: TimeSeries, { from, to }: Period): number {
  const { members = [] } = resources.find((each) => each.kind === 'nodes' && each.group === group) ?? {};
  return sumOf(members, ({ cells }) =>
    sumOf(cells.slice(cellAt(grid, from), cellAt(grid, to - 1) + 1), (cell) => cell?.completed ?? 0),
  );
}
