/**
 * A broker on one node that no fault affects. It keeps the model's state and functions, and gives them a context whose
 * confirmations, deliveries and syncs take the short paths of the tier.
 */

import type { Json, Message, NodeId, Request as RequestMessage } from '../../../src/model/index.js';
import {
  Action,
  type Behaviour,
  byIndex,
  Courier,
  failure,
  itemAt,
  NodeContext,
  OK,
  type Outcome,
  promote,
  putAt,
  Request,
  type Server,
} from '../../../src/sim/compiled/index.js';
import type { Synced } from '../../kit/group-commit.js';
import { onReply } from '../queue/channels.js';
import { journalSynced } from '../queue/journal.js';
import { forgetEffects } from '../queue/ledger.js';
import { proceed } from '../queue/node.js';
import { onRequest } from '../queue/requests.js';
import type { Ctx, MessageOfKind, Publish, State } from '../queue/types.js';

export class Broker implements Behaviour {
  private readonly ctx: Ctx;

  constructor(private readonly server: Server) {
    this.ctx = new BrokerContext(server, this) as unknown as Ctx;
  }

  private get state(): State {
    return this.server.node.state as State;
  }

  /** A consumer that publishes does so over its connection. */
  departs(request: Request): boolean {
    const { server, state } = this;
    const { from, extras } = request;
    const { observers } = server.tier.world;
    if (state.consumers.has(from) || this.ctx.params.deadLetters.includes(from)) return false;
    if (request.outcome !== undefined) observers?.sent(server.id, from, request.reply());
    else {
      // An observer asks the call engine for the identity that such a request has lost.
      if (extras?.call !== undefined) promote(request);
      observers?.sent(from, server.id, extras?.message ?? request.shared);
    }
    return true;
  }

  receive(request: Request): void {
    const { server } = this;
    if (server.isWatched === false) server.tier.world.observers?.received(server.node, request.shared);
    this.requested(request.shared as Publish);
    this.catchUp();
  }

  requested(request: Publish): void {
    onRequest(this.state, request, this.ctx);
  }

  replied(reply: MessageOfKind<'reply'>): void {
    onReply(this.state, reply, this.ctx);
    this.catchUp();
  }

  synced(writes: number): void {
    journalSynced(this.state, writes, this.ctx);
    this.catchUp();
  }

  /** Does the work that is due after each event. */
  catchUp(): void {
    proceed(this.state, this.ctx);
    forgetEffects(this.state);
  }

  needsIdentity(): boolean {
    return true;
  }
}

class BrokerContext extends NodeContext {
  private readonly couriers = byIndex<Courier>();
  /** The last write of the sync that `syncEnd` stands for, or 0. */
  private syncing = 0;
  private readonly syncEnd = new Action(this.endSync.bind(this));

  constructor(
    private readonly server: Server,
    private readonly broker: Broker,
  ) {
    const { world } = server.tier;
    const { members, params, timers } = server.node.ctx;
    super(world, server.id, members, server.id);
    this.attach();
    Object.assign(this, { params, timers });
    this.disk.sync = this.startSync.bind(this);
  }

  override ok(request: RequestMessage, value: Json): void {
    if (request instanceof Request) this.answer(request, OK, value);
    else super.ok(request, value);
  }

  override fail(request: RequestMessage, error: string): void {
    if (request instanceof Request) this.answer(request, failure(error), null);
    else super.fail(request, error);
  }

  /** With extras, the reply is passed to `departs`. */
  private answer(request: Request, outcome: Outcome, value: Json): void {
    request.withExtras();
    this.server.respond(request, outcome, value);
  }

  /** A dead letter is sent again with the same id. */
  override send(to: NodeId, message: Message): void {
    const { tier, node } = this.server;
    const isDelivery = message.kind === 'request' && (message as Publish).diedIn === undefined;
    if (!isDelivery || tier.world.spans !== undefined || tier.world.trace !== undefined || to === node.id) {
      super.send(to, message);
      return;
    }
    const { couriers, broker } = this;
    const courier =
      itemAt(couriers, to) ??
      putAt(
        couriers,
        to,
        new Courier(tier, node, tier.world.nodes[to]!, broker.replied.bind(broker) as never),
      );
    courier.send(message as RequestMessage);
  }

  /** A sync that replaces a slow one takes the usual path. */
  private startSync(done: Message, isGroupCommit: boolean): void {
    const { node, tier } = this.server;
    if (this.syncing > 0) {
      node.ctx.disk.sync(done, isGroupCommit);
      return;
    }
    const time = node.disk.startSync(tier.loop.now) - tier.loop.now;
    if (time > 0) tier.world.recorder.duration(node.group.name, 'disk sync', time);
    this.syncing = (done as Synced).writes;
    tier.loop.after(time, this.syncEnd);
  }

  private endSync(): void {
    const { syncing } = this;
    this.syncing = 0;
    this.broker.synced(syncing);
  }
}
