/** Counts the calls that time out or are refused, so that a result can say which defaults have acted. */

import { cellAt } from '../../analysis/record/grid.js';
import type { Timeline } from '../../analysis/record/track.js';
import type { FailedCalls } from '../../analysis/run-record.js';
import { objectList, sumOf } from '../../kernel/collect.js';
import type { Instant } from '../../kernel/time.js';

type Kind = Omit<FailedCalls, 'count'>;

/** A model may compute a new timeout for every call. Further kinds of failed calls are not counted. */
const KINDS_MAX = 1000;

export class FailedCallCounts {
  /** `counts` is indexed by the cell in which a call was sent, because a run may be asked about an earlier period. */
  private readonly kinds: (Kind & { readonly counts: number[] })[] = objectList();
  /** The cell of the last call. Calls fail in about the order in which they were sent. */
  private cell = 0;

  constructor(private readonly timeline: Timeline) {}

  add(caller: string, callee: string, cause: Kind['cause'], timeout: number): void {
    const { timeline } = this;
    const counts = this.countsOf(caller, callee, cause, timeout);
    if (counts === undefined) return;
    const sentAt = cause === 'refused' ? timeline.clock.now : timeline.clock.now - timeout;
    if (!(sentAt >= timeline.borders[this.cell]! && sentAt < timeline.borders[this.cell + 1]!))
      this.cell = cellAt(timeline, sentAt);
    while (counts.length <= this.cell) counts.push(0);
    counts[this.cell]!++;
  }

  private countsOf(caller: string, callee: string, cause: Kind['cause'], timeout: number) {
    const { kinds } = this;
    for (const of of kinds)
      if (of.caller === caller && of.callee === callee && of.cause === cause && of.timeout === timeout)
        return of.counts;
    if (kinds.length === KINDS_MAX) return undefined;
    return kinds[kinds.push({ caller, callee, cause, timeout, counts: [] }) - 1]!.counts;
  }

  /** @param end the border of a cell */
  sentBefore(end: Instant): FailedCalls[] {
    const cells = cellAt(this.timeline, end - 1) + 1;
    return this.kinds.map(({ counts, ...kind }) => ({ ...kind, count: sumOf(counts.slice(0, cells)) }));
  }
}
