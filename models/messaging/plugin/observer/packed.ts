/**
 * Keeps the history of a message as a few numbers, while nothing but plain successes has happened to it. As objects it takes
 * several times the memory, and a backlog may have millions of messages.
 */

import { type Instant, objectList } from '../../../../src/model/index.js';
import type { MessageHistory, Moment, Transfer } from '../../../../src/plugin-private.js';
import type { Flow, Packed, Route } from '../history-types.js';
import { CHUNK_ROWS, createTable, endRow, nextRowAt, type Table, valueAt } from './table.js';
import type { Entry } from './types.js';

/** In the order of a subscription, this is added to the index of a message that is not packed. */
export const NOT_PACKED = 2 ** 30;

/** The columns of a transfer, which begin the rows of both tables. Its response is relative to its request. */
const ROUTE = 0;
const SENT_AT = 1;
const SENT_POSITION = 2;
const DURATION = 3;
const POSITIONS = 4;
/** A message continues the row of its publish. Its topic is 0 if it has none. */
const TOPIC = 5;
const KEY = 6;
const VALUE = 7;
/** The number of rows since the previous delivery of the same message, or 0 for the first. */
const SINCE_PREVIOUS = 5;

const isPlain = ({ status, receipts, redelivered, error }: Transfer): boolean =>
  status === 'ok' && receipts === 1 && !redelivered && error === undefined;

type Body = { readonly key?: unknown; readonly value?: unknown };

export const hasPlainBody = ({ key, value }: Body): boolean =>
  typeof key === 'number' && (typeof value === 'number' || value === null);

export class Packer {
  readonly data = {
    messages: createTable(VALUE + 1),
    deliveries: createTable(SINCE_PREVIOUS + 1),
    lastDeliveries: objectList<Int32Array>(),
    names: [] as string[],
    routes: [] as Route[],
  };
  private readonly numbers = new Map<string, number>();
  /** The numbers of the routes, by those of both names. */
  private readonly routeNumbers: number[][] = [];

  /** Returns `undefined` if the history is not plain. One that was packed before only adds its new deliveries. */
  pack({ key, value, topics, publishes, deliveries, drops, isShared, packedAt }: Entry): number | undefined {
    if (isShared || publishes.length !== 1 || drops.length > 0) return undefined;
    if (!hasPlainBody({ key, value }) || !isPlain(publishes[0]!) || !deliveries.every(isPlain))
      return undefined;
    const routeOf = ({ from, to }: Transfer) => this.routeOf(this.numberOf(from), this.numberOf(to));
    const [publish] = publishes as [Transfer];
    const index =
      packedAt ??
      this.publish({ key, value }, topics?.[0], routeOf(publish), publish.sent, publish.response!);
    for (const each of deliveries.slice(deliveriesOf(this.data, index).length))
      this.deliver(index, routeOf(each), each.sent, each.response!);
    return index;
  }

  /** Returns the index of the new message. */
  publish(
    { key, value }: Body,
    topic: string | undefined,
    route: number,
    sent: Moment,
    response: Moment,
  ): number {
    const { messages, lastDeliveries } = this.data;
    const at = writeTransfer(messages, route, sent, response);
    if (at === 0) lastDeliveries.push(new Int32Array(CHUNK_ROWS).fill(-1));
    messages.open[at + TOPIC] = topic === undefined ? 0 : 1 + this.numberOf(topic);
    messages.open[at + KEY] = key as number;
    messages.open[at + VALUE] = (value ?? Number.NaN) as number;
    return endRow(messages);
  }

  deliver(index: number, route: number, sent: Moment, response: Moment): void {
    const { deliveries, lastDeliveries } = this.data;
    const previous = lastDeliveryOf(this.data, index);
    const at = writeTransfer(deliveries, route, sent, response);
    deliveries.open[at + SINCE_PREVIOUS] = previous < 0 ? 0 : deliveries.rows - previous;
    lastDeliveries[Math.floor(index / CHUNK_ROWS)]![index % CHUNK_ROWS] = endRow(deliveries);
  }

  isDelivered(index: number): boolean {
    return lastDeliveryOf(this.data, index) >= 0;
  }

  /** The number that stands for a sender and a receiver, which are given by the numbers of their names. */
  routeOf(from: number, to: number): number {
    const { names, routes } = this.data;
    this.routeNumbers[from] ??= [];
    const own = this.routeNumbers[from];
    own[to] ??= routes.push({ from: names[from]!, to: names[to]! }) - 1;
    return own[to];
  }

  /** The number that stands for a name. */
  numberOf(name: string): number {
    const known = this.numbers.get(name);
    if (known !== undefined) return known;
    this.numbers.set(name, this.data.names.length);
    return this.data.names.push(name) - 1;
  }
}

