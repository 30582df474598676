/**
 * The messages of a compiled broker that never wait.
 *
 * A message that finds a free consumer is *direct*: the queue counts it, but has no item for it. Nearly all of them are then
 * acknowledged. Before anything else happens, all are *promoted*: they get the items that the queue would have by then. Backlogs,
 * redeliveries and timeouts therefore exist only in `queue/machine/`.
 */

import type { Instant } from '../../../src/model/index.js';
import { type Request, Waiting } from '../../../src/sim/compiled/index.js';
import type { Deliver, Effect, StoredMessage } from '../queue/machine/commands.js';
import { vacate } from '../queue/machine/consumers.js';
import { markDelivered, occupy, takeTurn, timeoutOf } from '../queue/machine/dispatch.js';
import { createItem } from '../queue/machine/items.js';
import { isKeyed } from '../queue/machine/keys.js';
import type { Consumer, Queue, Subscription } from '../queue/machine/state.js';
import type { Params } from '../queue/params.js';
import type { Entry, State, Unsafe } from '../queue/types.js';

/** Whether the queue does nothing with a message that finds a free consumer, but deliver it. */
export const mayBeDirect = ({ subscriptions }: Queue, params: Params): boolean =>
  subscriptions.length === 1 &&
  !isKeyed(params) &&
  params.deduplicate === 0 &&
  params.dispatch !== 'random' &&
  params.onTimeout !== 'stall' &&
  params.publishWindow === Infinity &&
  params.queueLimitCounts === 'ready' &&
  params.queueLimit > 0;

/** It also stands in the journal for its publish, and later for its acknowledgement. The object is used again. */
export class DirectMessage implements Unsafe {
  /** The tag of its delivery. */
  id = 0;
  index = 0;
  /** The time of its last entry. */
  at: Instant = -0;
  /** Set until the publish has been confirmed. */
  request: Request | undefined = undefined;
  /** The open messages are a list, in the order of their tags. An unused one leads to the `next` unused one. */
  previous: DirectMessage | undefined = undefined;
  next: DirectMessage | undefined = undefined;
  isPromoted = false;

  constructor(
    private readonly epoch: number,
    public message: StoredMessage,
    public consumer: Consumer,
  ) {}

  get delivery(): Deliver {
    const { id: tag, message } = this;
    const { node: consumer, channel } = this.consumer;
    return {
      kind: 'deliver',
      consumer,
      subscription: 0,
      position: tag - 1,
      tag,
      channel,
      message,
      redelivered: false,
      isFirst: true,
    };
  }

  get entry(): Entry {
    const { message, at, epoch, request } = this;
    return {
      command: request
        ? { kind: 'publish', message }
        : { kind: 'settle', receipt: this.delivery, verdict: 'ack' },
      at,
      epoch,
      request: request?.shared,
    };
  }

  get effects(): readonly Effect[] {
    const { message } = this;
    return this.request
      ? [{ kind: 'published', message }, this.delivery]
      : [{ kind: 'acked', message, subscription: 0 }];
  }
}

export class DirectMessages {
  private readonly byTag = new Waiting<DirectMessage>();
  private first: DirectMessage | undefined = undefined;
  private last: DirectMessage | undefined = undefined;
  private free: DirectMessage | undefined = undefined;
  private readonly queue: Queue;
  private readonly subscription: Subscription;
  private readonly maxUnacked: number;
  /** The time after which a first delivery needs a timer of the queue. */
  private readonly timeout: number;

  constructor(private readonly state: State) {
    const { params } = state.queue.setup;
    this.queue = state.queue;
    this.subscription = state.queue.subscriptions[0]!;
    this.maxUnacked = params.maxUnacked;
    this.timeout = params.onTimeout === 'redeliver' ? timeoutOf(params, 1) : Infinity;
  }

  /** Whether a command at this time finds no timer due. Direct messages never time out before the next `tick`. */
  isCalm(now: Instant): boolean {
    return now < this.state.tickAt && now >= this.queue.now;
  }

  /** Does what `propose` does with a publish, if a consumer takes the message at once. */
  publish(message: StoredMessage, request: Request): DirectMessage | undefined {
    const { state, queue, subscription } = this;
    const now = message.publishedAt;
    if (subscription.ready.length > 0 || subscription.due.length > 0 || message.delay > 0) return undefined;
    if (subscription.unacked >= this.maxUnacked || !this.isCalm(now) || now + this.timeout < state.tickAt)
      return undefined;
    const consumer = takeTurn(queue, subscription);
    if (consumer === undefined) return undefined;
    const direct = this.free ?? new DirectMessage(state.epoch, message, consumer);
    this.free = direct.next;
    direct.message = message;
    direct.consumer = consumer;
    direct.request = request;
    // The queue would take two numbers: the position of the item, and then the tag of the delivery.
    direct.id = queue.counter += 2;
    this.append(direct, now);
    this.add(direct);
    subscription.accepted++;
    subscription.unacked++;
    occupy(queue, subscription, consumer);
    return direct;
  }

  /** Does what `onReply` does with a success, if that is for a direct message whose publish has been confirmed. */
  tryAcknowledge(tag: number, now: Instant): boolean {
    const { queue, subscription } = this;
    const direct = this.byTag.find(tag);
    if (direct === undefined || direct.request !== undefined || !this.isCalm(now)) return false;
    this.append(direct, now);
    this.remove(direct);
    subscription.acknowledged++;
    subscription.unacked--;
    vacate(queue, subscription, direct.consumer);
    return true;
  }

  has(tag: number): boolean {
    return this.byTag.find(tag) !== undefined;
  }

  /** Its acknowledgement has been stored. */
  recycle(direct: DirectMessage): void {
    direct.next = this.free;
    this.free = direct;
  }

  promote(): void {
    const { state, queue, subscription } = this;
    for (let direct = this.first; direct !== undefined; direct = this.first) {
      const { id: tag, message, consumer } = direct;
      markDelivered(queue, createItem(queue, subscription, message, tag - 1), tag, direct.at);
      consumer.outstanding.set(tag, tag - 1);
      direct.isPromoted = true;
      this.remove(direct);
      if (direct.request === undefined || queue.setup.params.deliverEarly)
        state.outstanding.set(tag, direct.delivery);
    }
  }

  private append(direct: DirectMessage, now: Instant): void {
    const { journal } = this.state;
    this.queue.now = direct.at = now;
    journal.writes++;
    direct.index = ++journal.index;
    journal.unsafe.push(direct);
  }

  private add(direct: DirectMessage): void {
    const { last } = this;
    direct.previous = last;
    direct.next = undefined;
    if (last === undefined) this.first = direct;
    else last.next = direct;
    this.last = direct;
    this.byTag.add(direct);
  }

  private remove(direct: DirectMessage): void {
    const { previous, next } = direct;
    if (previous === undefined) this.first = next;
    else previous.next = next;
    if (next === undefined) this.last = previous;
    else next.previous = previous;
    this.byTag.remove(direct);
  }
}
