/**
 * Carries the requests that a model sends over a connection, such as the deliveries of a broker, and their replies.
 *
 * It equals `ctx.send`, `Pipes.send` and `Callers.respond`, and leaves a message to them if a fault or a trace may concern it.
 */

import type { FlowRecorder } from '../../analysis/record/flow.js';
import type { Message, Reply, Request as RequestMessage } from '../../model/index.js';
import type { Node } from '../world/node.js';
import type { Pipe } from '../world/pipes.js';
import { Action } from './loop.js';
import type { Request } from './request.js';
import type { Tier } from './tier.js';

/** One direction of the connection. Messages arrive in the order in which they were sent. */
interface Direction {
  readonly pipe: Pipe;
  readonly last: { at: number };
}

/** A message on its way. The object is used again. */
class Trip {
  readonly arrival = new Action(this.arrive.bind(this), true);
  message: Message | undefined = undefined;
  nextFree: Trip | undefined = undefined;

  constructor(private readonly courier: Courier) {}

  private arrive(): void {
    this.courier.arrived(this);
  }
}

export class Courier {
  private readonly there: Direction;
  private readonly back: Direction;
  private flow: FlowRecorder | undefined = undefined;
  private free: Trip | undefined = undefined;

  /** @param replied handles a reply at the sender, which no fault may affect */
  constructor(
    private readonly tier: Tier,
    private readonly sender: Node,
    private readonly receiver: Node,
    private readonly replied: (reply: Reply) => void,
  ) {
    const { pipes, network } = tier.world;
    const directionOf = (from: Node, to: Node) => ({
      pipe: pipes!.pipe(from.id, to.id),
      last: network.lastArrivalOf(from.id, to.id),
    });
    this.there = directionOf(sender, receiver);
    this.back = directionOf(receiver, sender);
  }

  /** No two requests may have the same id. */
  send(request: RequestMessage): void {
    this.carry(this.there, request);
    this.flow ??= this.tier.world.work.edgeOf(this.sender, this.receiver);
    this.flow.sentOneWay();
  }

  /** The receiver has responded to a request that has come from here. */
  responded(origin: RequestMessage, request: Request): void {
    const reply = request.reply();
    this.tier.world.work.responded(this.receiver, origin, reply.status, reply.error);
    this.carry(this.back, reply);
  }

  private carry({ pipe, last }: Direction, message: Message): void {
    const { tier } = this;
    const { world, loop, network } = tier;
    const { from, to } = pipe;
    if (pipe.blocked !== undefined || tier.mayDisturb(from, to)) {
      world.send(from, to, message);
      return;
    }
    world.observers?.sent(from, to, message);
    network.sent++;
    last.at = Math.max(loop.now + network.latency(from, to), last.at + 1);
    const trip = this.free ?? new Trip(this);
    this.free = trip.nextFree;
    trip.message = message;
    loop.afterLatency(last.at - loop.now, trip.arrival);
  }

  arrived(trip: Trip): void {
    const { tier, receiver } = this;
    const message = trip.message as RequestMessage | Reply;
    trip.nextFree = this.free;
    this.free = trip;
    tier.network.delivered++;
    if (message.kind === 'reply') this.replied(message);
    else if (receiver.plain === false || receiver.listener !== undefined || !tier.adopts(receiver.id))
      tier.world.deliver(receiver, this.sender.id, message);
    else {
      tier.world.work.arrived(receiver, message, Number(receiver.group !== this.sender.group));
      tier.world.work.received(receiver, message);
      tier.adopt(message, receiver.id, this);
    }
  }
}
