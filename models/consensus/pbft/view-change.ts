/** View changes (§4.4), and the rules that make them live (§4.5.2). */
import type { Received } from '../../../src/model/index.js';
import { stabilise, startTimer, stopTimer } from './execution.js';
import { accept, propose } from './normal.js';
import {
  type Ctx,
  type NewView,
  type Proposal,
  primaryOf,
  quorumOf,
  type State,
  toleratedOf,
  type ViewChange,
} from './types.js';

export function onTimeout(state: State, ctx: Ctx): void {
  if (state.role === 'view-change') ctx.sometimes('a view change times out');
  changeView(state, state.view + 1, ctx);
}

function changeView(state: State, view: number, ctx: Ctx): void {
  moveTo(state, view, 'view-change', ctx);
  state.attempts++;
  const message: ViewChange = {
    kind: 'viewChange',
    view,
    stable: state.stable,
    prepared: [...state.prepared.values()],
  };
  ctx.broadcast(message);
  onViewChange(state, { ...message, from: ctx.self }, ctx);
}

export function onViewChange(state: State, message: Received<ViewChange>, ctx: Ctx): void {
  const { viewChanges, view } = state;
  if (message.view <= (viewChanges.get(message.from)?.view ?? 0)) return;
  viewChanges.set(message.from, message);
  const all = [...viewChanges.values()];
  const later = all.map((each) => each.view).filter((each) => each > view);
  const proofs = all.filter((each) => each.view === view);
  const quorum = quorumOf(ctx.members.length);
  // One of f + 1 nodes is honest, so faulty nodes alone cannot force a view change.
  if (later.length > toleratedOf(ctx.members.length)) changeView(state, Math.min(...later), ctx);
  else if (state.role !== 'view-change') return;
  else if (primaryOf(view, ctx) === ctx.self && proofs.length >= quorum) {
    const newView: NewView = { kind: 'newView', view, proofs };
    ctx.broadcast(newView);
    onNewView(state, newView, ctx);
  }
  // The timer waits for a quorum, so that a node which is cut off does not run ahead through the views.
  else if (proofs.length + later.length >= quorum) startTimer(state, ctx);
}

/** Enters a view, and repeats the protocol for the slots after the latest stable checkpoint. Any node may pass the message on. */
export function onNewView(state: State, message: NewView, ctx: Ctx): void {
  const { view, proofs } = message;
  if (view < state.view || (view === state.view && state.role !== 'view-change')) return;
  moveTo(state, view, primaryOf(view, ctx) === ctx.self ? 'leader' : 'follower', ctx);
  state.newView = message;
  ctx.sometimes('a new view begins');
  for (const { stable } of proofs) stabilise(state, stable);
  const latest = new Map<number, Proposal>();
  let last = state.stable.slot;
  for (const proposal of proofs.flatMap(({ prepared }) => prepared)) {
    if (proposal.view > (latest.get(proposal.slot)?.view ?? -1)) latest.set(proposal.slot, proposal);
    last = Math.max(last, proposal.slot);
  }
  state.assigned = last;
  for (let slot = state.stable.slot + 1; slot <= last; slot++) {
    const command = latest.get(slot)?.command;
    ctx.sometimes(
      command ? 'a new view takes over a prepared request' : 'a new view fills a gap with a no-op',
    );
    accept(state, slot, command ?? { kind: 'noop' }, ctx);
  }
  if (state.waiting.size > 0) startTimer(state, ctx);
  propose(state, ctx);
}

export function moveTo(state: State, view: number, role: State['role'], ctx: Ctx): void {
  if (view !== state.view) state.log.clear();
  state.view = view;
  state.role = role;
  stopTimer(state, ctx);
  ctx.track('term', view);
  ctx.track('role', role);
}
