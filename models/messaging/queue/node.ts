/** Starts a broker node, and performs the work that is due after each event. */

import { Fifo, type NodeId, type NodeView, objectList, SECOND } from '../../../src/model/index.js';
import { changesSize } from '../../kit/changing.js';
import { noWrites } from '../../kit/group-commit.js';
import { checkConsumers, updateChannels } from './channels.js';
import { resendDeadLetters } from './dead-letters.js';
import { flushJournal, recover } from './journal.js';
import { emptyQueue } from './machine/state.js';
import { dueAt } from './machine.js';
import { openMeters, reportLengths } from './meters.js';
import { checkPeers } from './peers.js';
import { propose, submit } from './propose.js';
import { flushLog, openLog } from './quorum.js';
import { admit, canAdmit } from './requests.js';
import { newEpoch } from './role.js';
import { setupOf } from './subscriptions.js';
import type { Ctx, State } from './types.js';

const RESEND_EVERY = SECOND;

export function start(ctx: Ctx): State {
  const { params, members, self } = ctx;
  const setup = setupOf(ctx);
  const links = (nodes: readonly NodeId[], incarnation: number) =>
    new Map(nodes.map((node) => [node, { incarnation, silent: 0, status: undefined }]));
  const state: State = {
    queue: emptyQueue(setup),
    meters: openMeters(setup, (spec) => ctx.meter(spec), changesSize(setup.seats.keys(), ctx)),
    epoch: 0,
    role: 'follower',
    term: 0,
    leader: undefined,
    log: undefined,
    journal: {
      isKept: true,
      log: 'even',
      index: 0,
      snapshotIndex: 0,
      durable: -1,
      ...noWrites(),
      syncingEpoch: 0,
      syncingIndex: 0,
      mirrors: new Map(),
      unsafe: new Fifo(),
    },
    // Assume at first that all peers are alive, so that a restarted mirror waits for a peer that may have newer
    // messages.
    peers: links(
      members.filter((node) => node !== self),
      0,
    ),
    consumers: links([...setup.seats.keys()], -1),
    inMinority: false,
    outstanding: new Map(),
    unsettled: new Map(),
    changed: new Set(),
    delivering: new Set(),
    waiting: new Fifo(),
    storing: new Fifo(),
    tickAt: Infinity,
    deadTarget: params.deadLetters[0],
    deadOverdue: 0,
    applied: objectList(),
    confirmed: objectList(),
    orphans: [],
    deaf: new Set(),
  };
  for (const node of new Set([...state.peers.keys(), ...setup.seats.keys(), ...params.deadLetters]))
    if (node !== self) ctx.connect(node);
  // Use Raft even for one node if there is a soft limit. That limit depends on the delay between proposing and applying
  // an entry, and the journal has no such delay.
  if (params.replication === 'raft' && (members.length > 1 || params.softLimit)) {
    state.log = openLog(state, ctx);
    // A new queue is led by the node where it was declared.
    if (self === members[0] && (state.log.term === 0 || members.length === 1)) state.log.replaceLeader(0);
    else if (state.log.term === 0) state.log.replaceLeader(params.electionTimeout());
  } else recover(state, ctx);
  newEpoch(state, ctx);
  checkPeers(state, ctx);
  checkConsumers(state, ctx);
  ctx.setTimer({ kind: 'resend' }, RESEND_EVERY);
  proceed(state, ctx);
  return state;
}

export function proceed(state: State, ctx: Ctx): void {
  for (;;) {
    if (state.log === undefined) flushJournal(state, ctx);
    else flushLog(state, state.log, ctx);
    if (state.role !== 'leader') break;
    if (state.changed.size > 0) updateChannels(state, ctx);
    else if (canAdmit(state, ctx)) admit(state, ctx);
    else break;
  }
  afterChanges(state, ctx);
}

/** Reports the lengths of the queue, and sets the timer for what is due next in it. */
export function afterChanges(state: State, ctx: Ctx): void {
  if (state.meters) reportLengths(state.meters, state.role === 'leader' ? state.queue : undefined);
  if (state.role !== 'leader') return;
  const due = dueAt(state.queue);
  if (due >= state.tickAt) return;
  state.tickAt = due;
  ctx.setTimer({ kind: 'tick' }, Math.max(1, due - ctx.wallClock()));
}

export function onTick(state: State, ctx: Ctx): void {
  const isDue = dueAt(state.queue) <= ctx.wallClock();
  state.tickAt = isDue ? -Infinity : Infinity;
  if (isDue) propose(state, { kind: 'tick' }, ctx);
}

/** Resends messages that may have been lost. */
export function onResend(state: State, ctx: Ctx): void {
  if (state.role === 'leader') resendDeadLetters(state, ctx);
  else for (const command of state.unsettled.values()) submit(state, command, ctx);
  ctx.setTimer({ kind: 'resend' }, RESEND_EVERY);
}

/**
 * Yields the ids of the messages that the leaders hold. If there is no leader, all nodes are used. A partitioned
 * mirrored queue can have several leaders.
 */
export function* held(nodes: readonly NodeView<State>[], subscription: number): Iterable<number> {
  const states = nodes.flatMap(({ state }) => state ?? []);
  const leaders = states.filter(({ role }) => role === 'leader');
  for (const { queue, log } of leaders.length > 0 ? leaders : states) {
    for (const { message } of queue.subscriptions[subscription]!.items.values()) yield message.id;
    for (const dead of queue.dead.values()) if (dead.subscription === subscription) yield dead.message.id;
    for (const { command } of log?.unapplied() ?? [])
      if (command.kind === 'publish') yield command.message.id;
  }
}
