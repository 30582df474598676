/** Builds the notes that explain to the user how a history was interpreted. */

import { formatCount } from '../../format.js';
import type { Operation } from '../../history/history.js';
import type { HistorySummary } from '../../results/check-result.js';

/** Notes on the initial state, if it was not given. */
export function notesOnInitialState(isInitialUnknown: boolean, before: readonly Operation[]): string[] {
  if (!isInitialUnknown) return [];
  const values = before
    .slice(0, 3)
    .map(({ key, input }) => JSON.stringify(key === undefined ? input : [key, input]));
  const more = before.length > 3 ? ', …' : '';
  return [
    before.length === 0
      ? 'the initial state of the store is unknown'
      : `the initial state of the store was inferred from the first reads: ${values.join(', ')}${more}`,
  ];
}

export function notesOn(counts: Omit<HistorySummary, 'notes'>): string[] {
  const { info, fail, failObserved, skippedEvents, unknownReads } = counts;
  const notes: string[] = [];
  const were = (count: number, noun: string) => `${formatCount(count, noun)} ${count === 1 ? 'was' : 'were'}`;
  if (info > 0) {
    const each = info === 1 ? 'it' : 'each';
    notes.push(
      `${formatCount(info, 'operation')} never completed (info): ${each} may have taken effect at any time after its invocation, or not at all`,
    );
  }
  if (failObserved > 0)
    notes.push(`${were(failObserved, 'failed operation')} treated as an observation of the state`);
  if (fail > failObserved)
    notes.push(
      `${formatCount(fail - failObserved, 'failed operation')} had no effect and ${fail - failObserved === 1 ? 'was' : 'were'} dropped`,
    );
  if (unknownReads > 0)
    notes.push(
      `${were(unknownReads, 'read')} skipped because the result was null, which is neither the initial value nor a written value`,
    );
  if (skippedEvents > 0)
    notes.push(`${were(skippedEvents, 'event')} skipped for coming from non-client processes`);
  return notes;
}
