/**
 * Processes let a model describe sequential behaviour as a generator function that is suspended at each `yield*`.
 *
 * A handler that is a generator function becomes a process, which ends if its node crashes. The process yields the event
 * that it waits for, and the simulator resumes it. Promises are not used, because the simulator could not control the
 * order of their microtasks.
 */
import type { Duration, Instant } from '../kernel/time.js';
import type { WorkOptions } from './job.js';
import type { CallResult, Request, RequestSpec } from './message.js';
import type { Callee, Policy } from './policy.js';

/** One outgoing call. */
export interface Call {
  readonly to: Callee;
  readonly request: RequestSpec;
  /** Overrides of this node's policy for the callee. */
  readonly policy?: Partial<Policy> | undefined;
}

/** How a node forms and serves batches; see the step `batch`. A node has one batcher for each such object. */
export interface Batching {
  /** The name of the resource. */
  readonly name: string;
  readonly size: number;
  readonly wait: Duration;
  readonly concurrency: number;
  /** Whether `wait` begins again when a batch ends. */
  readonly restartWait?: boolean | undefined;
  /**
   * Returns the process that serves one batch. `request` represents the whole batch, and `ctx` is the node's context.
   */
  readonly run: (request: Request, ctx: unknown) => Process<BatchOutcome>;
}

/** A background process that a step needs, such as the renewal of a lease. It starts whenever its node starts. */
export interface BackgroundTask<State = unknown, Ctx = unknown> {
  /** A node runs one task of each name, even if several steps declare it. */
  readonly name: string;
  init(ctx: Ctx): State;
  run(state: State, ctx: Ctx): Process;
  /** Runs when a node that is being removed has finished its requests. The node exits afterwards, or when its grace period ends. */
  shutDown?(state: State, ctx: Ctx): Process;
}

/** The measures that batchers record. */
export const BATCH_SIZE = 'batch-size';
export const BATCH_WAIT = 'batch-wait';

/** The result that each request in a batch receives when the batch ends. */
export interface BatchOutcome {
  readonly result: CallResult;
  /** Whether a call of the batch has changed something, or may have. */
  readonly changed: boolean;
  /** The part of the batch's duration that is known to be proportional to its size. */
  readonly itemTime: Duration;
}

/** What a process waits for. */
export type Wait =
  | { readonly kind: 'sleep'; readonly duration: Duration }
  /** Waits until the node's wall clock shows `at`. It also ends, possibly early, when that clock jumps or changes its rate. */
  | { readonly kind: 'alarm'; readonly at: Instant }
  | ({ readonly kind: 'call' } & Call)
  /** Forwards a request as a proxy does, so that the callee sees the original session and sequence number. */
  | ({ readonly kind: 'relay'; readonly request: Request } & Call)
  /** Waits for all calls, or until `need` of them return `ok`. */
  | { readonly kind: 'calls'; readonly calls: readonly Call[]; readonly need: number | undefined }
  | {
      readonly kind: 'serve';
      readonly resource: string;
      readonly duration: Duration;
      readonly options: WorkOptions | undefined;
    }
  | { readonly kind: 'acquire'; readonly resource: string; readonly options: WorkOptions | undefined }
  /** Runs several processes concurrently, and waits for all of them or until `need` of them return `ok`. */
  | {
      readonly kind: 'together';
      readonly work: readonly Process<CallResult>[];
      readonly need: number | undefined;
      /** The most processes that run at a time. The others begin in order, each when one has ended. */
      readonly limit?: number | undefined;
    }
  /** Joins a batch. Resumes with its outcome, or with `undefined` if the request's deadline passes before it begins. */
  | { readonly kind: 'batch'; readonly batching: Batching; readonly request: Request }
  /** The result of `work`, which another process of this node may already be running under the same key. */
  | { readonly kind: 'share'; readonly key: string; readonly work: () => Process<unknown> };

/**
 * The value with which a process resumes. Depending on the `Wait`, it is a call result, a list of call results, whether
 * the job was admitted, a ticket, the result of shared work, or `undefined`.
 */
export type Resumed = unknown;

/** A generator that runs in simulated time and returns a `T`. Call one process from another with `yield*`. */
export interface Process<T = void> extends Pick<Generator<Wait, T, Resumed>, 'next' | 'return' | 'throw'> {
  [Symbol.iterator](): Process<T>;
}
