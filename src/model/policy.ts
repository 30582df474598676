/**
 * Call policies, which control how a client or a node calls a node group. Their syntax is defined in `src/sim/calls`.
 *
 * Durations are in ns, and ratios are from 0 to 1. The default policy has only a timeout. Optional arguments have the
 * same defaults as in scenario files.
 */
import type { Json } from '../kernel/json.js';
import type { Duration } from '../kernel/time.js';
import type { Failure, NodeId } from './message.js';

export interface Policy {
  /** A client library, such as `got@16`, whose measured behaviour supplies the defaults, or `none`. */
  readonly like: string;
  /** The time limit for one attempt, including redirects. */
  readonly timeout: Duration;
  /** The time limit for the whole operation, including all attempts and backoff. May be `Infinity`. */
  readonly deadline: Duration;
  /** Whether requests carry the remaining time, so that no callee starts work after the deadline. */
  readonly passDeadline: boolean;
  /** Maximum number of attempts, the first included; may be `Infinity`. */
  readonly attempts: number;
  readonly retry: RetryRule;
  readonly backoff: Backoff;
  readonly pushback: Pushback;
  readonly budget: Budget;
  readonly pace: Pace;
  readonly hedge: Hedge;
  readonly cancel: Cancel;
  readonly breaker: Breaker;
  readonly limit: Limit;
  /** A limit on concurrent calls with the same key. */
  readonly keyLimit: Exclude<Limit, AdaptiveLimit>;
  readonly connection: Connection;
  readonly balance: Balance;
  readonly prefer: Prefer;
  readonly resolve: Resolve;
  readonly eject: Eject;
  /** How long a member that refuses connections is skipped. For sessions, the delay before they reconnect. */
  readonly reconnect: Backoff;
  readonly fallback: Fallback;
  /** Whether all attempts carry the id of their operation, so that a store can deduplicate them. */
  readonly idempotencyKeys: boolean;
}

/**
 * Which unsuccessful attempts are retried. `any` retries every unsuccessful attempt. `failed` retries only attempts
 * that certainly had no effect. `safe` is like `failed`, but also retries all reads. A `no` is a normal response and is
 * never retried.
 */
export type RetryRule = 'any' | 'safe' | 'failed' | RetryOn;

/**
 * Why an attempt failed. `timeout` means that the caller's timeout expired. `unsent` means that the caller's circuit
 * breaker or connection pool rejected the attempt.
 */
export type Cause = Failure['kind'] | 'timeout' | 'unsent';

/** A retry rule that depends on the cause of the failure and on the operation, as in real client libraries. */
export interface RetryOn {
  readonly kind: 'on';
  readonly causes: readonly Cause[];
  /** The operations that `causes` applies to. */
  readonly operations?: readonly string[] | 'all';
  /** The causes that are retried for all other operations. */
  readonly others?: readonly Cause[];
  /** Upper limit on `attempts`, hedged requests included. */
  readonly max?: number;
  /** Whether to fail immediately when the next backoff would end after the deadline. Otherwise the call waits for the deadline. */
  readonly failEarly?: boolean;
}

/** Exponential growth of a delay. The first delay is `base`, and each retry multiplies it by `factor`, up to `cap`. */
export interface Growth {
  readonly base: Duration;
  readonly cap: Duration;
  readonly factor?: number;
}

/** The delay before a retry. */
export type Backoff =
  | { readonly kind: 'none' }
  | { readonly kind: 'constant' | 'linear'; readonly base: Duration }
  /** `jitter` varies the delay by up to ± this fraction. `extra` adds a random fraction, and `noise` a random duration. */
  | ({
      readonly kind: 'exponential' | 'capped-exponential';
      readonly jitter?: number;
      readonly extra?: number;
      readonly noise?: Duration;
    } & Growth)
  /** `throttled` is the base delay after a throttling response. Delays are rounded down to multiples of `step`. */
  | ({
      readonly kind: 'full-jitter';
      readonly throttled?: Duration | 'same';
      readonly step?: Duration;
    } & Growth)
  | ({ readonly kind: 'equal-jitter' | 'smooth-jitter' } & Growth)
  | { readonly kind: 'decorrelated'; readonly base: Duration; readonly cap: Duration };

/** What the caller does when the server requests a delay before the retry, as with `Retry-After`. */
export type Pushback =
  | { readonly kind: 'ignore' }
  /** Waits for the requested delay, but at most `cap`. A request above `giveUp` ends the retries. `restart` resets the backoff. */
  | {
      readonly kind: 'exactly';
      readonly cap: Duration;
      readonly giveUp: Duration | 'timeout';
      readonly restart: boolean;
    }
  /** Lengthens the backoff to match the requested delay, but adds at most `extra`. */
  | { readonly kind: 'at-least'; readonly extra: Duration };

