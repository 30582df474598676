/**
 * Rejects expectations that check data which a batch sends to a store. A bulk call carries the key and value of only
 * one request in the batch. Such a check would therefore fail for no reason, or pass although most operations never
 * reached the store.
 */

import type { Groups } from '../../sim/declared-groups.js';
import { reachedInBulk } from '../batches.js';
import { reachedFrom } from '../called-groups.js';
import { stepsOf } from '../node-group.js';
import type { NodeGroup } from '../scenario.js';
import { type Expectation, groupOf, keywordAndDataOf } from './index.js';
import type { Misuse } from './keyword.js';

export function misuseOfBatches(
  expectation: Expectation,
  nodes: readonly NodeGroup[],
  groups: Groups,
): Misuse | undefined {
  const [keyword] = keywordAndDataOf(expectation) ?? [];
  if (keyword === undefined || keyword.isPerformance || keyword.allowsBulkCalls) return undefined;
  const name = groupOf(expectation);
  const target = groups.get(name)?.target;
  const checked = target === undefined ? new Set([name]) : reachedFrom(nodes, target);
  const mayStore = (group: NodeGroup) => {
    const kind = groups.get(group.name)?.model?.kind;
    return stepsOf(group).length === 0 && kind !== 'balancer' && kind !== 'function';
  };
  for (const caller of nodes) {
    const reached = reachedInBulk(caller, nodes);
    const store = nodes.find(
      (each) => reached.includes(each.name) && checked.has(each.name) && mayStore(each),
    );
    if (store !== undefined)
      return {
        keyword: name,
        expected: `a group whose requests are not batched, because ${keyword.name} checks individual requests`,
        hint: `a batch of ${caller.name} calls ${store.name} with the key and the value of only one of its requests; move the call out of the batch to check the data`,
      };
  }
  return undefined;
}
