/** The rows that describe the operations and messages of the run that a report shows. */
import type { Json } from '../../kernel/json.js';

export interface OperationRow {
  readonly id: number;
  readonly client: string;
  readonly process: number;
  readonly operation: string;
  readonly key: Json;
  readonly input: Json;
  readonly output: Json;
  readonly outcome: 'ok' | 'fail' | 'info';
  /** Whether the operation ended as `fail` because of a regular negative response, such as a failed compare-and-set. */
  readonly no?: true;
  /** Whether the operation ended as `info` because it got a fallback response, which counts as a success. */
  readonly degraded?: true;
  /** Whether this is an aborted transaction that its client starts again, which does not count as an error. */
  readonly restarted?: true;
  readonly from_s: number;
  readonly to_s: number;
  readonly latency_ms: number | null;
  readonly node: string | null;
  readonly error: string | null;
  /** Whether the operation belongs to the smallest set of operations that shows the failure. */
  readonly failing: boolean;
}

export interface MessageRow {
  readonly from: string;
  readonly to: string;
  readonly kind: string;
  /** The message's kind and first fields, such as `append {term: 3, prev: 12}`. */
  readonly says?: string;
  readonly sent_s: number;
  /** When the message arrived, or `null` if it never did. */
  readonly received_s: number | null;
  /** `delivered`, or the reason why the message was not delivered: `partition`, `loss`, `down` or `corrupt`. */
  readonly fate: string;
}
