/** The changes of state that the sentence about a step lists. */
import type { Change } from '../../../sim/journal/step.js';
import type { NodeNames } from '../../run/node-names.js';
import { shapeOf } from './leaves.js';
import { changeTexts, withRanges } from './value-text.js';

/** Further entries of one collection are only counted, once their text has this length. */
const ENTRIES_LENGTH_MAX = 80;

/** Lists every field that changes. Of many entries of a collection, those with a disputed value come first. */
export function changesText(all: readonly Change[], names: NodeNames): string {
  const changes = withRanges(all);
  const isImportant = ({ before, after }: Change) => Number(names.isImportant?.([before, after]) ?? false);
  const kept = new Set<Change>();
  for (const alike of Map.groupBy(changes, ({ path }) => shapeOf(path)).values()) {
    let length = 0;
    for (const change of alike.toSorted((a, b) => isImportant(b) - isImportant(a))) {
      if (length >= ENTRIES_LENGTH_MAX) break;
      kept.add(change);
      length += changeTexts([change], names)[0]!.length;
    }
  }
  const text = changeTexts(
    changes.filter((each) => kept.has(each)),
    names,
  ).join(', ');
  return kept.size < changes.length ? `${text} (${changes.length - kept.size} more)` : text;
}
