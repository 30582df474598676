/** Detects whether a history has several keys, and refuses one in which a field that is not read may be the key. */
import type { HistoryText } from '../../history/event-fields.js';
import type { HistoryEvent } from '../../history/history.js';
import { findClients } from '../../history/pair-events.js';
import type { HistoryProblem } from '../../history/problem.js';
import { isRead } from '../sessions/history.js';

export function isKeyed(name: string, { events, tuples }: HistoryText, keyed: boolean | 'auto'): boolean {
  if (name === 'multi-register') return false;
  if (keyed !== 'auto') return keyed;
  if (name === 'kv') return true;
  const isClient = findClients(events);
  const clients = events.filter(({ process }) => isClient(process));
  if (clients.length === 0) return false;
  if (tuples >= clients.length || clients.every(({ extra }) => extra?.key !== undefined)) return true;
  return arePairs(clients);
}

/**
 * Reports the fields that may be keys in a history that would be checked as one object. Its verdict would mean nothing if
 * they are.
 */
export function overlookedKeys({ events, unusedFields = [] }: HistoryText): HistoryProblem[] {
  const isClient = findClients(events);
  const clients = events.filter(({ process }) => isClient(process));
  const problem = (index: number, received: string, hint: string) => [
    { index, expected: 'operations on one object, or the field key in every event', received, hint },
  ];
  const keyless = clients.find(({ extra }) => extra?.key === undefined);
  if (keyless !== undefined && new Set(clients.map(({ extra }) => extra?.key ?? null)).size > 2)
    return problem(keyless.index, 'an event without key', 'other events have different keys');
  const invocations = clients.filter(({ type }) => type === 'invoke');
  return unusedFields
    .filter((name) => actsAsKey(name, invocations))
    .flatMap((name) =>
      problem(
        invocations[0]!.index,
        `the field ${name}, which divides the operations into groups`,
        'if it holds the key, rename it to key; otherwise add --no-keyed',
      ),
    );
}

/**
 * Every invocation names a key, and keys recur, unlike ids and times. A field that follows from the process or from the
 * operation only describes them.
 */
function actsAsKey(name: string, invocations: readonly HistoryEvent[]): boolean {
  const fieldIn = ({ extra }: HistoryEvent) => extra?.[name];
  if (!invocations.every((event) => ['string', 'number'].includes(typeof fieldIn(event)))) return false;
  const differsWithin = (groupOf: (event: HistoryEvent) => unknown): boolean =>
    Map.groupBy(invocations, groupOf)
      .values()
      .some((group) => group.some((event) => fieldIn(event) !== fieldIn(group[0]!)));
  const recurs = new Set(invocations.map(fieldIn)).size < invocations.length;
  return recurs && differsWithin(({ process }) => process) && differsWithin(({ f }) => f);
}

/**
 * Detects `[key, value]` tuples that lost their tag when the history was printed. A read invoked as `[key, null]`
 * indicates such a tuple, because a read of a single object would have no key to name.
 */
function arePairs(clients: readonly HistoryEvent[]): boolean {
  const isPair = ({ value }: HistoryEvent) => Array.isArray(value) && value.length === 2 && value[0] !== null;
  const invocations = clients.filter(({ type, f }) => type === 'invoke' && isRead(f));
  const isOpen = ({ value }: HistoryEvent) => Array.isArray(value) && value[1] === null;
  return invocations.length > 0 && clients.every(isPair) && invocations.every(isOpen);
}
