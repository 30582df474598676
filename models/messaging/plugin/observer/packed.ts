/**
 * Keeps the history of a message as a few numbers, while nothing but plain successes has happened to it. As objects it takes
 * several times the memory, and a backlog may have millions of messages.
 */

import type { MessageHistory, Moment, Transfer } from '../../../../src/analysis/toolkit.js';
import { type Instant, objectList } from '../../../../src/model/index.js';
import type { Flow, Packed, Route } from '../history-types.js';
import type { Entry } from './types.js';

/** In the order of a subscription, this is added to the index of a message that is not packed. */
export const NOT_PACKED = 2 ** 30;

const CHUNK = 4096;
/** A message has its topic with its number of deliveries, its key and its value. Its publish and its deliveries follow. */
const HEAD = 3;
/** A transfer has its route with its duration, the time of the request, and both positions. */
const TRANSFER = 3;
/** Two numbers share one double as `high * MAX + low`. These are the limits of the low ones. */
const DELIVERIES_MAX = 5;
const DURATION_MAX = 2 ** 37;
const POSITIONS_MAX = 2 ** 26;
/** The limit of the high number beside a duration. */
const ROUTES_MAX = 2 ** 16;

/** The operator % is slow for numbers above 2^31. */
const lowOf = (both: number, max: number): number => both - Math.floor(both / max) * max;

const isPlain = ({ status, receipts, redelivered, error }: Transfer): boolean =>
  status === 'ok' && receipts === 1 && !redelivered && error === undefined;

type Body = { readonly key?: unknown; readonly value?: unknown };

export const hasPlainBody = ({ key, value }: Body): boolean =>
  typeof key === 'number' && (typeof value === 'number' || value === null);

/** Whether the numbers of a transfer are small enough to be packed. */
export const fits = (route: number, sent: Moment, respondedAt: Instant, position: number): boolean =>
  route < ROUTES_MAX && respondedAt - sent.at < DURATION_MAX && position < POSITIONS_MAX;

/** A message has room for at least one delivery, so that most never move. */
export class Packer {
  readonly data = { chunks: objectList<Float64Array>(), names: [] as string[], routes: [] as Route[] };
  private readonly numbers = new Map<string, number>();
  /** The numbers of the routes, by those of both names. */
  private readonly routeNumbers: number[][] = [];
  private end = 0;

  /** Returns `undefined` if the history is not plain. */
  pack({ key, value, topics, publishes, deliveries, drops, isShared, packedAt }: Entry): number | undefined {
    if (isShared || publishes.length !== 1 || deliveries.length >= DELIVERIES_MAX || drops.length > 0)
      return undefined;
    if (!hasPlainBody({ key, value }) || !isPlain(publishes[0]!) || !deliveries.every(isPlain))
      return undefined;
    const transfers = [...publishes, ...deliveries];
    const routes = transfers.map(({ from, to }) => this.routeOf(this.numberOf(from), this.numberOf(to)));
    if (!transfers.every(({ sent, response }, i) => fits(routes[i]!, sent, response!.at, response!.position)))
      return undefined;
    const room = Math.max(1, deliveries.length);
    const index = this.begin({ key, value }, topics?.[0], room === 1 ? packedAt : undefined, room);
    for (const [i, { sent, response }] of transfers.entries())
      this.write(index, i, routes[i]!, sent, response!.at, response!.position);
    return index;
  }

  /** Returns the index of a message that has no transfer yet. */
  begin({ key, value }: Body, topic: string | undefined, given?: number, room = 1): number {
    const index = given ?? this.extend(HEAD + TRANSFER * (1 + room));
    const chunk = chunkOf(this.data, index);
    const at = index % CHUNK;
    chunk[at] = (topic === undefined ? 0 : 1 + this.numberOf(topic)) * DELIVERIES_MAX;
    chunk[at + 1] = key as number;
    chunk[at + 2] = (value ?? Number.NaN) as number;
    return index;
  }

