/**
 * Applies a new configuration at a node. The node takes or gives up ownership of slots, deletes the slots that it no
 * longer replicates, and proposes new views.
 *
 * Only the coordinator decides on views. A node is proposed as a holder (replica) only after it has begun to
 * acknowledge every operation, so no commit is lost whenever the coordinator accepts the proposal (as in Vertical
 * Paxos). An owner that restarts has forgotten its proposals, so it requests a new view.
 */
import type { NodeId } from '../../../src/model/index.js';
import { isAt } from './assignment.js';
import { continueCopy } from './copying.js';
import type { Config, Proposal, View } from './messages.js';
import { respondToReads } from './reads.js';
import { leave, release } from './routing.js';
import { sendToAll } from './sending.js';
import { isWhole, lengthOf, type Peer, type Slot, type State, type Tenure } from './state.js';
import { sendWhenDurable, write } from './storage.js';
import type { Ctx } from './types.js';

/** Applies a configuration if it is newer than the current one. */
export function onConfig(state: State, config: Config, ctx: Ctx): void {
  if (config.version <= state.config.version) return;
  state.config = config;
  for (const [number, view] of config.views.entries()) {
    follow(state, number, view, ctx);
    if (state.waiting.has(number)) release(state, number, ctx);
  }
  continueCopy(state, ctx);
  if (proposalsOf(state, ctx).length > 0) report(state, ctx);
}

function follow(state: State, number: number, view: View, ctx: Ctx): void {
  const slot = state.slots.get(number);
  if (slot === undefined || view.number <= slot.view) return;
  const isHolder = view.holders.includes(state.id);
  if (!isHolder) write(state, { kind: 'dropped', slot: number }, ctx);
  if (isHolder && view.owner === state.id && isWhole(slot)) becomeOwner(state, number, slot, view, ctx);
  else if (slot.tenure !== undefined) leave(state, number, slot, ctx);
}

/** Takes ownership of a slot in a new view. As in PacificA, a new primary first commits all its prepared operations. */
function becomeOwner(state: State, number: number, slot: Slot, view: View, ctx: Ctx): void {
  const after = lengthOf(slot);
  const entries = { slot: number, view: view.number, after, operations: [], committed: slot.applied };
  write(state, { kind: 'entries', ...entries }, ctx);
  const others = view.holders.filter((id) => id !== state.id);
  // Every holder has all committed operations on disk.
  const peerOf = (): Peer => ({ acked: slot.applied, round: 0, whole: true });
  const before = slot.tenure;
  slot.tenure = {
    view,
    since: state.writes,
    inherited: after,
    peers: new Map(others.map((id) => [id, peerOf()])),
    requests: before?.requests ?? new Map(),
    round: 0,
    reads: before?.reads.map(({ request }) => ({ request, round: 1 })) ?? [],
  };
  state.open.add(number);
  state.left.delete(number);
  state.events.push({ kind: 'owns', slot: number });
  if (slot.pending.length > 0) sendToAll(state, number, slot, slot.tenure, ctx);
  respondToReads(state, number, slot, slot.tenure, ctx);
}

/** Sends the coordinator a heartbeat with proposals. */
export function report(state: State, ctx: Ctx): void {
  const proposals = proposalsOf(state, ctx);
  sendWhenDurable(
    state,
    state.coordinator,
    { kind: 'report', version: state.config.version, proposals },
    0,
    ctx,
  );
}

function proposalsOf(state: State, ctx: Ctx): readonly Proposal[] {
  const proposals: Proposal[] = [];
  for (const [number, slot] of state.slots) {
    const view = state.config.views[number]!;
    if (view.owner !== state.id || view.number !== slot.view || !isWhole(slot)) continue;
    if (slot.tenure === undefined) ctx.sometimes('an owner restarts during its own view');
    const next = nextView(state.config, view, state.config.targets[number]!, slot.tenure, ctx);
    if (next !== undefined) proposals.push({ slot: number, view: next });
  }
  return proposals;
}

/** The next view to propose, if any. */
function nextView(
  { gone }: Config,
  view: View,
  target: readonly NodeId[],
  tenure: Tenure | undefined,
  ctx: Ctx,
): View | undefined {
  const { owner, holders } = view;
  const number = view.number + 1;
  if (tenure === undefined) return { number, owner, holders };
  const newcomers = [...tenure.peers].filter(([id]) => !holders.includes(id));
  const whole = newcomers.flatMap(([id, peer]) => (peer.whole && !gone.includes(id) ? [id] : []));
  const have = [...holders, ...whole];
  const isReached = target.every((id) => have.includes(id));
  if (isReached && !isAt(view, target)) return { number, owner: target[0]!, holders: target };
  // A proposed holder that has failed blocks commits in this view, because its acknowledgement is required until the
  // next view.
  const isStuck = newcomers.some(([id]) => gone.includes(id));
  if (isStuck) ctx.sometimes('a new replica fails and blocks commits');
  return whole.length > 0 || isStuck ? { number, owner, holders: have } : undefined;
}
