/**
 * Named alternatives: several settings under one name, listed in `sweep:` under a custom key.
 *
 *     sweep:
 *       mode:
 *         synchronous: { nodes.db.params.replication: sync }
 *         quorum: { nodes.db.model: replication/leaderless, nodes.db.params: { r: 2, w: 2 } }
 *
 * `--set mode=quorum` then applies all settings of that alternative. This file only looks up alternatives by name.
 */
import { childOf, type Entry, entriesIn, type FoundProblem, type Node } from '../language/document.js';
import { isNull, received } from '../language/section.js';
import { didYouMean, oneOf } from '../language/suggest.js';

export type Choice =
  | { readonly ok: true; readonly settings: readonly Entry[] }
  | { readonly ok: false; readonly problem: FoundProblem };

/** Returns the settings of a named alternative, or `undefined` if the file has no alternatives under this key. */
export function chosenAlternative(root: Node, sweepKey: string, name: Node): Choice | undefined {
  const alternatives = childOf(childOf(root, 'sweep'), sweepKey);
  if (alternatives?.kind !== 'map') return undefined;
  const names = alternatives.entries.map(({ key }) => key);
  const text = name.kind === 'scalar' ? name.text : '';
  const chosen = alternatives.entries.find(({ key }) => key === text);
  if (chosen !== undefined) return { ok: true, settings: entriesIn(chosen.value) };
  const expected = `an alternative: ${oneOf(names, names.length)}`;
  const hint = text === '' ? undefined : didYouMean(text, names);
  const problem = { offset: name.offset, expected, received: received(name), hint };
  return { ok: false, problem };
}

/** Whether the YAML node can be an alternative. An empty alternative leaves the file unchanged. */
export const isAlternative = (node: Node): boolean => node.kind === 'map' || isNull(node);
