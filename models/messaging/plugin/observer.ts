/**
 * Tracks messages through brokers by observing requests and replies, so that checks do not rely on a broker's own
 * reports.
 *
 * The observer is created only if an expectation or a chart needs it. It schedules no events, so it does not affect
 * the run.
 */

import {
  type Channel,
  type Message,
  type NodeId,
  objectList,
  type Reply,
  type Request,
  SECOND,
} from '../../../src/model/index.js';
import {
  defineObserver,
  type FaultRecord,
  type ObservedNode as Node,
  type Observation,
  type ObservedGroup,
  type ObservedRun,
} from '../../../src/plugin.js';
import { type Moment, put, Waiting } from '../../../src/plugin-private.js';
import { deduplicated, KEY_IGNORED } from '../../kit/idempotency.js';
import {
  brokerTrait,
  type Dropped,
  delivery as deliverySlot,
  dropped,
  type Handled,
  handled,
} from '../contract.js';
import type { Flow } from './history-types.js';
import { flowsOf } from './observer/flows.js';
import { IdTable } from './observer/id-table.js';
import { hasPlainBody, Packer, unpacked } from './observer/packed.js';
import { type Cause, type Entries, type Entry, type OpenEntries, type Seen, Sent } from './observer/types.js';

declare function structuredClone<T>(data: T): T;

/** The history of the messages of each subscription. */
export const deliveries = defineObserver('messaging/deliveries', (run) => new Deliveries(run));

export const forbidsDuplicates = (expectation: object): boolean =>
  'kind' in expectation && expectation.kind === 'no-duplicates';

/** Whether an expectation needs only the publishes and the deliveries, and not the calls that they cause. */
export const isPlainLag = ({ kind, source }: { readonly kind?: string; readonly source?: string }): boolean =>
  kind === 'lag' && source === undefined;

/** The part that a node plays. */
interface Part {
  /** Set for a broker. */
  readonly trait: ReturnType<typeof brokerTrait.of>;
  /** Those of its group, if that is followed. */
  readonly entries: OpenEntries | undefined;
  /** Stands for its name in packed messages. */
  number: number | undefined;
}

export class Deliveries implements Observation<readonly Flow[]> {
  /** The messages of each broker and the writes of each source, by id. */
  private readonly entries = new Map<ObservedGroup, OpenEntries>();
  private readonly packer = new Packer();
  /** By node id. */
  private readonly parts = objectList<Part | undefined>();
  /** Requests without a response, by id. */
  private readonly open = new Waiting<Seen | Sent>();
  /** The publishes and deliveries of each transaction that has not been committed. */
  private readonly uncommitted = new Map<string, Seen[]>();
  /** The consumer nodes whose work on a message has led to a publish. */
  private readonly relays = new Set<string>();
  /** For each group, how often a key took effect again. It is counted only if an expectation forbids duplicates. */
  private readonly ignoredKeys: Map<string, number> | undefined;
  private position = 0;
  private free: Sent | undefined = undefined;
  /**
   * A request counts as lost if it has not arrived after this much time without faults. The limit grows with the
   * observed delays.
   */
  private transitMax = SECOND;

  /** The groups that are named in the `from GROUP` clause of an expectation. */
  private readonly sources: readonly string[];

  private readonly followsCalls: boolean;

  constructor(private readonly run: ObservedRun) {
    this.sources = run.expectations.flatMap((each: { readonly source?: string }) => each.source ?? []);
    this.followsCalls = run.needsAll || !run.expectations.every(isPlainLag);
    this.ignoredKeys = run.expectations.some(forbidsDuplicates) ? new Map() : undefined;
    for (const group of run.groups.values())
      if (this.isFollowed(group) || this.sources.includes(group.name)) this.entries.set(group, new IdTable());
  }

