/** A consumer's side of the group protocol: joining, heartbeats, commits and leaving. */
import { MILLISECOND, type Process } from '../../../src/model/index.js';
import type { GroupOperation, GroupRequest, GroupResponse, Offsets } from '../coordinator/group.js';
import { LATE } from './defaults.js';
import type { Ctx, Lane, State } from './types.js';

/**
 * During a rebalance, a consumer repeats its join request after a tenth of the time waited so far, within these limits.
 */
const REJOIN_MIN = 5 * MILLISECOND;
const REJOIN_MAX = 100 * MILLISECOND;

/** The name of the counter that records how often a consumer was removed from its group while processing a record. */
const REMOVED_WHILE_BUSY = 'removed while busy';

export const memberId = (ctx: Ctx, serial: number): string =>
  ctx.params.staticMembership ? ctx.name(ctx.self) : `${ctx.name(ctx.self)}-${serial}`;

/**
 * Returns the stored offsets that are not committed yet. A partition without a consumed record has no stored offset.
 */
export function uncommitted(lanes: readonly Lane[]): Offsets {
  const offsets: Record<string, number> = {};
  for (const { name, stored, committed } of lanes)
    if (stored !== undefined && stored !== committed) offsets[name] = stored;
  return offsets;
}

/** Sends a request without waiting for the response. */
export const tellLater = ({ member }: State, f: GroupOperation, offsets: Offsets, ctx: Ctx): void =>
  ctx.after(0, { kind: 'tell', f, member, offsets });

/**
 * Sends a request to the coordinator, and sets `state.due` if the response requires a rejoin or a reset. Returns
 * whether the coordinator still knows the consumer as a member.
 */
export function* tell(
  state: State,
  f: GroupOperation,
  offsets: Offsets,
  ctx: Ctx,
  member = state.member,
): Process<boolean> {
  const { generation } = state;
  if (f === 'heartbeat') state.heartbeatAt = ctx.monotonicClock();
  const status = (yield* ask(state, f, { member, offsets, sequence: ++state.group.serial }, ctx))?.status;
  if (status === undefined || member !== state.member || generation !== state.generation) return false;
  if (status === 'unknown-member') {
    if (state.due === 'leave' || state.due === 'reset' || generation === 0) return false;
    if (state.busy > 0) ctx.count(REMOVED_WHILE_BUSY);
    state.due = 'reset';
    return false;
  }
  for (const name in offsets) state.lanes[state.group.indices.get(name)!]!.committed = offsets[name];
  if (status === 'rebalancing' && f === 'heartbeat' && !state.isJoining) state.due ??= 'join';
  return true;
}

/** Joins the next generation. With an eager assignor, the consumer first gives up all its partitions. */
export function* join(state: State, ctx: Ctx): Process {
  const { lanes, member, generation } = state;
  const since = ctx.monotonicClock();
  while (state.member === member && state.generation === generation && !state.hasLeft) {
    const owned = lanes.filter(({ isOwned }) => isOwned).map(({ name }) => name);
    const response = yield* ask(
      state,
      'join-group',
      { member, generation, owned, offsets: uncommitted(lanes), sequence: ++state.group.serial },
      ctx,
    );
    if (response !== undefined && response.status !== 'rebalancing') {
      if (state.member === member && state.due === undefined)
        state.due = response.status === 'assigned' ? response : 'reset';
      break;
    }
    yield* ctx.sleep(
      Math.min(REJOIN_MAX, Math.max(REJOIN_MIN, Math.floor((ctx.monotonicClock() - since) / 10))),
    );
  }
  state.isJoining = false;
}

