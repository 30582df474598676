/**
 * Generator processes: sequential behaviour, suspended at each `yield*`.
 *
 * A handler that is a generator function becomes a process, which ends if its node crashes. It yields what it waits
 * for, and the world resumes it. There are no promises, because JavaScript does not let us control the order of
 * microtasks.
 */
import type { Duration } from '../kernel/time.js';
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

/** What a process waits for. */
export type Wait =
  | { readonly kind: 'sleep'; readonly duration: Duration }
  | ({ readonly kind: 'call' } & Call)
  /** A call that keeps the identity of the request. */
  | ({ readonly kind: 'relay'; readonly request: Request } & Call)
  /** All calls, or until `need` of them are answered `ok`. */
  | { readonly kind: 'calls'; readonly calls: readonly Call[]; readonly need: number | undefined }
  | {
      readonly kind: 'serve';
      readonly resource: string;
      readonly duration: Duration;
      readonly options: WorkOptions | undefined;
    }
  | { readonly kind: 'acquire'; readonly resource: string; readonly options: WorkOptions | undefined }
  /** Several concurrent processes: all of them, or until `need` return `ok`. */
  | {
      readonly kind: 'together';
      readonly work: readonly Process<CallResult>[];
      readonly need: number | undefined;
    }
  /** The result of `work`, which another process of this node may already be running under the same key. */
  | { readonly kind: 'share'; readonly key: string; readonly work: () => Process<unknown> };

/**
 * What a `Wait` resumes with: the result of `call`, those of `calls` in order, whether `serve` was admitted, a ticket, the result of
 * shared work, or nothing.
 */
export type Resumed = unknown;

export type Process<T = void> = Generator<Wait, T, Resumed>;
