/** Shows the requests and replies of a compiled broker to the observers. The observer of deliveries gets the usual ones without a message. */

import type { Json, Request as RequestMessage } from '../../../src/model/index.js';
import {
  type Node,
  OK,
  type Outcome,
  promote,
  type Request,
  type Server,
} from '../../../src/sim/compiled/index.js';
import { delivery } from '../contract.js';
import { type Deliveries, deliveries } from '../plugin/observer.js';

export class Watchers {
  private readonly world: Server['tier']['world'];
  /** Set if no other observer follows messages. */
  private readonly deliveries: Deliveries | undefined;

  constructor(private readonly server: Server) {
    this.world = server.tier.world;
    this.deliveries = this.world.observers?.alone(deliveries) as Deliveries | undefined;
  }

  publishLeaves(request: Request): void {
    const { server, world } = this;
    const { from, extras } = request;
    if (this.deliveries !== undefined && extras === undefined)
      this.deliveries.sentPlain(world.nodes[from]!, server.node, request.shared, false);
    else {
      // An observer asks the call engine for the identity that such a request has lost.
      if (extras?.call !== undefined) promote(request);
      world.observers?.sent(from, server.id, extras?.message ?? request.shared);
    }
  }

  deliveryLeaves(consumer: Node, request: RequestMessage): void {
    if (this.deliveries !== undefined && delivery.of(request)?.redelivered === false)
      this.deliveries.sentPlain(this.server.node, consumer, request, true);
    else this.world.observers?.sent(this.server.id, consumer.id, request);
  }

  /** The broker responds to a publish. */
  respond(request: Request, outcome: Outcome, value: Json): void {
    const { server } = this;
    request.outcome = outcome;
    request.result = value;
    if (request.extras === undefined && request.caller !== undefined && server.tier.tryTransmit(request))
      this.replyLeaves(request);
    else {
      // With extras, the reply is passed to `departs`.
      request.withExtras();
      server.respond(request, outcome, value);
    }
  }

  /** The broker or a consumer responds. */
  replyLeaves(request: Request): void {
    if (this.deliveries !== undefined && request.outcome === OK) this.deliveries.succeeded(request.id);
    else this.world.observers?.sent(request.server.id, request.from, request.reply());
  }
}