/**
 * Client-side rate limiting of attempts. With `cubic`, a throttling response multiplies the rate by `keep`, and the
 * rate then recovers along a cubic curve scaled by `growth`.
 */
export type Pace =
  | { readonly kind: 'none' }
  | { readonly kind: 'cubic'; readonly keep: number; readonly growth: number }
  | { readonly kind: 'throttle'; readonly k: number; readonly window: Duration };

/** Retry budget: limits the number of retries. */
export type Budget =
  | { readonly kind: 'none' }
  /** Each first attempt earns `share` retries, such as 0.1. At most `saved` unused retries accumulate. */
  | { readonly kind: 'share'; readonly share: number; readonly saved: number }
  /** A retry costs `retry` tokens, or `timeout` tokens after a timeout. A successful first attempt adds `refund`. */
  | {
      readonly kind: 'tokens';
      readonly tokens: number;
      readonly retry: number;
      readonly timeout: number;
      readonly refund: number;
      readonly throttled?: number | 'same';
    }
  /** A failure costs one token, and a success adds `ratio` tokens. Retries stop unless more than half of the tokens remain. */
  | { readonly kind: 'throttling'; readonly tokens: number; readonly ratio: number };

/** Hedging: sends the same request to another node if the first node is slow to respond. */
export type Hedge =
  | { readonly kind: 'none' }
  /** With `onFailure`, a retryable failure starts the next request immediately, and any other failure ends the call. */
  | { readonly kind: 'after'; readonly delay: Duration; readonly max: number; readonly onFailure?: boolean }
  /** The delay is a percentile of the `last` most recent latencies. Hedging starts once `last` latencies are known. */
  | { readonly kind: 'percentile'; readonly quantile: number; readonly last: number; readonly max: number };

/**
 * When redundant attempts are cancelled. `on-answer` cancels them when another attempt receives a response, and
 * `on-start` when a server starts working on another attempt. A cancellation is a network message and may arrive too late.
 */
export type Cancel = 'never' | 'on-answer' | 'on-start';

interface BreakerLibraryDefaults {
  /** A response that took longer than this counts as a failure; `Infinity` for no limit. */
  readonly slow: Duration;
  /** How long the breaker stays open before it lets probes through. */
  readonly open: Duration;
  /** Number of successful probes that close the breaker. */
  readonly probes: number;
  /** Whether timeouts count as failures. If not, a callee that never responds does not open the breaker. */
  readonly timeouts: boolean;
  /** The fraction of probes that may fail without reopening the breaker. */
  readonly tolerate?: number;
  /** Whether calls wait for the result of the probes while the breaker is half-open. Otherwise they fail immediately. */
  readonly wait?: boolean;
  /** How attempts that began before the last state change are treated: ignored, counted, or counted as probes. */
  readonly late?: 'ignored' | 'counted' | 'probes';
  /** Whether a call counts as a failure when it is rejected because the connection pool is full. */
  readonly full?: boolean;
}

/** Circuit breaker: stops calls to a callee that fails. */
export type Breaker =
  | { readonly kind: 'none' }
  | ({ readonly kind: 'failures'; readonly inRow: number } & BreakerLibraryDefaults)
  /** Opens when the failure rate reaches `share`, measured over the `last` calls or the time `within`. Needs `min` calls. */
  | ({
      readonly kind: 'share';
      readonly share: number;
      readonly last: number;
      readonly within: Duration;
      readonly min: number | 'auto';
      /** How calls are counted: see `src/sim/calls/breaker/windows.ts`. */
      readonly window?: 'exact' | 'rolling' | 'sampled';
      /** Number of buckets of a rolling window. */
      readonly buckets?: number;
    } & BreakerLibraryDefaults);

/** Limit of concurrent calls: a connection pool, or a bulkhead. */
export type Limit =
  | { readonly kind: 'none' }
  | AdaptiveLimit
  | {
      readonly kind: 'pool';
      readonly size: number;
      /** Maximum number of waiting calls. */
      readonly queueLimit: number;
      /** How long a call may wait. After that, the attempt fails without being sent. */
      readonly queueTimeout: Duration;
      /** Which waiting call gets a free slot. The default is `fifo`. */
      readonly order?: 'fifo' | 'lifo' | 'random';
    };

/** A limit on concurrent calls that adapts to their latency and failures. `keep` and `smoothing` are 0..1. */
export type AdaptiveLimit = { readonly initial: number; readonly min: number; readonly max: number } & (
  | { readonly kind: 'aimd'; readonly keep: number; readonly slow: Duration }
  | ({ readonly kind: 'vegas' } & Readonly<Record<'alpha' | 'beta' | 'smoothing' | 'probe', number>>)
  | ({ readonly kind: 'gradient' } & Readonly<
      Record<'tolerance' | 'headroom' | 'smoothing' | 'window', number>
    >)
);

