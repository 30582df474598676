/**
 * Replicates operations: sends each once to every downstream member, resends what is not acknowledged, and compares
 * with neighbours periodically (anti-entropy: Demers et al., PODC 1987, §1.3).
 *
 * The version vector that a member last sent shows which operations it lacks, so there are no queues of messages. Only
 * durable operations are sent or acknowledged.
 */
import { MILLISECOND, type NodeId } from '../../../src/model/index.js';
import { reportReplication, type StreamPosition } from '../../kit/replication-meter.js';
import { linksOf } from './topology.js';
import type { Arrived, Ctx, Op, Peer, State } from './types.js';
import { covers, join, seenOf, type VersionVector } from './version-vector.js';

/** The interval at which a member sends operations again that have not been acknowledged. */
export const RESEND_INTERVAL = 200 * MILLISECOND;

/** Sends newly durable operations to downstream members. */
export function sendNew(state: State, ctx: Ctx): void {
  const { downstream, relays } = linksOf(ctx.params.topology, state.self, ctx.members.length);
  for (const index of downstream) {
    const peer = state.peers.get(index)!;
    const from = join(peer.sent, peer.acked);
    peer.sent = join(from, state.durableSeen);
    const origins = relays ? all(state) : [state.self];
    sendBatches(missing(state, origins, index, from), index, ctx);
    if (relays) notePassedOn(state, index, from, ctx);
  }
}

/** Resends operations that are still unacknowledged after a while, one batch at a time. */
export function sendAgain(state: State, ctx: Ctx): void {
  const { downstream, relays } = linksOf(ctx.params.topology, state.self, ctx.members.length);
  for (const index of downstream) {
    const peer = state.peers.get(index)!;
    const origins = (relays ? all(state) : [state.self]).filter(
      (origin) => origin !== index && seenOf(peer.acked, origin) < seenOf(peer.sentBefore, origin),
    );
    peer.sentBefore = peer.sent;
    const ops = missing(state, origins, index, peer.acked).slice(0, ctx.params.maxBatch);
    if (ops.length === 0) continue;
    ctx.sometimes('an operation is sent again');
    ctx.count('operations-resent', ops.length);
    ctx.send(ctx.members[index]!, { kind: 'ops', ops, again: true });
  }
  reportReplication(
    state.streams,
    downstream.map((index) => positionOf(state, index, relays)),
    ctx,
  );
  ctx.setTimer({ kind: 'resend' }, RESEND_INTERVAL);
}

/**
 * Returns how many operations this member has for a downstream member, and how many of them the downstream member has
 * acknowledged.
 */
function positionOf(state: State, id: number, relays: boolean): StreamPosition {
  const { acked } = state.peers.get(id)!;
  let end = 0;
  let confirmed = 0;
  for (const origin of relays ? all(state) : [state.self]) {
    if (origin === id) continue;
    end += seenOf(state.durableSeen, origin);
    confirmed += Math.min(seenOf(acked, origin), seenOf(state.durableSeen, origin));
  }
  return { id, end, confirmed };
}

/** Notes that the sender of operations needs an acknowledgement. */
export function oweAcknowledgement(state: State, { from, again }: Arrived<'ops'>, ctx: Ctx): void {
  const peer = peerOf(state, from, ctx);
  if (peer !== undefined && peer.owed !== 'more') peer.owed = again ? 'more' : 'ack';
}

/** Sends the acknowledgements that are due, with everything that is durable now. */
export function acknowledge(state: State, ctx: Ctx): void {
  if (state.durableWrites < state.log.length) return;
  for (const [index, peer] of state.peers) {
    if (peer.owed === 'nothing') continue;
    const again = peer.owed === 'more';
    peer.owed = 'nothing';
    ctx.send(ctx.members[index]!, { kind: 'ack', seen: state.durableSeen, again });
  }
}

/**
 * Handles an acknowledgement. More operations are sent only if the peer requests them and has made progress, so that the
 * exchange always ends.
 */
