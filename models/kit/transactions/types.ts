/** Messages and state of the transaction engine. Timestamps are ns of a hybrid logical clock. */
import type {
  Access,
  Context,
  Duration,
  Fifo,
  Json,
  Meter,
  MicroOp,
  NodeId,
  Request,
  Ticket,
} from '../../../src/model/index.js';
import type { ReplicatedLog } from '../replicated-log.js';
import type { Commit, Data, LogRecord, Version, Writes } from './data.js';
import type { conditionsOf, EngineParams, Level, measures } from './params.js';

/**
 * The protocol's messages. `id` identifies the transaction, and `step` counts its reads and writes from 0. For
 * `branch`, see {@link Branch.number}.
 */
type Protocol =
  /** An operation for a shard to execute. `requestId` is used only in traces. */
  | {
      kind: 'execute';
      id: number;
      step: number;
      branch: number | undefined;
      snapshot: number;
      op: Access;
      /** The name under which the service time is looked up. If `undefined`, the operation takes no time. */
      name: string | undefined;
      /** The size of a bulk call. */
      items?: number;
      requestId: number;
    }
  | { kind: 'executed'; id: number; step: number; branch: number; value: Json }
  | { kind: 'prepare'; id: number; branch: number; readOnly: boolean }
  /**
   * A participant's vote. `finished` lists earlier commits that the participant has logged and will not inquire about
   * again.
   */
  | { kind: 'prepared'; id: number; at: number; conflicts: Conflicts; finished: readonly number[] }
  | { kind: 'refused'; id: number; why: string; clock: number; isDeadlock: boolean }
  /** The coordinator's decision. `commit` is `undefined` for an abort. */
  | { kind: 'decision'; id: number; commit: Commit | undefined }
  | { kind: 'inquire'; id: number }
  | { kind: 'undecided'; id: number }
  | { kind: 'probe'; id: number; probe: Probe }
  | { kind: 'deadlock'; id: number; step: number }
  // The remaining messages are ones that a node sends to itself.
  | { kind: 'worked'; result: Sent<'executed'>; request: Request | undefined }
  | { kind: 'proceed'; id: number }
  | { kind: 'announce'; id: number; commit: Commit }
  | { kind: 'waiting'; id: number; step: number }
  | { kind: 'tick' };

/** Frequent messages are created with `from`, which is faster than letting `ctx.send` add it. */
export type Sent<Kind extends Protocol['kind'] = Protocol['kind']> = Readonly<
  Extract<Protocol, { kind: Kind }>
> & { readonly from?: NodeId };

export type Log = Pick<
  ReplicatedLog<LogRecord>,
  'term' | 'leader' | 'length' | 'propose' | 'receive' | 'flush'
>;

/** A search for a deadlock, started by transaction `id`, which waits at `shard`. */
export interface Probe {
  readonly number: number;
  readonly id: number;
  readonly step: number;
  readonly shard: number;
}

/** A transaction's read-write conflicts with committed ones; see `ssi.ts`. */
export interface Conflicts {
  /** The latest timestamp of a transaction that read a key which this transaction writes, or 0 if there is none. */
  readonly readAt: number;
  /** The earliest commit that overwrote a value which this transaction read, or `Infinity` if there is none. */
  readonly overwrittenAt: number;
}

/** A transaction at its coordinator. */
export interface Transaction {
  readonly id: number;
  /** The latest attempt of the request in progress, and its operations. */
  request: Request;
  ops: readonly MicroOp[];
  done: MicroOp[];
  /**
   * A transaction is `idle` between requests. In `deciding`, the decision is not durable yet. In `committing`, the
   * decision is durable but has not been announced.
   */
  phase: 'idle' | 'executing' | 'preparing' | 'deciding' | 'committing';
  step: number;
  snapshot: number;
  readOnly: boolean;
  conflicts: Conflicts;
  readonly participants: Participant[];
  /** The monotonic time at which the transaction last made progress. */
  since: Duration;
}

/** A shard of a transaction, as the coordinator sees it. */
export interface Participant {
  readonly shard: number;
  branch: number | undefined;
  outstanding: Sent<'execute' | 'prepare'> | undefined;
  finished: readonly number[];
}