  /** A database is a broker, but its writes have no lag unless it has an outbox. */
  private isFollowed(group: ObservedGroup): boolean {
    const { nodes } = this.run;
    const broker = brokerTrait.of(group.model);
    if (broker === undefined || this.followsCalls) return broker !== undefined;
    return (
      group.model!.kind !== 'store' ||
      broker.subscriptions(nodes[group.members[0]!]!.ctx.params as never, (id) => nodes[id]!.name).length > 0
    );
  }

  sent(from: NodeId, to: NodeId, message: Message): void {
    const { nodes } = this.run;
    if (message.kind === 'request') this.requested(nodes[from]!, nodes[to]!, message as Request);
    else if (message.kind === 'reply') this.replied(message as Reply);
  }

  received(node: Node, { id }: Request): void {
    const open = this.open.find(id);
    if (open?.receiver !== node) return;
    if (open instanceof Sent && open.receipts === 0) {
      open.receipts = 1;
      open.incarnation = node.incarnation;
      this.arrivedFrom(open);
      return;
    }
    const seen = this.seen(id)!;
    seen.transfer.receipts++;
    seen.incarnation = node.incarnation;
    this.arrivedFrom(seen.transfer.sent);
  }

  private arrivedFrom(sent: Moment): void {
    const limit = 2 * (this.run.now() - sent.at);
    if (limit > this.transitMax) this.transitMax = limit;
  }

  emitted(node: Node, channel: Channel<unknown>, event: unknown): void {
    if (channel.name === handled.name) this.handled(node, event as Handled);
    if (channel.name === deduplicated.name) noteDeduplicated(this.seen(event as number));
    if (channel.name !== dropped.name) return;
    const { group, name } = node;
    const { id, why, subscription } = event as Dropped;
    const entry = this.find(group, id);
    entry?.drops.push({ ...this.now(), node: name, why, subscription });
  }

  evidence() {
    return [...(this.ignoredKeys ?? [])].map(([group, value]) => ({ group, name: KEY_IGNORED, value }));
  }

  finish(faults: readonly FaultRecord[]): readonly Flow[] {
    const calmSince = faults.reduce((last, { to, settledAt = to }) => Math.max(last, to, settledAt), 0);
    const open = this.open.all().map(({ id }) => this.seen(id)!);
    const inProgress = open.filter(({ transfer, receiver, incarnation }) => {
      if (transfer.response !== undefined) return false;
      if (transfer.receipts > 0) return receiver.incarnation === incarnation;
      return this.run.now() - Math.max(transfer.sent.at, calmSince) < this.transitMax;
    });
    const uncommitted = [...this.uncommitted.values()]
      .flat()
      .map(({ transfer, effect, isDelivery }) => ({ transfer, effect, isDelivery }));
    const own = {
      uncommitted,
      entries: Array.from(this.entries.values(), ({ values }) => values as Entries['values']),
      transfers: inProgress.map(({ transfer }) => transfer),
    };
    // The transactions may still commit if the run goes on, so only a copy is rolled back.
    const copy = uncommitted.length > 0 ? structuredClone(own) : own;
    copy.uncommitted.forEach(rollBack);
    const entries = new Map(
      Array.from(this.entries, ([group, own], i) => [group, (own as Entries).withValues(copy.entries[i]!)]),
    );
    return flowsOf(this.run, entries, this.packer.data, this.sources, {
      inProgress: inProgress.map((each, i) => ({ ...each, transfer: copy.transfers[i]! })),
      relays: this.relays,
    });
  }

  /** Treats a message that a consumer has pulled as a delivery that arrives at once. */
  private handled(consumer: Node, event: Handled): void {
    const broker = this.run.nodes[event.broker]!;
    if ('committed' in event) {
      this.uncommitted.delete(event.committed);
      return;
    }
    if ('skipped' in event) {
      const drop = { ...this.now(), node: consumer.name, why: 'its processing failed' };
      this.find(broker.group, event.skipped)?.drops.push({ ...drop, subscription: consumer.group.name });
      return;
    }
    const { request, result } = event;
    if (result === undefined) {
      // The consumer reuses the id, also after a crash.
      const earlier = this.seen(request.id);
      if (earlier !== undefined) this.open.remove(earlier);
      this.requested(broker, consumer, request);
      this.received(consumer, request);
    } else if (result.ok) this.replied({ id: request.id, status: 'ok' });
    else
      this.replied({
        id: request.id,
        status: result.status === 'no' ? 'no' : 'fail',
        error: String(result.error),
      });
  }

