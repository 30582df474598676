/**
 * Membership changes by joint consensus (§6), requested with `change-membership` and the list of voters. The requests
 * `add-learner`, `add-voter` and `remove-member` list only the servers that change.
 *
 * New servers first catch up as non-voters. The leader then appends the joint configuration C_old,new. Once that is
 * committed, it appends the new configuration C_new. A configuration applies as soon as it is in the log. A leader that
 * is not part of C_new steps down when C_new is committed.
 */
import type { Json, NodeId, Request } from '../../../src/model/index.js';
import { majorityOf } from '../majority.js';
import { lastIndex } from './log.js';
import type { Config } from './messages.js';
import { appendCommand, replicate, sendAppend, sendHeartbeats, trackPeers } from './replication.js';
import { becomeFollower } from './role.js';
import { type Change, configOf, matchOf, type State } from './state.js';
import type { Ctx } from './types.js';

type Members = Pick<Change, 'voters' | 'learners'>;

export const isMembershipRequest = ({ f }: Request): boolean =>
  f === 'change-membership' || f === 'add-learner' || f === 'add-voter' || f === 'remove-member';

/** Handles a membership request, which lists servers by id or by name, such as `db/4`. */
export function onChangeMembership(state: State, request: Request, ctx: Ctx): void {
  const config = configOf(state);
  const named = membersNamed(request.value ?? null, ctx) ?? [];
  const wanted = membersAfter(request.f, named, config);
  const { voters, learners } = wanted;
  if (named.length === 0 || voters.length === 0) {
    ctx.fail(request, 'members must be a non-empty list of nodes of this group');
    return;
  }
  if (state.change !== undefined && hasMembers(state.change, wanted)) {
    state.change.request = request; // a retry
    return;
  }
  if (state.change !== undefined || config.outgoing.length > 0) {
    ctx.fail(request, 'another membership change is under way');
    return;
  }
  if (hasMembers(config, wanted)) {
    ctx.ok(request, voters);
    return;
  }
  if (state.etcd !== undefined && risksQuorum(state, wanted, ctx)) {
    ctx.fail(request, 'unhealthy cluster');
    return;
  }
  // etcd waits only for a learner. Any other new voter counts towards the quorum at once.
  const joining = without(voters, config.voters).filter((id) => !state.etcd || config.learners?.includes(id));
  state.change = {
    request,
    voters,
    learners,
    awaited: request.f === 'change-membership' ? voters : joining,
    deadline: ctx.monotonicClock() + ctx.params.catchUpTimeout,
    logged: false,
  };
  trackPeers(state, voters, ctx);
  for (const peer of state.peers.all) if (peer.match === 0) sendAppend(state, peer, ctx);
  advanceChange(state, ctx);
}

function membersAfter(f: string, named: readonly NodeId[], { voters, learners = [] }: Config): Members {
  const others = without(learners, named);
  if (f === 'add-learner') return { voters, learners: [...others, ...without(named, voters)] };
  if (f === 'add-voter') return { voters: [...voters, ...without(named, voters)], learners: others };
  return { voters: f === 'remove-member' ? without(voters, named) : named, learners: others };
}

/** etcd adds a member only if all voters respond, and removes a responding voter only if a quorum of the rest responds. */
function risksQuorum(state: State, wanted: Members, ctx: Ctx): boolean {
  const { voters, learners = [] } = configOf(state);
  const since = ctx.monotonicClock() - ctx.params.lease;
  const responds = (id: NodeId) => id === state.id || (state.etcd!.repliedAt.get(id) ?? -Infinity) > since;
  const added = without([...wanted.voters, ...wanted.learners], [...voters, ...learners]);
  if (added.length > 0) return !voters.every(responds);
  return (
    without(voters, wanted.voters).some(responds) &&
    wanted.voters.filter(responds).length < majorityOf(wanted.voters.length)
  );
}

/** Appends the joint configuration once the new servers have caught up. Called whenever a follower has made progress. */
export function advanceChange(state: State, ctx: Ctx): void {
  const { change } = state;
  if (change === undefined || change.logged) return;
  if (ctx.monotonicClock() > change.deadline) {
    state.change = undefined;
    ctx.fail(change.request, 'the new servers did not catch up in time');
    trackPeers(state, [], ctx);
    return;
  }
  if (state.commitIndex < state.noopIndex) return; // the leader must first commit an entry of its own term
  for (const voter of change.awaited) if (!hasCaughtUp(state, voter, ctx)) return;
  change.logged = true;
  ctx.sometimes('a membership change is joint');
  // From here on, each decision needs a majority of the old voters and a majority of the new voters (§6).
  appendConfig(state, { voters: change.voters, outgoing: configOf(state).voters }, ctx);
}

/** Whether a new server has almost the whole log. Adding a lagging voter could stall commits (§6). */
const hasCaughtUp = (state: State, voter: NodeId, ctx: Ctx): boolean =>
  voter === state.id || lastIndex(state.log) - matchOf(state, voter) <= ctx.params.maxBatch;

/** Takes the next step of a membership change once its latest configuration is committed, whichever leader began it. */
export function onCommitted(state: State, ctx: Ctx): void {
  const { index, config } = state.configs[state.configs.length - 1]!;
  if (index > state.commitIndex) return;
  if (config.outgoing.length > 0) {
    if (state.change === undefined) ctx.sometimes('a leader completes a change that another began');
    appendConfig(state, { voters: config.voters, outgoing: [] }, ctx); // §6: C_new
    return;
  }
  const { change } = state;
  if (change?.logged) {
    state.change = undefined;
    ctx.count('membership-changes');
    ctx.sometimes('a membership change is completed');
    ctx.ok(change.request, config.voters);
  }
  if (!config.voters.includes(state.id)) {
    ctx.sometimes('a leader that was removed from the cluster steps down');
    sendHeartbeats(state, ctx);
    becomeFollower(state, state.term, undefined, ctx); // §6: a leader that is not in C_new steps down
  }
}

function appendConfig(state: State, config: Config, ctx: Ctx): void {
  const { learners = [] } = state.change ?? configOf(state);
  appendCommand(
    state,
    { kind: 'config', config: learners.length > 0 ? { ...config, learners } : config },
    ctx,
  );
  trackPeers(state, [], ctx);
  replicate(state, ctx);
}

export const isSameSet = (a: readonly NodeId[], b: readonly NodeId[]): boolean =>
  a.length === b.length && a.every((id) => b.includes(id));

const hasMembers = ({ voters, learners = [] }: Config | Change, wanted: Members): boolean =>
  isSameSet(voters, wanted.voters) && isSameSet(learners, wanted.learners);

const without = (all: readonly NodeId[], some: readonly NodeId[]) => all.filter((id) => !some.includes(id));

/** Resolves a list of node ids or names to members of the group. Returns `undefined` if the list is invalid. */
function membersNamed(value: Json, ctx: Ctx): readonly NodeId[] | undefined {
  if (!Array.isArray(value)) return undefined;
  const wanted: readonly Json[] = value;
  const members = ctx.members.filter((id) => wanted.includes(id) || wanted.includes(ctx.name(id)));
  return members.length === new Set(wanted).size ? members : undefined;
}
