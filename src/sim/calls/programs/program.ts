/** Defines `Program`, the default behaviour of a real client library expressed as a call policy. */
import type { Duration } from '../../../kernel/time.js';
import { READS } from '../../../model/operations.js';
import type { Policy } from '../../../model/policy.js';

type Arguments<V> = V extends { readonly kind: string } ? Partial<V> & Pick<V, 'kind'> : never;

export interface Program {
  /** The library's name as written after `like`, in the form `name@version`. */
  readonly name: string;
  readonly about: string;
  /** The exact versions that were measured, and the documents used. */
  readonly source: string;
  readonly leavesOut: string;
  /** What the library does without options. */
  readonly policy: Partial<Policy>;
  /** Default arguments of the features that are off until a scenario names them. */
  readonly features?: { readonly [K in keyof Policy]?: readonly Arguments<Policy[K]>[] };
  /** Examples of the library's options, each with the equivalent policy settings. */
  readonly options: Readonly<Record<string, string>>;
}

/** The defaults that most libraries share: no timeout, no deadline propagation and no idempotency keys. */
export const COMMON_DEFAULTS = { timeout: Infinity, passDeadline: false, idempotencyKeys: false } as const;

/** Operations that stand for idempotent HTTP methods. All others are treated as POST. */
export const IDEMPOTENT = [...READS, 'head', 'options', 'put', 'delete'];

export const HTTP_LEAVES_OUT =
  'the time to connect and the race with a server that closes an idle connection, unless the policy sets `connection: tcp` or `tls`';

/** The connections of an HTTP client that closes them after the duration `idle`, and obeys the header Keep-Alive. */
export const keptAliveFor = (idle: Duration) =>
  (['tcp', 'tls'] as const).map((kind) => ({ kind, idle, hint: true }));
