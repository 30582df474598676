/**
 * Call policies as data: how a client or a node calls a group of nodes. `src/sim/calls` has their syntax.
 *
 * Durations in ns, ratios 0..1. Without a policy there is only a timeout. Optional arguments have the same defaults
 * as in scenario files.
 */
import type { Json } from '../kernel/json.js';
import type { Duration } from '../kernel/time.js';
import type { Failure, NodeId } from './message.js';

export interface Policy {
  /** A measured library, such as `got@16`, that supplies the properties and arguments that are left out; or `none`. */
  readonly like: string;
  /** Of one attempt, redirects included. */
  readonly timeout: Duration;
  /** Of the whole operation, with all attempts and the pauses between them; may be `Infinity`. */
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
  readonly balance: Balance;
  readonly eject: Eject;
  /** How long a member that refuses connections is skipped. */
  readonly reconnect: Backoff;
  readonly fallback: Fallback;
  /** Whether all attempts carry the id of their operation, by which a store recognises repetitions. */
  readonly idempotencyKeys: boolean;
}

/**
 * Which attempts are retried: `any` without an answer; `failed`: those that certainly had no effect; `safe`: as
 * `failed`, and reads always. A `no` is an answer and never retried.
 */
export type RetryRule = 'any' | 'safe' | 'failed' | RetryOn;

/** Why an attempt failed. `timeout`: the caller's own; `unsent`: its breaker or its pool stopped the attempt. */
export type Cause = Failure['kind'] | 'timeout' | 'unsent';

/** Retries by cause and operation, as client libraries do. */
export interface RetryOn {
  readonly kind: 'on';
  readonly causes: readonly Cause[];
  /** The operations that `causes` applies to. */
  readonly operations?: readonly string[] | 'all';
  /** The causes for all other operations. */
  readonly others?: readonly Cause[];
  /** Upper limit on `attempts`, hedged requests included. */
  readonly most?: number;
  /** Whether a pause that would outlast the deadline fails the call at once, and not at the deadline. */
  readonly failEarly?: boolean;
}

/** `base` is the first pause; each next one is `factor` times as long, up to `cap`. */
export interface Growth {
  readonly base: Duration;
  readonly cap: Duration;
  readonly factor?: number;
}

/** Pause before a retry. */
export type Backoff =
  | { readonly kind: 'none' }
  | { readonly kind: 'constant' | 'linear'; readonly base: Duration }
  /** Random parts: `jitter` is a share in both directions, `extra` a share on top, `noise` a time on top. */
  | ({
      readonly kind: 'exponential';
      readonly jitter?: number;
      readonly extra?: number;
      readonly noise?: Duration;
    } & Growth)
  /** `throttled`: the base after throttling. Pauses are rounded down to multiples of `step`. */
  | ({
      readonly kind: 'full-jitter';
      readonly throttled?: Duration | 'same';
      readonly step?: Duration;
    } & Growth)
  | ({ readonly kind: 'equal-jitter' | 'smooth-jitter' } & Growth)
  | { readonly kind: 'decorrelated'; readonly base: Duration; readonly cap: Duration };

/** What the caller does when the server requests a pause. */
export type Pushback =
  | { readonly kind: 'ignore' }
  /** Waits that long, up to `cap`; no retry if it is above `giveUp`. `restart`: the backoff starts again. */
  | {
      readonly kind: 'exactly';
      readonly cap: Duration;
      readonly giveUp: Duration | 'timeout';
      readonly restart: boolean;
    }
  /** Extends the backoff to that pause, by at most `extra`. */
  | { readonly kind: 'at-least'; readonly extra: Duration };

/** Limit on the rate of attempts. Throttling cuts it to the share `keep`; it grows by `growth` per second cubed. */
export type Pace =
  | { readonly kind: 'none' }
  | { readonly kind: 'cubic'; readonly keep: number; readonly growth: number }
  | { readonly kind: 'throttle'; readonly k: number; readonly window: Duration };

/** Retry budget: limits the number of retries. */
export type Budget =
  | { readonly kind: 'none' }
  /** Each first attempt adds `share` of a retry to the budget, which holds at most `saved`. */
  | { readonly kind: 'share'; readonly share: number; readonly saved: number }
  /** A retry costs one token, after a timeout `timeout` tokens; an operation that succeeds at once returns some. */
  | {
      readonly kind: 'tokens';
      readonly tokens: number;
      readonly retry: number;
      readonly timeout: number;
      readonly refund: number;
      readonly throttled?: number | 'same';
    }
  /** A failure costs one token and a success adds `ratio`; retries need more than half of the tokens. */
  | { readonly kind: 'throttling'; readonly tokens: number; readonly ratio: number };

