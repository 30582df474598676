/**
 * Finds client groups whose writes another group's checker would miss, because they reach the same store through a
 * different target or use an undeclared operation name.
 */

import { isOwnKeys } from '../../../analysis/history/own-keys.js';
import type { ClientRecord } from '../../../analysis/run-record.js';
import type { OperationKinds } from '../../../model/operations.js';
import { reachedFrom } from '../../../scenario/called-groups.js';
import { namesIn } from '../../../scenario/read/unsent.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Models } from '../../../scenario/source.js';

/** The writes that checkers recognise in a history. */
const SEEN = ['write', 'cas', 'append', 'put', 'w'];

/** Adds `unseenWriters` to the record of a client group, if there are any. */
export function withUnseenWriters(
  record: ClientRecord,
  { nodes, clients }: Scenario,
  models: Models,
  kinds: OperationKinds,
): ClientRecord {
  const { target, keys } = clients.find(({ name }) => name === record.name)!;
  const isUnseen = (to: string, f: string) =>
    to === target ? !SEEN.includes(kinds.kindOf(f)) && hasNamedWrite(nodes, kinds) : true;
  const writers = clients.filter(
    (other) =>
      other.name !== record.name &&
      !isOwnKeys(other.keys) &&
      other.operations.some(({ f }) => !kinds.isRead(f) && isUnseen(other.target, f)),
  );
  if (writers.length === 0 || isOwnKeys(keys)) return record;
  const stores = nodes.filter(
    ({ name, model }) =>
      models.get(model)?.operations?.write !== undefined && reachedFrom(nodes, target).has(name),
  );
  const unseenWriters = writers.flatMap((writer) => {
    const store = stores.find(({ name }) => reachedFrom(nodes, writer.target).has(name));
    return store === undefined ? [] : { name: writer.name, store: store.name };
  });
  return unseenWriters.length === 0 ? record : { ...record, unseenWriters };
}

/** Whether a step such as `call db.write` can turn any operation into a write. */
const hasNamedWrite = (nodes: Scenario['nodes'], kinds: OperationKinds): boolean =>
  nodes.some(({ params }) =>
    Object.values(params).some(
      (setting) =>
        typeof setting === 'object' &&
        'steps' in setting &&
        namesIn(setting).some((f) => kinds.kindOf(f) === 'write'),
    ),
  );
