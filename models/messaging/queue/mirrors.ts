/**
 * A primary with mirrors, like a mirrored classic queue of RabbitMQ. There is no quorum: each node acts on the peers that
 * it can reach, so a partition can create two primaries. A node that follows a primary replaces its queue by a copy.
 */
import type { NodeId } from '../../../src/model/index.js';
import { append, takeSnapshot } from './journal.js';
import { isAlive } from './link.js';
import { restore, save } from './machine/snapshot.js';
import { propose } from './propose.js';
import { announce, lead, newEpoch, resign } from './role.js';
import type { Ctx, MessageOfKind, State, Status } from './types.js';

/** Chooses this node's primary after any change in the status of its peers. */
export function reviewPrimary(state: State, ctx: Ctx): void {
  const { leader, term, journal } = state;
  const live = [...state.peers]
    .filter(([, link]) => isAlive(link))
    .map(([node, { status }]) => ({ node, status }));
  // With pause-minority, only a majority can begin a new term. A primary of an earlier term may lack confirmed
  // messages, so it is not eligible.
  const termMin =
    ctx.params.partitionHandling === 'pause-minority'
      ? Math.max(term, ...live.map(({ status }) => status?.term ?? 0))
      : 0;
  const primaries = live.filter(({ node, status }) => status?.leader === node && status.term >= termMin);
  const outranks = (node: NodeId, other: Status) =>
    (other.mirrors - journal.mirrors.size ||
      other.term - term ||
      other.index - journal.index ||
      ctx.self - node) > 0;
  if (state.inMinority) follow(state, undefined, ctx);
  else if (leader === ctx.self && term >= termMin) {
    updateMirrors(state, ctx);
    const winner = primaries.find(({ node, status }) => outranks(node, status!));
    if (winner !== undefined && ctx.params.partitionHandling !== 'ignore') follow(state, winner.node, ctx);
  } else if (!primaries.some(({ node }) => node === leader)) {
    follow(state, primaries[0]?.node, ctx);
    if (
      live.every(
        ({ node, status }) =>
          status?.heard.includes(state.epoch) && status.leader === undefined && !outranks(node, status),
      )
    )
      promote(state, ctx);
  }
}

function follow(state: State, primary: NodeId | undefined, ctx: Ctx): void {
  if (primary === state.leader) return;
  const { journal } = state;
  resign(state, ctx);
  state.leader = primary;
  journal.mirrors.clear();
  journal.unsafe.clear();
  journal.durable = -1;
  // Stop tracking the earlier writes, because no confirmation depends on them any more.
  journal.durableWrites = journal.writes;
  journal.syncingWrites = 0;
  newEpoch(state, ctx);
  ctx.track('role', 'follower');
}

function promote(state: State, ctx: Ctx): void {
  state.leader = ctx.self;
  lead(state, state.term + 1, ctx);
  takeSnapshot(state, ctx);
  // Register live peers as mirrors now, so that publishes are not confirmed before those peers have a copy.
  for (const [node, link] of state.peers)
    if (isAlive(link)) state.journal.mirrors.set(node, { epoch: 0, durable: -1 });
  propose(state, { kind: 'leave', consumers: [...state.queue.consumers.keys()] }, ctx);
  if (ctx.params.deliverEarly || ctx.params.confirm !== 'mirrors') propose(state, { kind: 'recover' }, ctx);
  announce(state, ctx);
  ctx.track('role', 'leader');
}

function updateMirrors({ peers, journal, queue, term }: State, ctx: Ctx): void {
  const { mirrors, index } = journal;
  for (const [node, link] of peers) {
    const { status } = link;
    if (!isAlive(link) || (status?.leader ?? ctx.self) !== ctx.self) mirrors.delete(node);
    else if (status?.leader === ctx.self && mirrors.get(node)?.epoch !== status.epoch) {
      mirrors.set(node, { epoch: status.epoch, durable: -1 });
      ctx.send(node, { kind: 'copy', epoch: status.epoch, term, index, snapshot: save(queue) });
    }
  }
}

export const mirrorHandlers = {
  mirror(state: State, { epoch, entry }: MessageOfKind<'mirror'>, ctx: Ctx): void {
    if (epoch === state.epoch) append(state, entry, ctx);
  },
  mirrored({ journal }: State, { from, epoch, index }: MessageOfKind<'mirrored'>): void {
    const mirror = journal.mirrors.get(from);
    if (mirror?.epoch === epoch) mirror.durable = index;
  },
  copy(state: State, { epoch, term, index, snapshot }: MessageOfKind<'copy'>, ctx: Ctx): void {
    if (epoch !== state.epoch) return;
    state.queue = restore(state.queue.setup, snapshot);
    state.term = term;
    state.journal.index = index;
    takeSnapshot(state, ctx);
  },
};
