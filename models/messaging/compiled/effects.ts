/** Carries out the usual effects of a queue: a confirmation, a first delivery and an acknowledgement. It equals `queue/effects.ts`. */

import type { NodeId, Request } from '../../../src/model/index.js';
import { type Reporter, type Server, Tally } from '../../../src/sim/compiled/index.js';
import { WAITED } from '../queue/defaults.js';
import { requestOf } from '../queue/effects.js';
import type { Deliver, Effect, StoredMessage } from '../queue/machine/commands.js';
import { waitsForSlot } from '../queue/machine/dispatch.js';
import { longestOf } from '../queue/measures.js';
import type { Ctx, State, Unsafe } from '../queue/types.js';

/** Whether the effects of a queue go into no more than one series each, and its deliveries are acknowledged. */
export const hasUsualEffects = ({ meters }: State, { params }: Ctx): boolean =>
  meters?.queues.length === 1 &&
  meters.keyLimits.length === 0 &&
  params.ack === 'manual' &&
  params.renewEvery === Infinity &&
  params.measuredOperations.length === 0;

export class UsualEffects {
  private readonly publishes: Tally;
  private readonly deliveries: Tally;
  private readonly slots: Tally;
  private readonly acks: Tally;
  private readonly length: Reporter;
  private readonly redelivered: Reporter;
  private readonly wait: Reporter;
  private readonly done: Reporter;

  constructor(
    server: Server,
    private readonly state: State,
    private readonly ctx: Ctx,
  ) {
    const { loop } = server.tier;
    this.publishes = new Tally(loop, this.countPublishes.bind(this));
    this.deliveries = new Tally(loop, this.countDeliveries.bind(this));
    this.slots = new Tally(loop, this.countSlots.bind(this));
    this.acks = new Tally(loop, this.countAcks.bind(this));
    this.length = server.measure('length');
    this.redelivered = server.measure('redelivered');
    this.wait = server.measure('wait');
    this.done = server.measure('done');
  }

  /** Does what `perform` and `deliverAll` do. Returns false, and does nothing, if any effect is not a usual one. */
  tryPerform({ entry, effects }: Unsafe): boolean {
    const { state } = this;
    const { request, at } = entry;
    const first = effects[0];
    if (first === undefined || (first.kind !== 'published' && first.kind !== 'acked')) return false;
    for (let i = 1; i < effects.length; i++) if (!isFirstDelivery(effects[i]!)) return false;
    if (first.kind === 'acked') this.acknowledged(first.message, at);
    else {
      if (entry === state.storing.first) state.storing.shift();
      this.published(request!);
    }
    for (let i = 1; i < effects.length; i++) {
      const delivery = effects[i] as Deliver;
      if (this.delivered(delivery.consumer, delivery.message, delivery.tag))
        state.outstanding.set(delivery.tag, delivery);
    }
    return true;
  }

  published(request: Request): void {
    const { state, ctx } = this;
    this.publishes.add();
    this.length.report(longestOf(state.queue));
    if (waitsForSlot(state.queue)) ctx.count(WAITED);
    ctx.ok(request, null);
  }

  /** The entry of a delivery has been stored. Returns whether the delivery is sent now, and has not been sent early. */
  delivered(consumer: NodeId, message: StoredMessage, tag: number): boolean {
    this.slots.add();
    if (this.ctx.params.deliverEarly === true) return false;
    this.send(consumer, message, tag);
    return true;
  }

  acknowledged({ id, key, publishedAt }: StoredMessage, at: number): void {
    this.acks.add();
    this.done.reportElapsed(Math.max(0, at - publishedAt), key, id);
  }

  send(consumer: NodeId, message: StoredMessage, tag: number): void {
    const { state, ctx } = this;
    ctx.send(consumer, requestOf(message, state.epoch + tag, false, undefined, ctx.self));
    this.deliveries.add();
    this.wait.reportElapsed(Math.max(0, ctx.wallClock() - message.publishedAt), message.key);
  }

  private countPublishes(count: number): boolean {
    const { meters, queue } = this.state;
    meters!.queues[0]!.offered(count * queue.setup.subscriptions);
    this.ctx.count('published', count);
    return true;
  }

  private countDeliveries(count: number): boolean {
    this.ctx.count('delivered', count);
    return this.redelivered.report(0, count);
  }

  private countSlots(count: number): boolean {
    this.state.meters!.slots?.meter.offered(count);
    return true;
  }

  private countAcks(count: number): boolean {
    const { queues, slots } = this.state.meters!;
    queues[0]!.completed(count);
    slots?.meter.completed(count);
    this.ctx.count('acked', count);
    return true;
  }
}

const isFirstDelivery = (effect: Effect): boolean =>
  effect.kind === 'deliver' && effect.isFirst === true && effect.redelivered === false;
