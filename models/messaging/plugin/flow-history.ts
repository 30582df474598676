/** Converts the messages of one subscription to a history for the delivery checkers of `foretell check`. */

import type { Json } from '../../../src/model/index.js';
import type { RunRecord } from '../../../src/plugin.js';
import { changesOf, fateOf, firstOk, type HistoryEvent, type Moment } from '../../../src/plugin-private.js';
import type { Flow } from './history-types.js';

type Fields = Pick<HistoryEvent, 'type' | 'value' | 'extra'>;

/**
 * Builds the history events, with messages numbered from 1. Each operation gets a separate Jepsen process, because the
 * operations of one node overlap.
 */
export function flowEvents(
  { broker, messages, down }: Flow,
  { faults, endedAt }: Pick<RunRecord, 'faults' | 'endedAt'>,
): readonly HistoryEvent[] {
  const events: HistoryEvent[] = [];
  const add = (process: string, f: string, { at, position }: Moment, fields: Fields) =>
    events.push({ index: position, process, f, time: at, ...fields });
  let count = 0;
  const operation = (node: string, f: string, from: Moment, to: Moment, fields: Fields) => {
    const process = `${node}#${++count}`;
    add(process, f, from, { type: 'invoke', value: f === 'enqueue' ? fields.value : null });
    add(process, f, to, fields);
  };
  const note = (f: string, at: Moment, value: Json) => operation(broker, f, at, at, { type: 'ok', value });
  const remaining: number[] = [];
  messages.forEach((message, i) => {
    const { key = null, publishes, deliveries, dead, dropped } = message;
    const value = i + 1;
    const attempts = publishes.filter(({ status }, n) => n === 0 || status !== 'redirect');
    for (const { from, to, sent, response = sent, status = 'unknown', receipts } of attempts) {
      const type = status === 'ok' ? 'ok' : status === 'unknown' && receipts > 0 ? 'info' : 'fail';
      for (let copy = 0; copy < Math.max(1, receipts); copy++)
        operation(from, 'enqueue', sent, response, { type, value, extra: { key, node: to } });
    }
    for (const delivery of deliveries)
      for (let copy = 0; copy < delivery.receipts; copy++) {
        const { from, to, sent, response = sent, status, redelivered } = delivery;
        const effects = changesOf(delivery);
        // A duplicate created by the network does not count as a redelivery by the broker, or as new work for a store.
        const extra = {
          node: from,
          redelivered: redelivered || copy > 0,
          acknowledged: status === undefined ? 'never' : status === 'ok',
          ...(effects && { effects: copy > 0 ? [] : effects }),
        };
        operation(to, 'dequeue', sent, response, { type: 'ok', value, extra });
      }
    const fate = fateOf(message);
    const gone = dead ?? dropped;
    if (fate === 'held') remaining.push(value);
    else if (gone !== undefined && fate !== 'acknowledged')
      note(fate === 'dead' || fate === 'rejected' ? 'dead-letter' : 'drop', gone, value);
  });
  // A node that is down may hold the missing messages.
  if (down === undefined || !messages.some((each) => firstOk(each.publishes) && fateOf(each) === 'missing'))
    note('remaining', { at: endedAt, position: Number.MAX_SAFE_INTEGER }, remaining);
  for (const { text, from, affected } of faults)
    if (affected > 0) add('nemesis', 'fault', { at: from, position: -1 }, { type: 'info', value: text });
  return events
    .sort((a, b) => a.time - b.time || a.index - b.index)
    .map((event, index) => ({ ...event, index }));
}
