/**
 * A broker on one node that no fault affects. It keeps the model's state, and calls the model's functions for all but the usual
 * cases, which are in `direct.ts` and `effects.ts`.
 */

import type { Reply, Request as RequestMessage } from '../../../src/model/index.js';
import {
  type Behaviour,
  byIndex,
  type Dispatcher,
  itemAt,
  type Node,
  type Op,
  putAt,
  type Request,
  type Server,
} from '../../../src/sim/compiled/index.js';
import { COMMANDS } from '../queue/admin.js';
import { onReply } from '../queue/channels.js';
import { journalSynced, syncJournal } from '../queue/journal.js';
import { afterChanges, proceed, start } from '../queue/node.js';
import { propose } from '../queue/propose.js';
import { messageOf, onRequest } from '../queue/requests.js';
import type { Ctx, MessageOfKind, QueueMessage, State } from '../queue/types.js';
import { queue } from '../queue.js';
import { BrokerContext } from './context.js';
import { DirectMessage, DirectMessages, mayBeDirect } from './direct.js';
import { hasUsualEffects, UsualEffects } from './effects.js';
import { Watchers } from './watchers.js';

type Handler = (state: State, message: QueueMessage, ctx: Ctx) => void;

/** The frequent messages and timers whose handlers do not read the items of the queue. */
const WITHOUT_ITEMS = ['resend', 'watch-consumers', 'pong'];

export class Broker implements Behaviour, Dispatcher {
  private readonly ctx: Ctx;
  readonly watchers: Watchers;
  private state = undefined as unknown as State;
  private usual: UsualEffects | undefined = undefined;
  private direct: DirectMessages | undefined = undefined;
  /** By node id, whether the broker has a connection to it. */
  private readonly connected = byIndex<boolean>();

  constructor(private readonly server: Server) {
    this.ctx = new BrokerContext(server, this) as unknown as Ctx;
    this.watchers = new Watchers(server);
  }

  start(): State {
    const { server, ctx } = this;
    const state = start(server.node.ctx);
    state.journal.isKept = false;
    this.state = state;
    for (const id of [...state.consumers.keys(), ...ctx.params.deadLetters]) putAt(this.connected, id, true);
    if (!hasUsualEffects(state, ctx)) return state;
    this.usual = new UsualEffects(server, state, ctx);
    if (!mayBeDirect(state.queue, ctx.params)) return state;
    this.direct = new DirectMessages(state);
    server.tier.loop.onReturn.push(this.promoteMessages.bind(this));
    return state;
  }

  /** It is asked once for each operation, so it also refuses the broker's commands. All other requests are publishes. */
  needsIdentity({ name }: Op): boolean {
    if (COMMANDS.includes(name)) this.server.tier.giveUp(`the operation ${name}`);
    return true;
  }

  // ---- what leaves a node

  /** A consumer that publishes does so over its connection. */
  departs(request: Request): boolean {
    if (itemAt(this.connected, request.from) === true) return false;
    if (request.outcome === undefined) this.watchers.publishLeaves(request);
    else this.watchers.replyLeaves(request);
    return true;
  }

  requestLeaves(consumer: Node, request: RequestMessage): void {
    this.watchers.deliveryLeaves(consumer, request);
  }

  replyLeaves(request: Request): void {
    this.watchers.replyLeaves(request);
  }

  // ---- events

  receive(request: Request): void {
    const { server, state, ctx } = this;
    const { publishWindow, overflow } = ctx.params;
    if (server.isWatched === false) server.tier.world.observers?.received(server.node, request.shared);
    const isAdmitted =
      state.waiting.length === 0 && state.storing.length < publishWindow && overflow !== 'block';
    if (isAdmitted) this.publish(request);
    else {
      this.promoteMessages();
      onRequest(state, request.shared, ctx);
    }
    this.catchUp();
  }

  /** Does what `proceed` does with a publish that it admits at once. */
  private publish(request: Request): void {
    const { ctx } = this;
    // If a sync has timed out, the one that replaces it does not cover this publish.
    syncJournal(this.state, ctx);
    const message = messageOf(request.shared, ctx);
    const direct = this.direct?.publish(message, request);
    if (direct === undefined) {
      this.promoteMessages();
      propose(this.state, { kind: 'publish', message }, ctx, request.shared);
    } else if (ctx.params.deliverEarly === true) this.usual!.send(direct.consumer.node, message, direct.id);
  }

  succeeded(request: Request): void {
    const { direct, state, ctx } = this;
    const tag = request.id - state.epoch;
    const now = ctx.wallClock();
    if (direct?.tryAcknowledge(tag, now) !== true) {
      // The acknowledgement of another message does not concern the direct ones, because nothing waits while they exist.
      if (direct?.has(tag) || !direct?.isCalm(now)) this.promoteMessages();
      onReply(state, request.reply() as MessageOfKind<'reply'>, ctx);
    }
    this.catchUp();
  }

  replied(reply: Reply): void {
    this.promoteMessages();
    onReply(this.state, reply as MessageOfKind<'reply'>, this.ctx);
    this.catchUp();
  }

  /** A sync changes no length and no timer of the queue, so `afterChanges` has nothing to do. */
  synced(writes: number): void {
    journalSynced(this.state, writes, this.ctx);
    if (!this.flush()) this.proceedInModel();
  }

  /** Passes a message or a timer of the general engine to the model's handler. */
  handle(message: QueueMessage): void {
    const { kind } = message;
    const handler = (queue.on as unknown as Record<string, Handler>)[kind]!;
    if (!WITHOUT_ITEMS.includes(kind) || !this.direct?.isCalm(this.ctx.wallClock())) this.promoteMessages();
    handler(this.state, message, kind === 'request' ? this.ctx : this.server.node.ctx);
  }

  /** Brings the model's state up to date. */
  promoteMessages(): void {
    this.direct?.promote();
  }

  // ---- the journal

  /** Does the work that is due after each event. */
  catchUp(): void {
    if (this.flush()) afterChanges(this.state, this.ctx);
    else this.proceedInModel();
  }

  private proceedInModel(): void {
    this.promoteMessages();
    proceed(this.state, this.ctx);
  }

  /** Does what `flushJournal` does, for as long as the effects are the usual ones. Returns whether nothing else is due. */
  private flush(): boolean {
    const { state, usual, ctx } = this;
    const { journal } = state;
    const { unsafe } = journal;
    if (usual === undefined) return false;
    // A single node has no mirrors, and is never in a minority.
    const safe = ctx.params.confirm === 'memory' ? journal.index : journal.durable;
    for (let first = unsafe.first; first !== undefined && first.index <= safe; first = unsafe.first) {
      if (first instanceof DirectMessage && first.isPromoted === false) this.perform(first, usual);
      else if (!usual.tryPerform(first)) return false;
      unsafe.shift();
    }
    syncJournal(state, ctx);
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
}
