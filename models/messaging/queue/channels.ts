/** Connections to consumers: the assignment of consumers to broker nodes, heartbeats, renewals and responses. */
import type { NodeId } from '../../../src/model/index.js';
import { phaseOf } from '../../kit/changing.js';
import { onDeadLetterReply } from './dead-letters.js';
import { DISCONNECTED } from './defaults.js';
import { BEATS, isAlive } from './link.js';
import type { Channel, Command } from './machine/commands.js';
import { isSameChannel } from './machine/consumers.js';
import { propose, submit } from './propose.js';
import type { Ctx, MessageOfKind, State } from './types.js';

export function consumerStarted({ consumers, changed }: State, node: NodeId, incarnation: number): void {
  consumers.set(node, { incarnation, silent: 0, status: undefined });
  changed.add(node);
}

export function consumerCrashed(
  { consumers, changed, outstanding }: State,
  node: NodeId,
  crashes: number,
): void {
  consumers.get(node)!.incarnation = -1;
  changed.add(node);
  for (const [tag, { consumer, channel }] of outstanding)
    if (consumer === node && channel.incarnation < crashes) outstanding.delete(tag);
}

/** On the leader, updates the queue's set of consumers to match the current connections. */
export function updateChannels(state: State, ctx: Ctx): void {
  const { queue, changed } = state;
  const outdated = [...changed].filter(
    (node) => !isSameChannel(queue.consumers.get(node)?.channel, channelOf(state, node, ctx)),
  );
  const current = [...changed].filter((node) => queue.consumers.has(node) && !outdated.includes(node));
  changed.clear();
  for (const node of current) updateCredit(state, node, ctx);
  const consumers = outdated.filter((node) => queue.consumers.has(node));
  if (consumers.length > 0) propose(state, { kind: 'leave', consumers }, ctx);
  // A consumer that leaves here rejoins in a later call, after the `leave` command has been applied.
  for (const consumer of outdated) {
    const channel = channelOf(state, consumer, ctx);
    if (channel !== undefined && !queue.consumers.has(consumer))
      propose(state, { kind: 'join', consumer, channel }, ctx);
  }
}

/** A consumer that is no longer listed gets no new messages, but keeps its channel to finish those that it has. */
function updateCredit(state: State, consumer: NodeId, ctx: Ctx): void {
  const hasCredit = state.queue.consumers.get(consumer)?.credit !== 0;
  const isListed = ctx.controlPlane().isListed(consumer);
  if (hasCredit && !isListed) propose(state, { kind: 'credit', consumer, credit: 0 }, ctx);
  else if (!hasCredit && isListed && !ctx.params.pull && phaseOf(consumer, ctx) === 'ready')
    propose(state, { kind: 'credit', consumer, credit: Infinity }, ctx);
}

/**
 * Returns the channel that a consumer should use. With `connectTo: any`, the n-th consumer connects to the n-th
 * broker node. If that node is considered dead, the consumer connects to the leader.
 */
function channelOf(state: State, node: NodeId, ctx: Ctx): Channel | undefined {
  const { params, members, self } = ctx;
  const link = state.consumers.get(node)!;
  if (!isAlive(link) || !(state.queue.consumers.has(node) || ctx.controlPlane().isListed(node)))
    return undefined;
  const { incarnation } = link;
  const home = members[state.queue.setup.seats.get(node)!.number % members.length]!;
  const peer = params.connectTo === 'any' ? state.peers.get(home) : undefined;
  if (peer?.status !== undefined && isAlive(peer)) return { home, epoch: peer.status.epoch, incarnation };
  return { home: self, epoch: state.epoch, incarnation };
}

export function checkConsumers({ consumers, changed }: State, ctx: Ctx): void {
  const { heartbeatTimeout } = ctx.params;
  if (heartbeatTimeout === Infinity || consumers.size === 0) return;
  for (const [node, link] of consumers) {
    if (link.incarnation < 0) continue;
    if (link.silent++ === 0) ctx.send(node, { kind: 'ping', id: 0 });
    if (link.silent === BEATS + 1) ctx.count(DISCONNECTED);
    if (!isAlive(link)) changed.add(node);
  }
  ctx.setTimer({ kind: 'watch-consumers' }, Math.ceil(heartbeatTimeout / BEATS));
}

/**
 * Handles the renewal timer of a delivery. It pings the consumer, because only a running and reachable consumer can
 * renew a delivery.
 */
export function onRenew({ outstanding, epoch }: State, { id }: MessageOfKind<'renew'>, ctx: Ctx): void {
  const receipt = outstanding.get(id - epoch);
  if (receipt === undefined) return;
  ctx.send(receipt.consumer, { kind: 'ping', id });
  ctx.after(ctx.params.renewEvery, { kind: 'renew', id });
}

export function onPong(state: State, { from, id }: MessageOfKind<'pong'>, ctx: Ctx): void {
  const link = state.consumers.get(from)!;
  if (!isAlive(link)) state.changed.add(from);
  link.silent = 0;
  const receipt = state.outstanding.get(id - state.epoch);
  if (receipt !== undefined) submit(state, { kind: 'renew', receipt }, ctx);
}

export function onReply(state: State, reply: MessageOfKind<'reply'>, ctx: Ctx): void {
  const { id, status } = reply;
  const receipt = state.outstanding.get(id - state.epoch);
  if (receipt === undefined) {
    onDeadLetterReply(state, reply, ctx);
    return;
  }
  state.outstanding.delete(receipt.tag);
  // A consumer that has begun to shut down would refuse every redelivery until the broker learns of its removal.
  if (reply.code === 'refused' && phaseOf(receipt.consumer, ctx) === 'terminating')
    submit(state, { kind: 'credit', consumer: receipt.consumer, credit: 0 }, ctx);
  const verdict = status === 'ok' ? 'ack' : status === 'no' ? 'reject' : ctx.params.onFailure;
  const command: Command = { kind: 'settle', receipt, verdict };
  if (state.log !== undefined) state.unsettled.set(receipt.tag, command);
  submit(state, command, ctx);
}