  private requested(sender: Node, receiver: Node, request: Request): void {
    const { id, operationSeed } = request;
    // A request that is forwarded unchanged remains one transfer.
    if (this.open.find(id) !== undefined) return;
    const isDelivery = this.isDelivery(sender, receiver, request);
    const isPublish = this.isPublish(sender, receiver, request);
    // Other requests matter only for tracing a message back to the write that caused it.
    if (!isDelivery && !isPublish && this.parentOf(request)?.cause === undefined && this.sources.length === 0)
      return;
    // Use the id of the producer's operation. Without idempotency keys, each attempt has a different operation seed,
    // although the producer intends to send one message.
    const sent = this.take(request, sender, receiver);
    sent.messageId = deliverySlot.of(request)?.id ?? this.run.operationSeedOf(sender.id, id) ?? operationSeed;
    const isPlain =
      isDelivery !== isPublish &&
      operationSeed === sent.messageId &&
      !deliverySlot.of(request)?.redelivered &&
      this.brokerAt(isDelivery ? sender : receiver)?.transactionOf?.(request) === undefined;
    this.follow(sent, isPlain, isDelivery);
  }

  /**
   * Does what `sent` does for a new request outside a transaction, whose seed is the id of its message. It is a publish or a first
   * delivery.
   */
  sentPlain(sender: Node, receiver: Node, request: Request, isDelivery: boolean): void {
    if (isDelivery && this.partOf(receiver).entries !== undefined) {
      this.requested(sender, receiver, request);
      return;
    }
    const sent = this.take(request, sender, receiver);
    sent.messageId = request.operationSeed;
    this.follow(sent, true, isDelivery);
  }

  /** Does what `sent` does for a reply that is a plain success. */
  succeeded(id: number): void {
    if (!this.packsDeferred(id)) this.replied({ id, status: 'ok' });
  }

  private follow(sent: Sent, isPlain: boolean, isDelivery: boolean): void {
    if (isPlain && this.followsCalls === false && this.defer(sent, isDelivery)) return;
    this.track(sent);
    this.recycle(sent);
  }

  private take(request: Request, sender: Node, receiver: Node): Sent {
    const sent = this.free ?? new Sent(request, sender, receiver);
    this.free = sent.nextFree;
    sent.request = request;
    sent.sender = sender;
    sent.receiver = receiver;
    sent.id = request.id;
    sent.at = this.run.now();
    sent.position = this.position++;
    sent.receipts = 0;
    sent.incarnation = -1;
    return sent;
  }

  private recycle(sent: Sent): void {
    sent.nextFree = this.free;
    this.free = sent;
  }

  /** Nearly all first publishes and first deliveries succeed, and can then be packed without ever having an entry. */
  private defer(sent: Sent, isDelivery: boolean): boolean {
    const { request, messageId } = sent;
    const broker = isDelivery ? sent.sender : sent.receiver;
    const { entries } = this.partOf(broker);
    const place = entries!.placeOf(messageId);
    const known = entries!.values[place];
    const isFirst = isDelivery
      ? typeof known === 'number' && !this.packer.isDelivered(known)
      : known === undefined && hasPlainBody(request);
    if (!isFirst) return false;
    sent.entries = entries;
    sent.place = place;
    sent.packedAt = known as number | undefined;
    entries!.values[place] = sent;
    this.open.add(sent);
    return true;
  }

