/** Preconditions of expectations on client histories: the history is recorded, and the checker supports the data type. */

import { specificationOf } from '../../analysis/check/objects/index.js';
import { GUARANTEE_OBJECTS } from '../../analysis/history/guarantee-names.js';
import { OBJECT_NAMES } from '../../analysis/history/object-names.js';
import { oneOf } from '../../language/suggest.js';
import { TXN } from '../../model/transaction.js';
import { declarationHint, type Group, type Groups } from '../../sim/declared-groups.js';
import type { Misuse } from './keyword.js';

/** The client groups that use the same objects as this one, including itself. */
export const sharing = (group: Group, groups: Groups): readonly Group[] =>
  [...groups.values()].filter(
    (each) =>
      each.name === group.name || (each.target === group.target && !each.hasOwnKeys && !group.hasOwnKeys),
  );

/**
 * Requires that this group and all groups that write its objects record a history. The checker must see every write.
 */
export function withoutHistory(group: Group, groups: Groups): Misuse | undefined {
  const without = sharing(group, groups).find(
    ({ name, history, checkedAs = [] }) =>
      history === false && (name === group.name || checkedAs.some((f) => f !== 'read')),
  );
  const instead =
    without?.name === group.name
      ? 'check a small second client group with keys: own'
      : `set keys: own for ${group.name}`;
  return (
    without && {
      keyword: group.name,
      expected: 'a recorded history for all clients with the same target',
      hint: `remove history: false from the client group ${without.name}${group.transactions || group.hasOwnKeys ? '' : `, or ${instead}`}`,
    }
  );
}

/** Requires a history of this client group only. Used for expectations that other client groups cannot violate. */
export const withoutOwnHistory = ({ name, history }: Group): Misuse | undefined =>
  history === false
    ? {
        keyword: name,
        expected: 'a client group that records its history',
        hint: `remove history: false from the client group ${name}`,
      }
    : undefined;

const REGISTERS_AND_LISTS: readonly string[] = ['read', 'r', 'write', 'cas', 'append'];

/** The operations that at least one checker supports, for any data type. */
const KNOWN = new Set([TXN, ...OBJECT_NAMES.flatMap((name) => specificationOf(name).functions)]);

/** Requires that a checker knows whether each operation of the `senders` is a read or a write. */
export function undeclaredOperations(
  group: Group,
  senders = [group] as readonly Group[],
): Misuse | undefined {
  const unknown = senders.flatMap(({ checkedAs = [], transactions, object }) =>
    transactions === undefined && !object?.startsWith('.') ? checkedAs.filter((f) => !KNOWN.has(f)) : [],
  );
  if (unknown.length === 0) return undefined;
  return {
    keyword: group.name,
    expected: 'clients whose operations are known to be reads or writes',
    hint: declarationHint([...new Set(unknown)], ['read', 'write']),
  };
}

/** Requires registers or lists, because the checker must be able to trace each read to the write that it saw. */
export function unsupportedObject(
  expectation: string,
  { name, checkedAs = [], object, transactions }: Group,
): Misuse | undefined {
  const known: readonly string[] = GUARANTEE_OBJECTS;
  // If `object` is not set, it is inferred from the operations, so the hint names the unsupported operation.
  const [unsupported] = checkedAs.filter((f) => !REGISTERS_AND_LISTS.includes(f));
  if (object === undefined ? unsupported === undefined : known.includes(object)) return undefined;
  const sent = transactions?.some((each) => each.name === unsupported)
    ? `the transaction ${unsupported}; strict-serializable(${name}) finds stale reads in transactions`
    : unsupported;
  return {
    keyword: name,
    expected: `clients of registers or lists (${oneOf(known)}) for ${expectation}`,
    hint: object === undefined ? `${name} sends ${sent}` : `${name} has object: ${object}`,
  };
}

/** The transactions of all clients with this target. */
export const transactionsAt = (target: string | undefined, groups: Groups) =>
  [...groups.values()].flatMap((each) => (each.target === target && each.transactions) || []);

/** Requires that all writes to the target are in recorded transactions, because checkers must see them. */
export function unseenWrites(group: Group, groups: Groups): Misuse | undefined {
  for (const { name, operations = [], checkedAs = [], transactions = [] } of sharing(group, groups)) {
    const write = operations.find(
      (f, i) =>
        ['write', 'cas', 'append'].includes(checkedAs[i]!) && !transactions.some((each) => each.name === f),
    );
    if (write !== undefined)
      return {
        keyword: group.name,
        expected: `all writes to ${group.target} to be inside transactions`,
        hint: `${name} sends ${write} outside a transaction; define ${write} under transactions, as in exactly(w(x))`,
      };
  }
  return withoutHistory(group, groups);
}