/** The part of a transaction at one shard. */
export interface Branch {
  readonly id: number;
  /**
   * Identifies this branch. The number changes if a late duplicate message reopens the branch, so that the coordinator
   * never continues the reopened branch.
   */
  readonly number: number;
  readonly snapshot: number;
  /**
   * `committing` occurs only at the coordinator's shard, which is never in doubt. In `resolving`, the decision is being
   * logged.
   */
  phase: 'active' | 'committing' | 'preparing' | 'prepared' | 'resolving';
  /** The earliest timestamp with which the branch can commit, or `Infinity` while the branch is active. */
  at: number;
  conflicts: Conflicts;
  /** The versions that the branch has read. Kept only at isolation levels that check reads at the commit. */
  reads: Map<Json, Version> | undefined;
  /** The last write of each key. */
  writes: Writes;
  readonly locks: Lock[];
  statement: Sent<'execute'> | undefined;
  result: Sent<'executed'> | undefined;
  /** The statement's job at the cores. */
  job: Ticket | undefined;
  wait: Wait | undefined;
  /** Monotonic time of the coordinator's last message. */
  heardAt: Duration;
  victims: number;
}

export interface Lock {
  readonly key: Json;
  readonly holders: Branch[];
  isExclusive: boolean;
  /** The monotonic time at which the lock became exclusive. */
  exclusiveAt: Duration;
  /** The monotonic time of the last race for the lock, at which the lock timeouts of the waiters began anew. */
  racedAt: Duration;
  readonly queue: Branch[];
  /** Branches that wait for the holder's outcome but do not need the lock. */
  readonly readers: Branch[];
}

export interface Wait {
  readonly lock: Lock;
  readonly wants: 'shared' | 'exclusive' | 'outcome';
  readonly since: Duration;
  /** The numbers of the deadlock probes that have already passed through this wait. */
  readonly probes: Set<number>;
  /** The time since which a holder of the lock has been in doubt, or `undefined` if no holder is in doubt. */
  blockedSince: Duration | undefined;
  wasBlocked: boolean;
}

/** The state that a shard's leader keeps only in memory. */
export interface Leader {
  readonly shard: number;
  /** The replicas of each shard, and the last known leader of each. */
  readonly shards: readonly (readonly NodeId[])[];
  readonly leaders: (NodeId | undefined)[];
  readonly level: Level;
  readonly data: Data;
  readonly log: Pick<Log, 'term' | 'propose'>;
  /** The delay before an unacknowledged message is sent again. */
  readonly backoff: Duration;
  /**
   * If set, a row that its holder has changed goes to the waiter that this function chooses, and not to the oldest. It
   * receives the number of waiters, at least two, and returns the position of one.
   */
  readonly race: ((waiters: number) => number) | undefined;
  /** Returns the session token for a response. */
  readonly token: (leader: Leader) => Json | undefined;
  clock: number;
  /** The oldest snapshot that is accepted. The versions and read marks that older snapshots need may have been lost. */
  readonly snapshotMin: number;
  numbers: number;
  transactions: Map<number, Transaction>;
  bySession: Map<number, Transaction>;
  branches: Map<number, Branch>;
  locks: Map<Json, Lock>;
  /** The state for metering the resource `row locks`. `waiting` is the number of branches that wait for a lock. */
  readonly lockUse: { readonly meter: Meter; readonly now: () => Duration; waiting: number };
  /** Branches whose wait is over. */
  readonly ready: Fifo<Branch>;
  /**
   * The read marks for serializable snapshot isolation. For each key, they hold the latest timestamp of a reader and
   * the number of readers in doubt.
   */
  readonly marks: Map<Json, { readAt: number; inDoubt: number }>;
  /** For each coordinator shard, the commits to acknowledge with the next vote. */
  readonly finished: number[][];
  isTicking: boolean;
}

/** The types that the engine adds to a model. */
export interface Engine {
  params: EngineParams;
  state: unknown;
  messages: Sent;
  measures: keyof typeof measures;
  resources: 'cores';
  conditions: Exclude<ReturnType<typeof conditionsOf>[number], false>;
}

/** The part of a model's `ctx` that the engine uses. A model with one shard needs only the measure `waited`. */
export interface Ctx
  extends Pick<
    Context<Engine>,
    | 'self'
    | 'disk'
    | 'params'
    | 'send'
    | 'after'
    | 'setTimer'
    | 'serve'
    | 'meter'
    | 'monotonicClock'
    | 'wallClock'
    | 'token'
    | 'waiting'
    | 'sometimes'
    | 'ok'
    | 'no'
    | 'abort'
    | 'fail'
    | 'unknown'
    | 'respond'
    | 'emit'
  > {
  measure(measure: string, value: number | boolean): void;
}