  /** A request has succeeded. Returns whether it was deferred, and is now packed. */
  private packsDeferred(id: number): boolean {
    const open = this.open.find(id);
    if (!(open instanceof Sent) || open.receipts !== 1) return false;
    const { request, sender, receiver, entries, place, packedAt } = open;
    const { packer } = this;
    const route = packer.routeOf(this.numberOf(sender), this.numberOf(receiver));
    if (packedAt !== undefined) packer.deliver(packedAt, route, open, this.now());
    entries!.values[place] =
      packedAt ?? packer.publish(request, this.topicOf(receiver, request), route, open, this.now());
    this.open.remove(open);
    this.recycle(open);
    return true;
  }

  private numberOf(node: Node): number {
    const part = this.partOf(node);
    part.number ??= this.packer.numberOf(node.name);
    return part.number;
  }

  /** Returns an open request. If it has been deferred, it is tracked from now on. */
  private seen(id: number): Seen | undefined {
    const open = this.open.find(id);
    if (!(open instanceof Sent)) return open;
    open.entries!.values[open.place] = open.packedAt;
    this.open.remove(open);
    const seen = this.track(open);
    seen.transfer.receipts = open.receipts;
    seen.incarnation = open.incarnation;
    this.recycle(open);
    return seen;
  }

  private parentOf({ parent }: Request): Seen | undefined {
    return parent === undefined || !this.followsCalls ? undefined : this.seen(parent);
  }

  private track({ request, sender, receiver, messageId, at, position }: Sent): Seen {
    const { id, f, operationSeed } = request;
    const delivery = deliverySlot.of(request);
    const parent = this.parentOf(request);
    const isInternal = sender.group === receiver.group;
    const isDelivery = this.isDelivery(sender, receiver, request);
    const isPublish = this.isPublish(sender, receiver, request);
    const delivered = isDelivery ? this.entry(sender.group, request, messageId, messageId) : undefined;
    const isEffect = parent?.isDelivery === true && !this.run.kinds.isRead(f);
    if (isEffect) parent.transfer.effects ??= [];
    const transfer = transferOf(sender, receiver, { at, position }, delivery?.redelivered === true);
    const name = parent === undefined ? '' : `${receiver.group.name}.${f}`;
    const changes = !isDelivery && !isInternal && parent?.cause !== undefined && !this.run.kinds.isRead(f);
    const effects = isEffect
      ? parent.transfer.effects
      : changes
        ? furtherEffectsOf(parent.cause!, receiver)
        : undefined;
    const seen: Seen = {
      id,
      transfer,
      receiver,
      incarnation: -1,
      origin: delivered?.origin ?? parent?.origin ?? messageId,
      isDelivery,
      messageId,
      entries: this.entries.get((isDelivery ? sender : receiver).group),
      effect: effects && { name, of: effects },
      onBehalfOf: effects && !isEffect && isStateless(sender) ? parent : undefined,
      operationSeed,
      hasKey: !request.keyless,
      relayed: !isDelivery && parent?.operationSeed === operationSeed ? parent : undefined,
      cause: delivered ? { delivery: transfer, message: delivered } : parent?.cause,
      attempt: changes
        ? {
            name,
            call: `${sender.group.name} ${name} ${messageId}`,
            key: `${request.session} ${request.sequence}`,
          }
        : undefined,
    };
    this.open.add(seen);
    if (delivered) delivered.deliveries = appended(delivered.deliveries, transfer);
    const transaction = this.brokerAt(isDelivery ? sender : receiver)?.transactionOf?.(request);
    if (transaction !== undefined)
      (this.uncommitted.get(transaction) ?? put(this.uncommitted, transaction, [])).push(seen);
    const isShared = transaction !== undefined || (isDelivery && isPublish);
    if (isShared && delivered) delivered.isShared = true;
    if (isPublish) this.published(seen, request, isShared);
    return seen;
  }

