/** Prints a scenario as one file, with the values of its variables. */
import { childOf, entriesIn, type Node } from '../../language/document.js';
import { printDocument } from '../../language/print-document.js';
import { applySettings, type Override } from '../settings.js';
import { withoutKeys } from './keys.js';
import { variableAt, withVariables } from './variables.js';

/** Settings replace the `sweep`. The variables that a sweep or a hunt still varies stay variables. */
export function resolvedText(composed: Node, settings: readonly Override[]): string {
  const set = applySettings(composed, settings, 0).root;
  const root = withoutKeys(set, (key) => key === 'sweep' && settings.length > 0);
  const swept = entriesIn(childOf(root, 'sweep'));
  const ofAlternatives = swept
    .flatMap(({ value }) => entriesIn(value))
    .flatMap(({ value }) => entriesIn(value));
  const varied = [...swept, ...ofAlternatives, ...entriesIn(childOf(childOf(root, 'hunt'), 'vary'))];
  return printDocument(withVariables(root, new Set(varied.flatMap(({ key }) => variableAt(key) ?? []))).root);
}
