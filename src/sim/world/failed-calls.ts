/** Counts the calls that time out or are refused, so that a result can say which defaults have acted. */

import { cellAt, type Grid } from '../../analysis/record/grid.js';
import type { FailedCalls } from '../../analysis/run-record.js';
import { sumOf } from '../../kernel/collect.js';
import type { Instant } from '../../kernel/time.js';

type Kind = Omit<FailedCalls, 'count'>;

/** A model may compute a new timeout for every call. Further kinds of failed calls are not counted. */
const KINDS_MAX = 1000;

export class FailedCallCounts {
  /** `counts` is indexed by the cell in which a call was sent, because a run may be asked about an earlier period. */
  private readonly kinds: (Kind & { readonly counts: number[] })[] = [];

  constructor(private readonly cells: Pick<Grid, 'borders'>) {}

  add({ caller, callee, cause, timeout }: Kind, now: Instant): void {
    let known = this.kinds.find(
      (of) => of.caller === caller && of.callee === callee && of.cause === cause && of.timeout === timeout,
    );
    if (known === undefined) {
      if (this.kinds.length === KINDS_MAX) return;
      known = { caller, callee, cause, timeout, counts: [] };
      this.kinds.push(known);
    }
    const cell = cellAt(this.cells, cause === 'refused' ? now : now - timeout);
    while (known.counts.length <= cell) known.counts.push(0);
    known.counts[cell]!++;
  }

  /** @param end the border of a cell */
  sentBefore(end: Instant): FailedCalls[] {
    const cells = cellAt(this.cells, end - 1) + 1;
    return this.kinds.map(({ counts, ...kind }) => ({ ...kind, count: sumOf(counts.slice(0, cells)) }));
  }
}
