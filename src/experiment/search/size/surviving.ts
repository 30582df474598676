/** Reports which groups lose most of their nodes to the faults of `--surviving`. */

import { listed } from '../../../kernel/text.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { TestedValue } from './outcome.js';

/** Returns at most one warning, and none unless every tested value fails. */
export function survivalNotes(
  tried: readonly TestedValue[],
  scenarioAt: (number: number) => Scenario,
): readonly string[] {
  if (tried.some(({ evaluation }) => evaluation.verdict !== 'fail')) return [];
  const losses = tried.map(({ number, evaluation }) => lossesIn(scenarioAt(number), evaluation.downNodes));
  const always = [...losses.at(-1)!].filter(([group]) => losses.every((each) => each.has(group)));
  return always.length === 0 ? [] : [`The fault stops ${listed(always.map(([, text]) => text))}`];
}

function lossesIn({ nodes }: Scenario, downNodes: readonly string[]): ReadonlyMap<string, string> {
  const losses = new Map<string, string>();
  for (const { name, count } of nodes) {
    const down = new Set(downNodes.filter((node) => node.split('/')[0] === name)).size;
    if (2 * down > count)
      losses.set(name, count === 1 ? `the only node of ${name}` : `${down} of the ${count} nodes of ${name}`);
  }
  return losses;
}