/** The cost and the lifetime of a caller's connections. The reference of call policies describes the arguments. */
export type Connection = { readonly kind: 'none' } | PooledConnection | SessionConnection;

interface AnyConnection {
  readonly maxAge: Duration;
  readonly connectTimeout: Duration;
  readonly heartbeat: Duration;
  readonly heartbeatTimeout: Duration;
  readonly roundTrips: number;
  /** The CPU time of a handshake at the server. */
  readonly cpu: Duration;
  /** The bytes that the server holds for the connection. */
  readonly memory: number;
}

/** A connection that any call to its node may reuse. */
export interface PooledConnection extends AnyConnection {
  readonly kind: 'tcp' | 'tls' | 'postgres';
  readonly idle: Duration;
  readonly min: number;
  readonly streams: number;
  readonly callerCpu: Duration;
  readonly hint: boolean;
  readonly closeOnError: boolean;
  readonly maxIdle: number;
  /** Whether there is one connection to each node, on which the requests beyond `streams` wait. */
  readonly single: boolean;
  /** Whether connections open in the background, one after another, while requests wait for any of them. */
  readonly keepTrying: boolean;
  readonly loginTimeout: Duration;
  /** Whether `connectTimeout` also limits the pause after a failed handshake. */
  readonly capPause: boolean;
  /** A connection that has been idle for longer is tested before use. */
  readonly validateAfter: Duration;
  readonly validationTimeout: Duration;
}

/** The connection of one session. */
export interface SessionConnection extends AnyConnection {
  readonly kind: 'websocket' | 'websocket-tls';
  /** The CPU time that the server needs to push one message. */
  readonly message: Duration;
  readonly buffer: boolean;
}

/** Load balancing: which member of the callee is called. */
export type Balance =
  | {
      readonly kind:
        | 'sticky'
        | 'pinned'
        | 'in-order'
        | 'pick-first'
        | 'random'
        | 'round-robin'
        | 'least-connections'
        | 'hash'
        | 'by-key';
    }
  | PrimaryBalance
  /** Smooth weighted round robin. */
  | { readonly kind: 'weighted'; readonly weights: readonly number[] }
  /** Weighted round robin. A connection error lowers a member's weight by `penalty`, and a new connection restores it. */
  | { readonly kind: 'penalties'; readonly weight: number; readonly penalty: number; readonly idle: Duration }
  /** Samples `of` random nodes and picks the one with the fewest outstanding requests. */
  | { readonly kind: 'power-of-d'; readonly of: number }
  /** Picks the node with the lowest product of average latency and outstanding requests. */
  | { readonly kind: 'peak-ewma'; readonly decay: Duration };

/** Sends writes to the primary. Reads go to the primary too, or with `read-replicas` to the other members. */
export interface PrimaryBalance {
  readonly kind: 'primary' | 'read-replicas';
  /** The time from a promotion until callers use the new primary. */
  readonly failoverDelay: Duration;
}

/** Whether the caller uses the nodes in its own zone or region first. */
export type Prefer =
  | { readonly kind: 'none' }
  /**
   * A node is skipped while the caller has `pending` requests in progress there, and for the duration `pause` after a
   * refusal or a timeout.
   */
  | { readonly kind: 'zone' | 'region'; readonly pending: number; readonly pause: Duration };

/** When the caller of a name service looks the name up again. `src/sim/calls/resolve.ts` describes the arguments. */
export type Resolve =
  | { readonly kind: 'ttl' }
  | { readonly kind: 'once' }
  | ({ readonly kind: 'every'; readonly cached: boolean } & Readonly<
      Record<'interval' | 'negative' | 'hold', Duration>
    >)
  | { readonly kind: 'on-connect'; readonly min: Duration };

interface Ejection {
  /** The interval between checks for outliers. */
  readonly every: Duration;
  /** A member is ejected for `base` times the number of its ejections so far, up to `cap`. */
  readonly base: Duration;
  readonly cap: Duration;
  /** No more members are ejected once this fraction of them is ejected. */
  readonly max: number;
  /** A check runs only if at least `members` members have had at least `min` attempts each. */
  readonly min: number;
  readonly members: number;
}

/** Outlier detection: members that fail get no requests for a while. */
export type Eject =
  | { readonly kind: 'none' }
  | ({ readonly kind: 'share'; readonly share: number } & Ejection)
  | ({ readonly kind: 'outliers'; readonly deviations: number } & Ejection);

/** The response to use when the call fails. Every caller up to the client sees it as degraded. */
export type Fallback =
  | { readonly kind: 'none' }
  | { readonly kind: 'value'; readonly value: Json }
  | { readonly kind: 'call'; readonly group: string };

/** The target of a call: one node, or a list such as a `nodes` parameter, from which the policy's `balance` picks. */
export type Callee = NodeId | readonly NodeId[];