  private published(seen: Seen, request: Request, isShared: boolean): void {
    const { receiver, messageId } = seen;
    const entry = this.entry(receiver.group, request, messageId, seen.origin);
    if (isShared) entry.isShared = true;
    entry.publishes = appended(entry.publishes, seen.transfer);
    if (seen.cause !== undefined && this.brokerAt(receiver)) this.relays.add(seen.cause.delivery.to);
    const topic = this.topicOf(receiver, request);
    if (topic !== undefined) entry.topics = appended(entry.topics ?? [], topic);
  }

  private replied({ id, status, error, duplicated }: Omit<Reply, 'kind' | 'value'>): void {
    if (status === 'ok' && error === undefined && !duplicated && this.packsDeferred(id)) return;
    const seen = this.seen(id);
    if (seen === undefined) return;
    const { transfer, effect } = seen;
    // Keep tracking the request if another response may follow. A connection reset can arrive before the real
    // response, and a duplicated request receives two responses.
    if (duplicated !== true && status !== 'unknown') this.open.remove(seen);
    if (transfer.status === 'ok') return;
    transfer.response = this.now();
    transfer.status = status;
    transfer.error = error;
    if (seen.onBehalfOf && (status === 'ok' || status === 'no')) seen.onBehalfOf.isPassedOn = true;
    if (status !== 'ok' || seen.isDeduplicated) return;
    if (!seen.isPassedOn && effect !== undefined) {
      if (!effect.of.includes(effect.name)) effect.of.push(effect.name);
      this.noteKey(seen);
    }
    if (noteRepeat(seen) && seen.hasKey && isStateless(seen.receiver)) this.countIgnoredKey(seen.receiver);
    if (!this.followsCalls && duplicated !== true) this.pack(seen);
  }

  private pack({ entries, messageId }: Seen): void {
    const entry = entries?.get(messageId);
    if (typeof entry === 'object' && !(entry instanceof Sent))
      entries!.set(messageId, this.packer.pack(entry) ?? entry);
  }

  /** Returns an entry that may be changed. */
  private find(group: ObservedGroup, id: number): Entry | undefined {
    const entries = this.entries.get(group);
    const known = entries?.get(id);
    if (known instanceof Sent) {
      this.seen(known.id);
      return this.find(group, id);
    }
    if (typeof known !== 'number') return known;
    const entry = unpacked(this.packer.data, known);
    entries!.set(id, entry);
    return entry;
  }

  private noteKey({ cause, receiver, operationSeed, hasKey }: Seen): void {
    if (this.ignoredKeys === undefined || cause === undefined || !hasKey) return;
    const { name } = receiver.group;
    const key = `${name} ${operationSeed}`;
    cause.message.applied ??= new Map();
    const { applied } = cause.message;
    if ((applied.get(key) ?? put(applied, key, cause)) !== cause) this.countIgnoredKey(receiver);
  }

  private countIgnoredKey({ group: { name } }: Node): void {
    this.ignoredKeys?.set(name, (this.ignoredKeys.get(name) ?? 0) + 1);
  }

  private partOf(node: Node): Part {
    const { parts } = this;
    return (node.id < parts.length ? parts[node.id] : undefined) ?? this.addPart(node);
  }

  private addPart({ id, group }: Node): Part {
    const { parts } = this;
    while (parts.length <= id) parts.push(undefined);
    const trait = brokerTrait.of(group.model);
    parts[id] = { trait, entries: this.entries.get(group), number: undefined };
    return parts[id];
  }

  private brokerAt(node: Node) {
    return this.partOf(node).trait;
  }

  private topicOf(receiver: Node, { f }: Request): string | undefined {
    return this.brokerAt(receiver)?.topicOf?.(f, receiver.ctx.params as never);
  }

  private isDelivery(sender: Node, receiver: Node, request: Request): boolean {
    return (
      deliverySlot.of(request) !== undefined &&
      sender.group !== receiver.group &&
      this.brokerAt(sender) !== undefined
    );
  }