/** Begins the next row, and returns its index in `open`. */
function writeTransfer(table: Table, route: number, sent: Moment, response: Moment): number {
  const { open } = table;
  const at = nextRowAt(table);
  open[at + ROUTE] = route;
  open[at + SENT_AT] = sent.at;
  open[at + SENT_POSITION] = sent.position;
  open[at + DURATION] = response.at - sent.at;
  open[at + POSITIONS] = response.position - sent.position;
  return at;
}

/** The row of the last delivery of a message, or -1. */
const lastDeliveryOf = ({ lastDeliveries }: Packed, index: number): number =>
  lastDeliveries[Math.floor(index / CHUNK_ROWS)]![index % CHUNK_ROWS]!;

/** The row of the previous delivery of the same message, or -1. */
function previousOf({ deliveries }: Packed, row: number): number {
  const distance = valueAt(deliveries, row, SINCE_PREVIOUS);
  return distance === 0 ? -1 : row - distance;
}

/** The rows of the deliveries of a message, in their order. */
function deliveriesOf(packed: Packed, index: number): number[] {
  const rows = [];
  for (let row = lastDeliveryOf(packed, index); row >= 0; row = previousOf(packed, row)) rows.push(row);
  return rows.reverse();
}

const consumerAt = ({ routes, deliveries }: Packed, row: number): string =>
  routes[valueAt(deliveries, row, ROUTE)]!.to;

export function topicOf({ messages, names }: Packed, index: number): string | undefined {
  const number = valueAt(messages, index, TOPIC);
  return number === 0 ? undefined : names[number - 1];
}

/** It has no origin, because messages are packed only if no expectation has a source. */
export function unpacked(packed: Packed, index: number): Entry {
  const { messages, deliveries } = packed;
  const value = valueAt(messages, index, VALUE);
  const topic = topicOf(packed, index);
  const entry: Entry = {
    key: valueAt(messages, index, KEY),
    value: Number.isNaN(value) ? null : value,
    origin: 0,
    publishes: [transferAt(packed, messages, index)],
    deliveries: deliveriesOf(packed, index).map((row) => transferAt(packed, deliveries, row)),
    drops: [],
    packedAt: index,
  };
  if (topic !== undefined) entry.topics = [topic];
  return entry;
}

function transferAt({ routes }: Packed, table: Table, row: number): Transfer {
  const { from, to } = routes[valueAt(table, row, ROUTE)]!;
  const at = valueAt(table, row, SENT_AT);
  const position = valueAt(table, row, SENT_POSITION);
  return {
    from,
    to,
    sent: { at, position },
    receipts: 1,
    response: { at: at + valueAt(table, row, DURATION), position: position + valueAt(table, row, POSITIONS) },
    status: 'ok',
    error: undefined,
    redelivered: false,
    effects: undefined,
  };
}

export function isDeliveredOnlyTo(nodes: ReadonlySet<string>, packed: Packed, index: number): boolean {
  for (let row = lastDeliveryOf(packed, index); row >= 0; row = previousOf(packed, row))
    if (!nodes.has(consumerAt(packed, row))) return false;
  return true;
}

/** Writes the period in the backlog to `wait`. Returns false unless the message at this position is packed, and is acknowledged or still held. */
export function readWait({ packed }: Flow, position: number, wait: { from: Instant; to: Instant }): boolean {
  const signed = packed?.order[position] ?? NOT_PACKED;
  if (packed === undefined || signed >= NOT_PACKED) return false;
  const index = signed < 0 ? ~signed : signed;
  const { messages, deliveries, consumers } = packed;
  let first = -1;
  for (let row = lastDeliveryOf(packed, index); row >= 0; row = previousOf(packed, row))
    if (consumers.has(consumerAt(packed, row))) first = row;
  wait.from = valueAt(messages, index, SENT_AT);
  wait.to =
    first < 0
      ? Infinity
      : Math.max(wait.from, valueAt(deliveries, first, SENT_AT) + valueAt(deliveries, first, DURATION));
  return first >= 0 || signed < 0;
}

export const countOf = ({ messages, packed }: Flow): number => (packed?.order ?? messages).length;

/** Returns the message at a position below {@link countOf}. A packed one is unpacked at each call. */
export function messageAt({ messages, packed }: Flow, position: number): MessageHistory {
  if (packed === undefined) return messages[position]!;
  const index = packed.order[position]!;
  if (index >= NOT_PACKED) return messages[index - NOT_PACKED]!;
  const { key, value, publishes, deliveries: all } = unpacked(packed, index < 0 ? ~index : index);
  const deliveries = all.filter(({ to }) => packed.consumers.has(to));
  return { key, value, publishes, deliveries, dead: undefined, dropped: undefined, held: index < 0 };
}

/** The same subscription with all its messages as objects. */
export const unpackedFlow = (flow: Flow): Flow => ({
  ...flow,
  packed: undefined,
  messages: Array.from({ length: countOf(flow) }, (_, i) => messageAt(flow, i)),
});