  /** Adds the publish, whose number is 0, or the next delivery. It must {@link fits | fit}. */
  write(
    index: number,
    number: number,
    route: number,
    sent: Moment,
    respondedAt: Instant,
    position: number,
  ): void {
    const chunk = chunkOf(this.data, index);
    const at = (index % CHUNK) + HEAD + number * TRANSFER;
    if (number > 0) chunk[index % CHUNK]!++;
    chunk[at] = route * DURATION_MAX + (respondedAt - sent.at);
    chunk[at + 1] = sent.at;
    chunk[at + 2] = sent.position * POSITIONS_MAX + position;
  }

  isDelivered(index: number): boolean {
    return lowOf(chunkOf(this.data, index)[index % CHUNK]!, DELIVERIES_MAX) > 0;
  }

  private extend(size: number): number {
    const { chunks } = this.data;
    if (this.end + size > CHUNK * chunks.length)
      this.end = CHUNK * (chunks.push(new Float64Array(CHUNK)) - 1);
    this.end += size;
    return this.end - size;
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

const chunkOf = ({ chunks }: Packed, index: number): Float64Array => chunks[Math.floor(index / CHUNK)]!;

export function topicOf(packed: Packed, index: number): string | undefined {
  const number = Math.floor(chunkOf(packed, index)[index % CHUNK]! / DELIVERIES_MAX);
  return number === 0 ? undefined : packed.names[number - 1];
}

/** It has no origin, because messages are packed only if no expectation has a source. */
export function unpacked(packed: Packed, index: number): Entry {
  const chunk = chunkOf(packed, index);
  const at = index % CHUNK;
  const value = chunk[at + 2]!;
  const topic = topicOf(packed, index);
  const deliveries: Transfer[] = [];
  for (let i = 1; i <= lowOf(chunk[at]!, DELIVERIES_MAX); i++)
    deliveries.push(transferAt(packed, chunk, at + HEAD + i * TRANSFER));
  const publishes = [transferAt(packed, chunk, at + HEAD)];
  const entry: Entry = {
    key: chunk[at + 1]!,
    value: Number.isNaN(value) ? null : value,
    origin: 0,
    publishes,
    deliveries,
    drops: [],
    packedAt: index,
  };
  if (topic !== undefined) entry.topics = [topic];
  return entry;
}

function transferAt(packed: Packed, chunk: Float64Array, at: number): Transfer {
  const { from, to } = routeAt(packed, chunk, at);
  return {
    from,
    to,
    sent: { at: chunk[at + 1]!, position: Math.floor(chunk[at + 2]! / POSITIONS_MAX) },
    receipts: 1,
    response: { at: responseAt(chunk, at), position: lowOf(chunk[at + 2]!, POSITIONS_MAX) },
    status: 'ok',
    error: undefined,
    redelivered: false,
    effects: undefined,
  };
}

const routeAt = ({ routes }: Packed, chunk: Float64Array, at: number): Route =>
  routes[Math.floor(chunk[at]! / DURATION_MAX)]!;

const responseAt = (chunk: Float64Array, at: number): Instant =>
  chunk[at + 1]! + lowOf(chunk[at]!, DURATION_MAX);

export function isDeliveredOnlyTo(nodes: ReadonlySet<string>, packed: Packed, index: number): boolean {
  const chunk = chunkOf(packed, index);
  const at = index % CHUNK;
  for (let i = 1; i <= lowOf(chunk[at]!, DELIVERIES_MAX); i++)
    if (!nodes.has(routeAt(packed, chunk, at + HEAD + i * TRANSFER).to)) return false;
  return true;
}

/** Writes the period in the backlog to `wait`. Returns false unless the message at this position is packed, and is acknowledged or still held. */
export function readWait({ packed }: Flow, position: number, wait: { from: Instant; to: Instant }): boolean {
  const signed = packed?.order[position] ?? NOT_PACKED;
  if (packed === undefined || signed >= NOT_PACKED) return false;
  const index = signed < 0 ? ~signed : signed;
  const chunk = chunkOf(packed, index);
  const at = index % CHUNK;
  wait.from = chunk[at + HEAD + 1]!;
  wait.to = Infinity;
  for (let i = 1; i <= lowOf(chunk[at]!, DELIVERIES_MAX); i++) {
    const delivery = at + HEAD + i * TRANSFER;
    if (!packed.consumers.has(routeAt(packed, chunk, delivery).to)) continue;
    wait.to = Math.max(wait.from, responseAt(chunk, delivery));
    return true;
  }
  return signed < 0;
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
