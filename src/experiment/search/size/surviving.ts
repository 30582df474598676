/** Explains why no value meets the SLO while the faults of `--surviving` are active. */

import { listed } from '../../../kernel/text.js';
import { modelOf } from '../../../scenario/model-of.js';
import type { NodeGroup, Scenario } from '../../../scenario/scenario.js';
import { goodputOf, totalOf } from '../../evaluate/goodput.js';
import type { SizeEvaluation } from './evaluate.js';
import type { Tried } from './outcome.js';

const CUT_OFF =
  'Callers may still send requests to the failed node. To avoid that node, they need a second attempt (attempts: 2) or a health check';

/** Returns at most one warning, and none unless every tested value fails. */
export function survivalNotes(
  tried: readonly Tried[],
  scenarioAt: (number: number) => Scenario,
): readonly string[] {
  const evaluations = tried.map(({ evaluation }) => evaluation);
  if (evaluations.some(({ verdict }) => verdict !== 'fail')) return [];
  const losses = tried.map(({ number, evaluation }) => lossesIn(scenarioAt(number), evaluation.downNodes));
  const always = [...losses.at(-1)!].filter(([group]) => losses.every((each) => each.has(group)));
  if (always.length > 0)
    return [
      `The fault stops ${listed(always.map(([, text]) => text))}. If the SLO depends on such a group, give it more nodes or spread it more widely`,
    ];
  // Requests also fail if the remaining nodes are overloaded, and a second attempt does not help then.
  const isCutOff = evaluations.every(hasFailures) && evaluations.some(({ isGrowing }) => !isGrowing);
  return isCutOff ? [CUT_OFF] : [];
}

/** Describes the groups that lose all nodes, or lose a majority and run a protocol that may need one. */
function lossesIn(scenario: Scenario, downNodes: readonly string[]): ReadonlyMap<string, string> {
  const lossOf = (group: NodeGroup): string | false => {
    const { name, count } = group;
    const down = new Set(downNodes.filter((node) => node.split('/')[0] === name)).size;
    if (down === 0) return false;
    if (down >= count) return count === 1 ? `the only node of ${name}` : `all nodes of ${name}`;
    return (
      2 * down > count && !sharesLoadByCaller(scenario, group) && `${down} of the ${count} nodes of ${name}`
    );
  };
  return new Map(
    scenario.nodes.flatMap((group) => {
      const text = lossOf(group);
      return text === false ? [] : [[group.name, text] as const];
    }),
  );
}

function hasFailures({ metrics }: SizeEvaluation): boolean {
  const windows = goodputOf(metrics, []);
  return totalOf(windows, 'succeeded') < totalOf(windows, 'offered');
}

/** Whether the caller's choice decides which node does the work. In a store or a queue, the protocol decides. */
function sharesLoadByCaller(scenario: Scenario, group: NodeGroup): boolean {
  const model = modelOf(scenario, group);
  if (model === undefined) return false;
  return model.kind !== 'store' && model.kind !== 'queue' && model.selectors?.leader === undefined;
}
