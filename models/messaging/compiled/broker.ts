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
  type Op,
  type Outcome,
  promote,
  putAt,
  Request,
  type Server,
} from '../../../src/sim/compiled/index.js';
import type { Synced } from '../../kit/group-commit.js';
import { COMMANDS } from '../queue/admin.js';
import { onReply } from '../queue/channels.js';
import { journalSynced, syncJournal } from '../queue/journal.js';
import { afterChanges, proceed, start } from '../queue/node.js';
import { propose } from '../queue/propose.js';
import { messageOf, onRequest } from '../queue/requests.js';
import type { Ctx, MessageOfKind, Publish, State } from '../queue/types.js';
import { queue } from '../queue.js';
import { DirectMessage, DirectMessages, mayBeDirect } from './direct.js';
import { hasUsualEffects, UsualEffects } from './effects.js';

type Handler = (state: State, message: unknown, ctx: Ctx) => void;

/** The frequent messages and timers whose handlers do not read the items of the queue. */
const WITHOUT_ITEMS = ['resend', 'watch-consumers', 'pong'];

const admitsAtOnce = ({ storing }: State, { params }: Ctx): boolean =>
  storing.length < params.publishWindow && params.overflow !== 'block';

export class Broker implements Behaviour {
  private readonly ctx: Ctx;
  private state = undefined as unknown as State;
  private usual: UsualEffects | undefined = undefined;
  private direct: DirectMessages | undefined = undefined;
  /** By node id, whether the broker has a connection to it. */
  private readonly connected = byIndex<boolean>();
  /** The operation of the last request, if that was a publish. */
  private publishOp: Op | undefined = undefined;

  constructor(private readonly server: Server) {
    this.ctx = new BrokerContext(server, this) as unknown as Ctx;
  }

  start(): State {
    const state = start(this.server.node.ctx);
    state.journal.isKept = false;
    this.state = state;
    for (const id of [...state.consumers.keys(), ...this.ctx.params.deadLetters])
      putAt(this.connected, id, true);
    if (hasUsualEffects(state, this.ctx)) this.usual = new UsualEffects(this.server, state, this.ctx);
    if (this.usual !== undefined && mayBeDirect(state.queue, this.ctx.params)) {
      this.direct = new DirectMessages(state);
      this.server.tier.loop.onReturn.push(this.promote.bind(this));
    }
    return state;
  }

  /** A consumer that publishes does so over its connection. */
  departs(request: Request): boolean {
    const { server } = this;
    const { from, extras } = request;
    const { observers } = server.tier.world;
    if (itemAt(this.connected, from) === true) return false;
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
    const { state, ctx } = this;
    if (request.op !== this.publishOp && !COMMANDS.includes(request.f)) this.publishOp = request.op;
    if (request.op === this.publishOp && state.waiting.length === 0 && admitsAtOnce(state, ctx))
      this.publish(request);
    else {
      this.promote();
      onRequest(state, request.shared, ctx);
    }
    this.catchUp();
  }

  private publish(request: Request): void {
    const message = messageOf(request.shared, this.ctx);
    const direct = this.direct?.publish(message, request);
    if (direct === undefined) {
      this.promote();
      propose(this.state, { kind: 'publish', message }, this.ctx, request.shared);
    } else if (this.ctx.params.deliverEarly === true)
      this.usual!.send(direct.consumer.node, message, direct.id);
  }

  replied(reply: MessageOfKind<'reply'>): void {
    const { state, direct, ctx } = this;
    const now = ctx.wallClock();
    const message = direct?.find(reply.id - state.epoch);
    const isAck = reply.status === 'ok' && direct?.isCalm(now) === true;
    if (isAck && message !== undefined && message.request === undefined) direct!.acknowledge(message, now);
    else {
      if (!isAck || message !== undefined) this.promote();
      onReply(state, reply, ctx);
    }
    this.catchUp();
  }

  /** Passes a message or a timer to the model's handler. */
  handle(message: MessageOfKind<string>): void {
    const { kind } = message;
    if (!WITHOUT_ITEMS.includes(kind) || !this.direct?.isCalm(this.ctx.wallClock())) this.promote();
    (queue.on as Record<string, Handler>)[kind]!(
      this.state,
      message,
      kind === 'request' ? this.ctx : this.server.node.ctx,
    );
  }

  /** Brings the model's state up to date. */
  promote(): void {
    this.direct?.promote();
  }

  synced(writes: number): void {
    journalSynced(this.state, writes, this.ctx);
    if (!this.flush()) this.proceedInModel();
  }

  /** Does the work that is due after each event. */
  catchUp(): void {
    if (this.flush()) afterChanges(this.state, this.ctx);
    else this.proceedInModel();
  }

  private proceedInModel(): void {
    this.promote();
    proceed(this.state, this.ctx);
  }

  /** Does what `flushJournal` does, for as long as the effects are the usual ones. Returns whether nothing else is due. */
  private flush(): boolean {
    const { state, usual, ctx } = this;
    const { journal } = state;
    const { unsafe } = journal;
    if (usual === undefined) return false;
    const safe = ctx.params.confirm === 'memory' ? journal.index : journal.durable;
    for (let first = unsafe.first; first !== undefined && first.index <= safe; first = unsafe.first) {
      if (first instanceof DirectMessage && first.isPromoted === false) this.perform(first, usual);
      else if (!usual.tryPerform(first)) return false;
      unsafe.shift();
    }
    if (journal.writes !== journal.durableWrites) syncJournal(state, ctx);
    return state.changed.size === 0 && state.waiting.length === 0;
  }

  private perform(direct: DirectMessage, usual: UsualEffects): void {
    const { request, message } = direct;
    if (request === undefined) {
      usual.acknowledged(message, direct.at);
      this.direct!.recycle(direct);
    } else {
      direct.request = undefined;
      usual.published(request.shared);
      usual.delivered(direct.consumer.node, message, direct.id);
    }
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

  private answer(request: Request, outcome: Outcome, value: Json): void {
    const { server } = this;
    request.outcome = outcome;
    request.result = value;
    // Such a request has not come over a connection, or it would have been a message.
    if (request.extras === undefined && request.caller !== undefined && server.tier.tryTransmit(request))
      server.tier.world.observers?.sent(server.id, request.from, request.reply());
    else {
      // With extras, the reply is passed to `departs`.
      request.withExtras();
      server.respond(request, outcome, value);
    }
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
    if (this.syncing > 0) {
      this.server.node.ctx.disk.sync(done, isGroupCommit);
      return;
    }
    this.syncing = (done as Synced).writes;
    this.server.startSync(this.syncEnd);
  }

  private endSync(): void {
    const { syncing } = this;
    this.syncing = 0;
    this.broker.synced(syncing);
  }
}
