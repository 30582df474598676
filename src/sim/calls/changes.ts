/** What the `changes` of a policy's keys may depend on, and the changes to single arguments of `connection` and `limit`. */

import { type Duration, SECOND } from '../../kernel/time.js';
import { defaultingTo, printVariant, type Variant } from '../../language/variants.js';
import { type Change, type ChangeOptions, change, type FailureKind } from '../../model/change.js';
import type { Policy, PooledConnection, SessionConnection } from '../../model/policy.js';
import { streamsNameOf } from './connection/streams.js';
import { CONNECTIONS, isOfSessions, isPooled } from './connection.js';
import { LIMITS } from './limit.js';
import { argumentsOf, programOf } from './programs.js';

/** The calls from one group to another. */
export interface CallContext {
  readonly policy: Policy;
  readonly isClient: boolean;
  readonly hasOtherCallees: boolean;
  readonly callee: {
    readonly name: string;
    /** Whether it has several nodes, or may get them. */
    readonly isBalanced: boolean;
    /** Whether it is a cache that does not load what it lacks. */
    readonly isCacheAside: boolean;
    /** Its keep-alive timeout. */
    readonly idle: Duration;
  };
}

type Arguments = Partial<Omit<PooledConnection, 'kind'> & Omit<SessionConnection, 'kind'>>;
type Setter = (changed: Arguments, against: readonly FailureKind[], options?: ChangeOptions) => Change;

const IDLE = 60 * SECOND;
/** A caller closes its connections after this share of the server's idle timeout, so that no request meets the close. */
const BEFORE_SERVER = 0.8;
const MAX_AGES = [30 * SECOND, 5 * SECOND];
const HEARTBEAT = 5 * SECOND;
const CONNECTIONS_KEPT = 10;
const LOGIN_TIMEOUT = 2 * SECOND;
/** An argument gets one other value, so the step is large. */
const FACTOR = 10;

/** The changes of the policy's `connection`. Each is the whole value, with one argument changed. */
export function connectionChanges({ policy, callee }: CallContext): readonly Change[] {
  const { connection } = policy;
  if (connection.kind === 'none') return [];
  const set: Setter = (changed, against, options) =>
    change.to(
      printVariant({ ...connection, ...changed }, variantsIn(policy, 'connection', CONNECTIONS), true),
      against,
      options,
    );
  const { heartbeat, heartbeatTimeout, maxAge } = connection;
  const sooner = (time: number) => Math.min(HEARTBEAT, Math.ceil(time / 4));
  return [
    ...(isPooled(connection) ? poolChanges(connection, policy, callee, set) : []),
    ...(isOfSessions(connection) && !connection.buffer ? [set({ buffer: true }, ['errors'])] : []),
    set({ heartbeat: sooner(heartbeat), heartbeatTimeout: sooner(heartbeatTimeout) }, ['faults'], {
      givesUp: 'the connections to a server that only pauses for longer than heartbeatTimeout',
    }),
    ...(maxAge < Infinity ? [set({ maxAge: 10 * maxAge }, ['overload', 'latency', 'errors'])] : []),
    // Only new connections reach new nodes.
    ...MAX_AGES.filter((age) => age < maxAge && callee.isBalanced).map((age) =>
      set({ maxAge: age }, ['imbalance']),
    ),
  ];
}

/** An omitted argument has the value of the policy's library, so a change must be written against those defaults. */
function variantsIn({ like }: Policy, key: keyof Policy, variants: readonly Variant[]): readonly Variant[] {
  const program = programOf(like);
  return program
    ? variants.map((each) => defaultingTo(each, argumentsOf(program, key, each.name)))
    : variants;
}

/** The oldest waiter is the likeliest to miss a deadline, but serving it first gives the shortest tail. */
export function orderChanges(policy: Policy): readonly Change[] {
  const { limit, deadline } = policy;
  if (limit.kind !== 'pool') return [];
  const inOrder = (order: string) =>
    printVariant({ ...limit, ...{ order } }, variantsIn(policy, 'limit', LIMITS));
  if ((limit.order ?? 'fifo') !== 'fifo') return [change.to(inOrder('fifo'), 'latency')];
  const givesUp = 'the calls that have waited longest';
  return deadline < Infinity ? [change.to(inOrder('lifo'), ['overload', 'errors'], { givesUp })] : [];
}

function poolChanges(
  connection: PooledConnection,
  { limit }: Policy,
  callee: CallContext['callee'],
  set: Setter,
): readonly Change[] {
  const { idle, min, roundTrips, closeOnError, maxIdle, single, streams, keepTrying, loginTimeout } =
    connection;
  const { validateAfter, validationTimeout } = connection;
  const safe = Math.round(BEFORE_SERVER * callee.idle);
  const longer = Math.min(safe, Math.max(IDLE, 10 * idle));
  const kept = single ? 1 : limit.kind === 'pool' ? limit.size : CONNECTIONS_KEPT;
  return [
    idle < longer && set({ idle: longer }, ['latency', 'overload']),
    idle > safe && set({ idle: safe }, ['errors']),
    idle > 0 && idle < Infinity && roundTrips > 0 && min < kept && set({ min: kept }, ['latency']),
    closeOnError && set({ closeOnError: false }, ['latency', 'overload']),
    maxIdle < Infinity && set({ maxIdle: FACTOR * maxIdle }, ['latency', 'overload']),
    single &&
      streams < Infinity && {
        ...change.limit(streamsNameOf(callee.name)),
        to: set({ streams: FACTOR * streams }, []).to,
      },
    keepTrying && loginTimeout > LOGIN_TIMEOUT && set({ loginTimeout: LOGIN_TIMEOUT }, ['faults']),
    validateAfter < Infinity &&
      set({ validationTimeout: Math.ceil(validationTimeout / FACTOR) }, ['faults'], {
        givesUp: 'the connections to a server that only pauses for longer than validationTimeout',
      }),
  ].filter((each) => each !== false);
}

/** The shortest idle timeout of a server at which these callers close first. A shorter one only makes resets rarer. */
export const idleOutlasting = (callers: readonly (Partial<Policy> | undefined)[]): Duration =>
  Math.max(
    0,
    ...callers.map(({ connection } = {}) =>
      connection && isPooled(connection) && connection.idle < Infinity ? connection.idle / BEFORE_SERVER : 0,
    ),
  );
