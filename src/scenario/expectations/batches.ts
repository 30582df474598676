/**
 * Rejects expectations that check data which a batch sends to a store. A bulk call carries the key and value of only
 * one request in the batch. Such a check would therefore fail for no reason, or pass although most operations never
 * reached the store.
 */

import { enqueues } from '../../model/extensions.js';
import type { Groups } from '../../sim/declared-groups.js';
import { reachedInBulk } from '../batches.js';
import { groupsCalledBy, pulledBy, reachedFrom } from '../called-groups.js';
import { stepsOf } from '../node-group.js';
import type { NodeGroup } from '../scenario.js';
import { type Expectation, groupOf, keywordAndDataOf } from './index.js';
import type { Misuse } from './keyword.js';

export function misuseOfBatches(
  expectation: Expectation,
  nodes: readonly NodeGroup[],
  groups: Groups,
  reads: readonly string[],
): Misuse | undefined {
  const [keyword] = keywordAndDataOf(expectation) ?? [];
  if (keyword === undefined || keyword.isPerformance || keyword.allowsBulkCalls) return undefined;
  const name = groupOf(expectation);
  const target = groups.get(name)?.target;
  const checked = target === undefined ? new Set([name]) : reachedFrom(nodes, target);
  const mayStore = (group: NodeGroup) => {
    const kind = groups.get(group.name)?.model?.kind;
    return stepsOf(group).length === 0 && kind !== 'balancer' && kind !== 'proxy' && kind !== 'function';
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
  if (target !== undefined) return undefined;
  const flow = flowIn(nodes, groups, reads);
  const hint = hiddenPublishes(name, flow) ?? (keyword.countsWrites && hiddenWrites(name, flow));
  const expected = `a group whose messages are not batched, because ${keyword.name} checks individual messages`;
  return hint === undefined ? undefined : { keyword: name, expected, hint };
}

/** How work moves between the node groups, by their names. */
function flowIn(nodes: readonly NodeGroup[], groups: Groups, reads: readonly string[]) {
  const isQueue = (name: string) => enqueues.of(groups.get(name)?.model) === true;
  const pullers = (name: string) =>
    nodes.filter((each) => pulledBy(each, groups.get(each.name)?.model).includes(name));
  const next = (name: string) => [
    ...nodes.filter((each) => each.name === name).flatMap(groupsCalledBy),
    ...pullers(name).map((each) => each.name),
  ];
  const batches = nodes
    .map((caller) => ({ caller: caller.name, written: reachedInBulk(caller, nodes, reads) }))
    .filter(({ written }) => written.length > 0);
  return { isQueue, next, batches };
}

type Flow = ReturnType<typeof flowIn>;

function closure(first: readonly string[], next: (name: string) => readonly string[]): readonly string[] {
  const found = new Set(first);
  // The loop also visits the groups that it adds.
  for (const name of found) for (const each of next(name)) found.add(each);
  return [...found];
}

/** A batch publishes one message, so the groups behind the broker never see the others. */
function hiddenPublishes(name: string, { isQueue, next, batches }: Flow): string | undefined {
  for (const { caller, written } of batches) {
    const broker = written.find((each) => isQueue(each) && closure([each], next).includes(name));
    if (broker !== undefined)
      return `a batch of ${caller} publishes one message to ${broker} for all of its requests; move the call out of the batch to check the messages`;
  }
  return undefined;
}

/** A bulk call belongs to no single delivery, and its callee cannot recognise the messages that it has applied. */
function hiddenWrites(name: string, { isQueue, next, batches }: Flow): string | undefined {
  const working = closure(isQueue(name) ? next(name) : [name], (each) => (isQueue(each) ? [] : next(each)));
  const batch = batches.find(({ caller }) => working.includes(caller));
  return (
    batch &&
    `a batch of ${batch.caller} calls ${batch.written[0]} once for all of its messages, so a repeated write cannot be seen; move the call out of the batch, or check at-most-once(${name})`
  );
}
