/**
 * Histories: the operations of clients and their results, as Jepsen records them.
 *
 * `fail` means that the operation did not take effect. `info` means that its outcome is unknown: it may take effect at
 * any time after its invocation, or never.
 */
import type { ErrorCode } from '../../kernel/error-code.js';
import type { Json } from '../../kernel/json.js';
import type { Instant } from '../../kernel/time.js';

export type { Json };

export type Outcome = 'ok' | 'fail' | 'info';

/**
 * The result that a client received. Besides the outcomes, there are three special cases. `no` is a regular negative
 * response, recorded as `fail`. `degraded` is a fallback response, recorded as `info`. `restarted` is a transaction
 * that was aborted and is retried, recorded as `fail`.
 */
export type Reported = Outcome | 'no' | 'degraded' | 'restarted';

/** One line of a Jepsen history. */
export interface HistoryEvent {
  /** The event's position in the history. Real-time order is defined by positions, not by timestamps. */
  readonly index: number;
  readonly type: 'invoke' | Outcome;
  readonly process: number | string;
  /** Name of the operation: `read`, `write`, `cas`, `append`, `get`, `put`, … */
  readonly f: string;
  readonly value: Json;
  /** Nanoseconds since the start. */
  readonly time: Instant;
  readonly error?: Json;
  /** Other fields of the line, preserved when the history is written. */
  readonly extra?: Readonly<Record<string, Json>>;
}

/** An invocation and its completion. */
export interface Operation {
  /** The index of this operation's invocation among all invocations in the history, starting at 0. */
  readonly id: number;
  readonly process: number | string;
  /** The client group of the process, in a simulation. */
  readonly client?: string | undefined;
  /** The operation name that checkers use. For a declared operation, it is `read` or `write`. */
  readonly f: string;
  /** The name of a declared operation, such as `upload`. Metrics and reports use it in place of `f`. */
  readonly name?: string;
  /** The key, in histories over several keys; `undefined` if there is only one object. */
  readonly key: Json | undefined;
  /** The invocation's value (without the key). */
  readonly input: Json;
  /** The completion's value (without the key); `null` unless `ok`. */
  readonly output: Json;
  readonly outcome: Outcome;
  /**
   * Whether the operation ended as `fail` because of a regular negative response, such as a failed compare-and-set.
   */
  readonly no?: true;
  /** Whether the operation ended as `info` because the client received a fallback response. */
  readonly degraded?: true;
  /** Whether this is an aborted transaction that a later operation retries. Only the retry counts in latencies. */
  readonly restarted?: true;
  /** For a scripted transaction, the name of its connection, such as `T1`, or `''` if it has no name. */
  readonly connection?: string;
  /** Position of the invocation in the history. */
  readonly start: number;
  /** Position of the completion. It is `Infinity` for `info`, because the operation may still take effect. */
  readonly end: number;
  readonly invokedAt: Instant;
  /**
   * When the operation should have started, if known. Latency counts from this time, which is before `invokedAt` if the
   * operation had to wait.
   */
  readonly intendedAt?: Instant;
  /** When the client received the response or, for `info`, gave up. It is `undefined` if the history ends first. */
  readonly completedAt: Instant | undefined;
  readonly error?: Json;
  /** The error code that belongs to `error`. Only simulated runs set it. */
  readonly code?: ErrorCode;
  /** Name of the node that responded, if known. */
  readonly node?: string | undefined;
  /** Whether the operation is a final read, issued after all faults had ended (Jepsen's `final?`). */
  readonly final?: true;
}

/** Whether the client received a response, including `no` and `degraded`. */
export const hasResponse = ({
  outcome,
  no,
  degraded,
}: Pick<Operation, 'outcome' | 'no' | 'degraded'>): boolean =>
  outcome === 'ok' || no === true || degraded === true;

/** Names the process of an operation: `app#4` in a simulation, as in tables and charts, and otherwise `process 4`. */
export const processName = ({ process, client }: Pick<Operation, 'process' | 'client'>): string =>
  client === undefined ? `process ${process}` : `${client}#${process}`;