/** Hedging: sends the same request to another node while the first has not answered. */
export type Hedge =
  | { readonly kind: 'none' }
  /** `onFailure`: a retryable failure starts the next request at once, and any other ends the call. */
  | { readonly kind: 'after'; readonly delay: Duration; readonly most: number; readonly onFailure?: boolean }
  /** Delay: a percentile of the last answers' latencies; no hedging before there are that many. */
  | { readonly kind: 'percentile'; readonly quantile: number; readonly last: number; readonly most: number };

/**
 * When unneeded attempts are cancelled: never; when another was answered; or already when another begins to be served.
 * The cancellation is a message like any other, and may arrive too late.
 */
export type Cancel = 'never' | 'on-answer' | 'on-start';

interface BreakerLibraryDefaults {
  /** An answer that took longer than this counts as a failure; `Infinity` for no limit. */
  readonly slow: Duration;
  /** How long it stays open before it lets probes through. */
  readonly open: Duration;
  /** Number of successful probes that close it. */
  readonly probes: number;
  /** Whether the caller's timeouts count as failures. Otherwise a callee that never answers does not open it. */
  readonly timeouts: boolean;
  /** Share of the probes that may fail. */
  readonly tolerate?: number;
  /** Whether other calls wait for the probes, instead of failing. */
  readonly wait?: boolean;
  /** Attempts that began before the last change of state are ignored, counted, or even taken for probes. */
  readonly late?: 'ignored' | 'counted' | 'probes';
  /** Whether calls that a full pool rejects count as failures. */
  readonly full?: boolean;
}

/** Circuit breaker: stops calls to a callee that fails. */
export type Breaker =
  | { readonly kind: 'none' }
  | ({ readonly kind: 'failures'; readonly inRow: number } & BreakerLibraryDefaults)
  /** Opens by the share of failures among the last calls, or within a time window; at least `min` calls are needed. */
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
      /** How long they wait; then the attempt fails without having been sent. */
      readonly queueTimeout: Duration;
    };

/** A limit on concurrent calls that follows their latency and failures. `keep` and `smoothing` are 0..1. */
export type AdaptiveLimit = { readonly initial: number; readonly min: number; readonly max: number } & (
  | { readonly kind: 'aimd'; readonly keep: number; readonly slow: Duration }
  | ({ readonly kind: 'vegas' } & Readonly<Record<'alpha' | 'beta' | 'smoothing' | 'probe', number>>)
  | ({ readonly kind: 'gradient' } & Readonly<
      Record<'tolerance' | 'headroom' | 'smoothing' | 'window', number>
    >)
);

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
  /** Smooth weighted round robin. */
  | { readonly kind: 'weighted'; readonly weights: readonly number[] }
  /** Weighted round robin; a connection error costs `penalty`, and a new connection returns it. */
  | { readonly kind: 'penalties'; readonly weight: number; readonly penalty: number; readonly idle: Duration }
  /** The node with the fewest outstanding requests of `of` random ones. */
  | { readonly kind: 'power-of-d'; readonly of: number }
  /** The node with the lowest moving average of latency times its outstanding requests. */
  | { readonly kind: 'peak-ewma'; readonly decay: Duration };

interface Ejection {
  /** Time between checks. */
  readonly every: Duration;
  /** A member stays out for `base` times the number of its ejections, up to `cap`. */
  readonly base: Duration;
  readonly cap: Duration;
  /** No more members are ejected once this share is out. */
  readonly most: number;
  /** A check needs `members` members with `min` attempts each. */
  readonly min: number;
  readonly members: number;
}

/** Outlier detection: members that fail get no requests for a while. */
export type Eject =
  | { readonly kind: 'none' }
  | ({ readonly kind: 'share'; readonly share: number } & Ejection)
  | ({ readonly kind: 'outliers'; readonly deviations: number } & Ejection);

/** Substitute response when the call fails. Marked as degraded in all callers up to the client. */
export type Fallback =
  | { readonly kind: 'none' }
  | { readonly kind: 'value'; readonly value: Json }
  | { readonly kind: 'call'; readonly group: string };

/** One node, or several from which the policy's `balance` chooses: a parameter of kind `nodes`. */
export type Callee = NodeId | readonly NodeId[];