  private isPublish(sender: Node, receiver: Node, request: Request): boolean {
    const { f } = request;
    const part = this.partOf(receiver);
    if (sender.group === receiver.group || part.entries === undefined) return false;
    const broker = part.trait;
    if (broker === undefined) return !this.run.kinds.isRead(f);
    const { publishes, commands } = broker;
    if (typeof publishes === 'function') return publishes({ ...request, f: this.run.kinds.kindOf(f) });
    return publishes?.includes(f) ?? !commands?.includes(f);
  }

  private entry(
    group: ObservedGroup,
    { key, value, operationSeed }: Request,
    id: number,
    origin: number,
  ): Entry {
    const entries = this.entries.get(group)!;
    const known = this.find(group, id);
    const entry: Entry = known ?? { key, value, origin, publishes: [], deliveries: [], drops: [] };
    if (known === undefined) entries.set(id, entry);
    if (operationSeed === id) return entry;
    entry.isShared = true;
    entries.set(operationSeed, entry);
    return entry;
  }

  private now(): Moment {
    return { at: this.run.now(), position: this.position++ };
  }
}

/** Most lists keep one transfer, and the first `push` would reserve room for seventeen. */
function appended<T>(list: T[], item: T): T[] {
  if (list.length === 0) return [item];
  list.push(item);
  return list;
}

const transferOf = (sender: Node, receiver: Node, sent: Moment, redelivered: boolean): Seen['transfer'] => ({
  from: sender.name,
  to: receiver.name,
  sent,
  receipts: 0,
  response: undefined,
  status: undefined,
  error: undefined,
  redelivered,
  effects: undefined,
});

function noteDeduplicated(request: Seen | undefined): void {
  for (let seen = request; seen !== undefined; seen = seen.relayed) {
    // An empty list keeps the acknowledgement from counting as the effect.
    if (seen.isDelivery) seen.transfer.effects ??= [];
    // If the network has duplicated the request, its first copy may still take effect.
    if (seen.transfer.receipts > 1) return;
    seen.isDeduplicated = true;
  }
}

function kindOf({ group, ctx }: Node): string | undefined {
  const kind = group.model?.kind;
  return typeof kind === 'function' ? kind(ctx.params as never) : kind;
}

const isStateless = (node: Node): boolean => kindOf(node) === 'service' || kindOf(node) === 'function';

/** The list for a change that a callee of the consumer makes. A callee that fills a cache changes nothing that lasts. */
function furtherEffectsOf({ delivery }: Cause, receiver: Node): string[] | undefined {
  if (kindOf(receiver) === 'cache') return undefined;
  delivery.furtherEffects ??= [];
  return delivery.furtherEffects;
}

/** A consumer that also reads uncommitted messages may have received such a publish, so its outcome is unknown. */
function rollBack({ transfer, effect, isDelivery }: Pick<Seen, 'transfer' | 'effect' | 'isDelivery'>): void {
  if (isDelivery) transfer.isRolledBack = true;
  if (transfer.status !== 'ok') return;
  transfer.status = isDelivery ? 'fail' : 'unknown';
  transfer.isUncommitted = true;
  transfer.error = 'the transaction was not committed';
  if (effect === undefined) return;
  effect.of.splice(0, Infinity, ...effect.of.filter((name) => name !== effect.name));
}

/** Records a write twice if two attempts of one call succeeded and the callee could not deduplicate the second. Returns whether it did. */
function noteRepeat({ id, cause, attempt, receiver, isPassedOn, hasKey }: Seen): boolean {
  if (cause === undefined || attempt === undefined) return false;
  const { name } = attempt;
  // A store recognises a key silently. A service that has not done so has run its steps again.
  const hasRun = hasKey && isStateless(receiver) && !isPassedOn;
  const { call, key } = hasRun ? { call: `${attempt.call} itself`, key: String(id) } : attempt;
  cause.succeeded ??= new Map();
  if ((cause.succeeded.get(call) ?? put(cause.succeeded, call, key)) === key) return false;
  cause.delivery.effects ??= [];
  const { effects } = cause.delivery;
  if (!effects.includes(name)) effects.push(name);
  effects.push(name);
  return true;
}
