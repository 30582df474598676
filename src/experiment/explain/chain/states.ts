/** What the viewer of a counterexample needs besides the text of a step: the states of the nodes, and the step's key. */
import type { ChainStep } from '../../../analysis/results/chain.js';
import type { Reply, Request } from '../../../model/message.js';
import { isObject } from '../../../sim/journal/mirror.js';
import { messageOf } from '../../../sim/journal/step.js';
import { type Naming, nodeNames } from '../../run/node-names.js';
import type { Merged } from './merge.js';
import type { Scene } from './scene.js';
import { valueText } from './value-text.js';

const FIELDS_MAX = 40;

/** Returns the states of the nodes after a step. There are none unless the journal has kept the states of the whole period. */
export function statesIn(
  steps: readonly Merged[],
  naming: Naming,
): (last: Merged) => NonNullable<ChainStep['states']> {
  const own = steps.filter(({ node }) => naming.nodes[node]!.group.model !== undefined);
  if (own.some(({ changes, state }) => changes.length > 0 && state === undefined)) return () => [];
  const known = own.filter(({ event, state }) => state !== undefined || event.kind === 'crash');
  const byNode = [...Map.groupBy(known, ({ node }) => node)];
  return (last) =>
    byNode.flatMap(([node, versions]) => {
      const version = versions.findLast(({ id }) => id <= last.id);
      return version ? { node: naming.nodes[node]!.name, fields: fieldsOf(version, naming) } : [];
    });
}

function fieldsOf({ node, event, state }: Merged, naming: Naming): string[] {
  const names = nodeNames(naming, node);
  if (event.kind === 'crash') return ['(down)'];
  if (!isObject(state) || Object.getPrototypeOf(state) !== Object.prototype)
    return [valueText(state, '', names)];
  return Object.entries(state)
    .filter(([, value]) => value !== undefined)
    .slice(0, FIELDS_MAX)
    .map(([name, value]) => `${name}: ${valueText(value, name, names)}`);
}

/** The key in the message that a step handles or sends, or else that of the step that caused it. */
export function keyOf(step: Merged | undefined, scene: Pick<Scene, 'requests'>): Pick<ChainStep, 'key'> {
  for (let each = step; each !== undefined; each = each.event.kind === 'timer' ? undefined : each.source) {
    const message = messageOf(each) ?? each.sent[0]?.message;
    const asked = message?.kind === 'reply' ? scene.requests.get((message as Reply).id)?.message : message;
    const key = (asked as Partial<Request> | undefined)?.key;
    if (key != null) return { key: isObject(key) ? JSON.stringify(key) : String(key) };
  }
  return {};
}
