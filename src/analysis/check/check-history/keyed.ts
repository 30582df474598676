/** Detects whether the values of a history are `[key, value]`. */
import type { HistoryText } from '../../history/event-fields.js';
import type { HistoryEvent } from '../../history/history.js';
import { findClients } from '../../history/pair-events.js';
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
 * Detects `[key, value]` tuples that lost their tag when the history was printed. A read invoked as `[key, null]`
 * indicates such a tuple, because a read of a single object would have no key to name.
 */
function arePairs(clients: readonly HistoryEvent[]): boolean {
  const isPair = ({ value }: HistoryEvent) => Array.isArray(value) && value.length === 2 && value[0] !== null;
  const invocations = clients.filter(({ type, f }) => type === 'invoke' && isRead(f));
  const isOpen = ({ value }: HistoryEvent) => Array.isArray(value) && value[1] === null;
  return invocations.length > 0 && clients.every(isPair) && invocations.every(isOpen);
}
