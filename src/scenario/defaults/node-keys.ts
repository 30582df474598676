/** The unstated keys of a node group whose declarations say how a run shows that they acted. */
import { printMemory } from '../../language/pod-quantity.js';
import { leavesOf, type Setting } from '../../language/setting.js';
import { THREADS } from '../../sim/pods/resources.js';
import { NODE } from '../keys/node.js';
import { visible } from '../read/params.js';
import type { NodeGroup, Scenario } from '../scenario.js';
import { sizesIn } from '../sizes.js';
import type { Models } from '../source.js';
import type { IsStated, Unstated } from './unstated.js';

type Evidence = NonNullable<Setting['evidence']>;

export function unstatedNodeKeys(
  scenario: Scenario,
  models: Models,
  isStated: IsStated,
): readonly Unstated[] {
  const sizes = [...(sizesIn(scenario, models)?.values() ?? [])];
  const hasSizes = sizes.some((each) => each.requestSize ?? each.responseSize);
  /** The value that applies, or `undefined` if this file cannot have such evidence. */
  const assumed = (evidence: Evidence, setting: Setting, { model, params, runtime }: NodeGroup) => {
    if (evidence === 'traffic' && !hasSizes) return undefined;
    if (evidence !== 'waiting memory') return String(setting.default ?? 'unlimited');
    const hasThreads = models.get(model)!.resources?.(visible(params))[THREADS] !== undefined;
    return hasThreads && runtime?.memory?.perRequest ? printMemory(runtime.memory.perRequest) : undefined;
  };
  return scenario.nodes.flatMap((group) =>
    leavesOf(NODE, group).flatMap(([key, setting]): Unstated[] => {
      const { evidence } = setting;
      const path = key.split('.');
      const text = evidence && !isStated('nodes', group.name, ...path) && assumed(evidence, setting, group);
      return evidence && text
        ? [{ section: 'nodes', group: group.name, path, text, watch: { kind: evidence } }]
        : [];
    }),
  );
}
