/**
 * Carries the requests that a model sends over a connection, such as the deliveries of a broker, and their replies.
 *
 * It equals `ctx.send`, `Pipes.send` and `Callers.respond`, and leaves a message to them if a fault may concern it.
 */

import type { FlowRecorder } from '../../analysis/record/flow.js';
import type { NodeId, Reply, Request as RequestMessage } from '../../model/index.js';
import type { Node } from '../world/node.js';
import type { Pipe } from '../world/pipes.js';
import { Action } from './loop.js';
import type { Event } from './queues.js';
import { OK, type Request, type Sender } from './request.js';
import type { Tier } from './tier.js';

/** The sender's side of a courier. No fault may affect that node. */
export interface Dispatcher {
  /** A request or its reply leaves. These do what `observers.sent` does. */
  requestLeaves(receiver: Node, request: RequestMessage): void;
  replyLeaves(request: Request): void;
  /** A reply arrives. */
  succeeded(request: Request): void;
  replied(reply: Reply): void;
}

/** A request on its way. The object is used again. */
class Trip {
  readonly arrival = new Action(this.arrive.bind(this), true);
  message: RequestMessage | undefined = undefined;
  nextFree: Trip | undefined = undefined;

  constructor(private readonly courier: Courier) {}

  private arrive(): void {
    this.courier.arrived(this);
  }
}

export class Courier implements Sender {
  readonly from: NodeId;
  private readonly there: Pipe;
  private readonly back: Pipe;
  private flow: FlowRecorder | undefined = undefined;
  private free: Trip | undefined = undefined;

  constructor(
    private readonly tier: Tier,
    private readonly sender: Node,
    private readonly receiver: Node,
    private readonly dispatcher: Dispatcher,
  ) {
    const { pipes } = tier.world;
    this.from = sender.id;
    this.there = pipes!.pipe(sender.id, receiver.id);
    this.back = pipes!.pipe(receiver.id, sender.id);
  }

  /** No two requests may have the same id. */
  send(request: RequestMessage): void {
    const { tier, sender, receiver } = this;
    if (this.isDisturbed(this.there)) tier.world.send(sender.id, receiver.id, request);
    else {
      const trip = this.free ?? new Trip(this);
      this.free = trip.nextFree;
      trip.message = request;
      this.dispatcher.requestLeaves(receiver, request);
      this.carry(this.there, trip.arrival);
    }
    this.flow ??= tier.world.work.edgeOf(sender, receiver);
    this.flow.sentOneWay();
  }

  arrived(trip: Trip): void {
    const { tier, receiver } = this;
    const message = trip.message!;
    trip.nextFree = this.free;
    this.free = trip;
    tier.network.delivered++;
    if (receiver.plain === false || receiver.listener !== undefined || !tier.adopts(receiver.id))
      tier.world.deliver(receiver, this.sender.id, message);
    else {
      tier.world.work.arrived(receiver, message, Number(receiver.group !== this.sender.group));
      tier.world.work.received(receiver, message);
      tier.adopt(message, receiver.id, this);
    }
  }

  /** The receiver has responded to a request that has come from here. That request travels back as the reply. */
  responded(origin: RequestMessage, request: Request): void {
    const { tier, receiver } = this;
    const reply = request.outcome === OK ? undefined : request.reply();
    tier.world.work.responded(receiver, origin, reply?.status ?? 'ok', reply?.error);
    if (this.isDisturbed(this.back)) {
      tier.world.send(receiver.id, this.from, reply ?? request.reply());
      tier.recycle(request);
    } else {
      request.sender = this;
      this.dispatcher.replyLeaves(request);
      this.carry(this.back, request);
    }
  }

  returned(request: Request): void {
    this.tier.network.delivered++;
    if (request.outcome === OK) this.dispatcher.succeeded(request);
    else this.dispatcher.replied(request.reply());
    this.tier.recycle(request);
  }

  private isDisturbed(pipe: Pipe): boolean {
    return pipe.blocked !== undefined || this.tier.mayDisturb(pipe.from, pipe.to);
  }

  private carry({ from, to, last }: Pipe, event: Event): void {
    const { loop, network } = this.tier;
    network.sent++;
    last.at = Math.max(loop.now + network.latency(from, to), last.at + 1);
    loop.afterLatency(last.at - loop.now, event);
  }
}
