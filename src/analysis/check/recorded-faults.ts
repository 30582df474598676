/** Faults recorded in a history: events of processes that are not clients, such as Jepsen's nemesis. */
import { countHolding } from '../../kernel/collect.js';
import type { HistoryEvent, Operation } from '../history/history.js';
import { findClients } from '../history/pair-events.js';
import { showJson } from './objects/value.js';

export interface RecordedFault {
  /** Position in the history, as for operations. */
  readonly position: number;
  /** The fault and its nodes: `freeze n1`. */
  readonly text: string;
}

/** Extracts the faults from a history's events, sorted by position. */
export function recordedFaults(events: readonly HistoryEvent[]): readonly RecordedFault[] {
  const isClient = findClients(events);
  const rising = events.every(({ index }, at) => at === 0 || index > events[at - 1]!.index);
  return events.flatMap(({ process, f, value, index }, at) => {
    if (isClient(process)) return [];
    const whom = value === null ? '' : ` ${typeof value === 'string' ? value : showJson(value)}`;
    return [{ position: rising ? index : at, text: `${f}${whom}` }];
  });
}

/** Number of faults recorded before a position. */
export const faultsBefore = (faults: readonly RecordedFault[], position: number): number =>
  countHolding(faults.length, (i) => faults[i]!.position < position);

/**
 * Creates a function that names the server that handled an operation. The name changes at each recorded fault, because
 * the server may have lost data. If invocations name nodes, those are only the nodes that the clients connect to, so the
 * server is unknown.
 */
export function serversIn(events: readonly HistoryEvent[]): (operation: Operation) => string | undefined {
  if (events.some(({ type, extra }) => type === 'invoke' && extra?.node !== undefined))
    return () => undefined;
  const faults = recordedFaults(events);
  return ({ node, end }) => (node === undefined ? undefined : `${faultsBefore(faults, end)} ${node}`);
}