/** Performs the action in `state.due`. No record is in progress at this point, except with `on-fetch`. */
export function poll(state: State, ctx: Ctx): void {
  const { due, lanes } = state;
  state.due = undefined;
  if (typeof due === 'object') {
    accept(state, due, ctx);
    return;
  }
  if (due !== 'join' || ctx.params.assignor !== 'cooperative-sticky')
    for (const lane of lanes) if (lane.isOwned) revoke(lane, ctx);
  if (due === 'leave') {
    tellLater(state, ctx.params.staticMembership ? 'commit-offsets' : 'leave-group', uncommitted(lanes), ctx);
    state.hasLeft = true;
    return;
  }
  if (due === 'reset') {
    for (const lane of lanes) lane.stored = undefined;
    state.member = memberId(ctx, ++state.group.serial);
    state.generation = 0;
  }
  // If an earlier join request is still in progress, join again after its response has arrived.
  if (state.isJoining) state.due = 'join';
  else startJoining(state, ctx);
}

/** Leaves the group if a handler has not polled in time. The handler is not interrupted. */
export function checkPolls(state: State, ctx: Ctx): void {
  const { heartbeats, maxPollInterval, pollTimeoutFactor, commitOffsets, staticMembership } = ctx.params;
  if (heartbeats !== 'background' || commitOffsets === 'on-fetch') return;
  if (state.due === 'reset' || state.due === 'leave') return;
  const limit = ctx.monotonicClock() - pollTimeoutFactor * maxPollInterval;
  if (!state.lanes.some(({ phase, polledAt }) => phase === 'busy' && polledAt < limit)) return;
  ctx.count(REMOVED_WHILE_BUSY);
  ctx.count(LATE);
  state.due = 'reset';
  if (!staticMembership) tellLater(state, 'leave-group', {}, ctx);
}

/**
 * Whether a handler keeps the consumer from sending heartbeats. KafkaJS has a fetch loop for each broker, and a loop that
 * has no partitions goes on sending them (measured).
 */
export const isSilent = ({ busy, lanes, leaders }: State, { params }: Ctx): boolean =>
  params.heartbeats === 'between-records' &&
  busy > 0 &&
  params.log.every((broker) => lanes.some(({ isOwned, name }) => isOwned && leaders[name] === broker));

export const isMember = ({ generation, due, hasLeft }: State): boolean =>
  generation > 0 && due !== 'reset' && !hasLeft;

function startJoining(state: State, ctx: Ctx): void {
  if (!state.isOriginal) ctx.track('consumer group', 'rebalancing');
  state.isJoining = true;
  ctx.after(0, { kind: 'join' });
}

function accept(
  state: State,
  { generation, partitions, isOutdated }: Extract<State['due'], object>,
  ctx: Ctx,
): void {
  const reset = state.isOriginal && generation === 1 ? 'earliest' : ctx.params.autoOffsetReset;
  state.generation = generation;
  const count = Object.keys(partitions).length;
  // The first assignment is an event only for a consumer that it leaves idle.
  if (count === 0) ctx.track('consumer group', 'no partition');
  else if (!state.isOriginal) ctx.track('consumer group', 'assigned');
  state.isOriginal = false;
  if (isOutdated) state.due = 'join';
  for (const lane of state.lanes) {
    const committed = partitions[lane.name];
    if (committed === undefined && lane.isOwned) {
      revoke(lane, ctx);
      state.due = 'join';
    } else if (!lane.isOwned) {
      lane.stored = lane.committed = undefined;
      if (committed === undefined) continue;
      lane.isOwned = true;
      lane.fetchAt = committed ?? reset;
      lane.progress.assigned(ctx);
    }
  }
}

function revoke(lane: Lane, ctx: Ctx): void {
  lane.isOwned = lane.isFetching = false;
  lane.epoch++;
  lane.progress.revoked(ctx.self, ctx.controlPlane().now());
  if (ctx.params.commitOffsets === 'on-fetch') return;
  lane.chunks = [];
  lane.failures.clear();
}

function* ask(
  state: State,
  f: GroupOperation,
  value: GroupRequest,
  ctx: Ctx,
): Process<GroupResponse | undefined> {
  const result = yield* ctx.call(ctx.params.log, { f, value }, state.toAnyBroker);
  return result.ok ? (result.value as GroupResponse) : undefined;
}
