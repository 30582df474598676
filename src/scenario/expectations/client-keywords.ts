/** Preconditions of expectations on client histories: the history is recorded, and the checker supports the data type. */

import { GUARANTEE_OBJECTS } from '../../analysis/history/guarantee-names.js';
import { oneOf } from '../../language/suggest.js';
import type { Group, Groups } from '../../sim/declared-groups.js';
import type { Misuse } from './keyword.js';

/** Requires histories of all client groups with the same target, because the checker must see every write. */
export function withoutHistory({ name, target }: Group, groups: Groups): Misuse | undefined {
  const without = [...groups.values()].find((each) => each.target === target && each.history === false);
  return (
    without && {
      keyword: name,
      expected: 'a recorded history for all clients with the same target',
      hint: `leave history: false out of clients ${without.name}`,
    }
  );
}

/** Requires a history of this client group only. Used for expectations that other client groups cannot violate. */
export const withoutOwnHistory = ({ name, history }: Group): Misuse | undefined =>
  history === false
    ? {
        keyword: name,
        expected: 'clients whose history is kept',
        hint: `leave history: false out of clients ${name}`,
      }
    : undefined;

const REGISTERS_AND_LISTS: readonly string[] = ['read', 'r', 'write', 'cas', 'append'];

/** Requires operations whose results show which write they saw. */
export function untellingObject(
  expectation: string,
  { name, operations, object, transactions }: Group,
): Misuse | undefined {
  const known: readonly string[] = GUARANTEE_OBJECTS;
  // If `object` is not set, it is inferred from the operations, so the hint names the unsupported operation.
  const stranger = operations?.find((f) => !REGISTERS_AND_LISTS.includes(f));
  if (object === undefined ? stranger === undefined : known.includes(object)) return undefined;
  const does = transactions?.some((each) => each.name === stranger)
    ? `the transaction ${stranger}; strict-serializable(${name}) finds stale reads in transactions`
    : stranger;
  return {
    keyword: name,
    expected: `clients of registers or lists (${oneOf(known)}) for ${expectation}`,
    hint: object === undefined ? `${name} does ${does}` : `${name} has object: ${object}`,
  };
}

/** The transactions of all clients with this target. */
export const transactionsAt = (target: string | undefined, groups: Groups) =>
  [...groups.values()].flatMap((each) => (each.target === target && each.transactions) || []);

/** Requires that all writes to the target are in recorded transactions, because checkers must see them. */
export function unseenWrites(group: Group, groups: Groups): Misuse | undefined {
  for (const { name, target, operations = [], transactions = [] } of groups.values()) {
    const write = operations.find(
      (f) => ['write', 'cas', 'append'].includes(f) && !transactions.some((each) => each.name === f),
    );
    if (target === group.target && write !== undefined)
      return {
        keyword: group.name,
        expected: `only transactions to write to ${target}`,
        hint: `${name} does ${write}; define it under transactions, as in exactly(w(x))`,
      };
  }
  return withoutHistory(group, groups);
}