export function onAck(state: State, { from, seen, again }: Arrived<'ack'>, ctx: Ctx): void {
  const peer = peerOf(state, from, ctx);
  if (peer === undefined) return;
  const isFurther = !covers(peer.acked, seen);
  peer.acked = join(peer.acked, seen);
  if (again && isFurther) sendMissing(state, from, peer, ctx);
}

/** Sends this member's version vector to one of its neighbours. */
export function compareWithOne(state: State, ctx: Ctx): void {
  const { neighbours } = linksOf(ctx.params.topology, state.self, ctx.members.length);
  const index = neighbours[Math.floor(ctx.random() * neighbours.length)];
  if (index === undefined) return;
  ctx.send(ctx.members[index]!, { kind: 'compare', seen: state.durableSeen, isReply: false });
  armAntiEntropy(ctx);
}

export function armAntiEntropy(ctx: Ctx): void {
  const { antiEntropy } = ctx.params;
  if (antiEntropy !== Number.POSITIVE_INFINITY) ctx.setTimer({ kind: 'antiEntropy' }, antiEntropy);
}

export function onCompare(state: State, { from, seen, isReply }: Arrived<'compare'>, ctx: Ctx): void {
  const peer = peerOf(state, from, ctx);
  if (peer === undefined) return;
  peer.acked = join(peer.acked, seen);
  sendMissing(state, from, peer, ctx);
  if (isReply || covers(state.seen, seen)) return;
  ctx.sometimes('anti-entropy finds missing operations');
  ctx.send(from, { kind: 'compare', seen: state.durableSeen, isReply: true });
}

/** Sends one batch of operations that the peer lacks; its acknowledgement requests the next batch. */
function sendMissing(state: State, to: NodeId, peer: Peer, ctx: Ctx): void {
  const ops = missing(state, all(state), undefined, peer.acked).slice(0, ctx.params.maxBatch);
  if (ops.length === 0) return;
  ctx.sometimes('anti-entropy finds missing operations');
  ctx.count('operations-filled-in', ops.length);
  ctx.send(to, { kind: 'ops', ops, again: true });
}

/**
 * Returns the durable operations that the version vector `from` does not include, in causal order. Only operations of
 * the members in `origins` are considered, and the member `but` is excluded.
 */
function missing(
  state: State,
  origins: readonly number[],
  but: number | undefined,
  from: VersionVector,
): readonly Op[] {
  const found = origins
    .filter((origin) => origin !== but)
    .map((origin) => state.byOrigin[origin]!.slice(seenOf(from, origin), seenOf(state.durableSeen, origin)))
    .filter((ops) => ops.length > 0);
  return found.length > 1 ? inCausalOrder(found) : found.flat();
}

/** Merges lists so that each operation comes after those that it depends on. */
function inCausalOrder(lists: readonly (readonly Op[])[]): readonly Op[] {
  // Sort by the sum of each version vector, which is larger for an operation than for any of its dependencies.
  const weight = ({ deps }: Op) => deps.reduce((sum, number) => sum + number, 0);
  return lists.flat().sort((a, b) => weight(a) - weight(b) || a.stamp.origin - b.stamp.origin);
}

function sendBatches(ops: readonly Op[], index: number, ctx: Ctx): void {
  const { maxBatch } = ctx.params;
  for (let at = 0; at < ops.length; at += maxBatch)
    ctx.send(ctx.members[index]!, { kind: 'ops', ops: ops.slice(at, at + maxBatch), again: false });
}

function notePassedOn(state: State, index: number, from: VersionVector, ctx: Ctx): void {
  const isPassedOn = all(state).some(
    (origin) =>
      origin !== state.self && origin !== index && seenOf(from, origin) < seenOf(state.durableSeen, origin),
  );
  if (isPassedOn) ctx.sometimes('an operation is forwarded');
}

const all = ({ byOrigin }: State): readonly number[] => byOrigin.map((_, origin) => origin);

const peerOf = (state: State, node: NodeId, ctx: Ctx): Peer | undefined =>
  state.peers.get(ctx.members.indexOf(node));
