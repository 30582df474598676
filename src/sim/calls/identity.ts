/**
 * The identity of an operation. It stays the same across retries, hedged requests, redirects and restarts.
 *
 * Stores recognise a duplicate request by its session and sequence number. When a service makes a call while handling a
 * request, it derives the call's identity from the request's. A duplicate request therefore causes calls with the same
 * identities, whichever server handles it. C. Lee et al., "Implementing Linearizability at Large Scale and Low Latency"
 * (RIFL), SOSP 2015, uses similar ids.
 */

import { withField } from '../../kernel/collect.js';
import { mix } from '../../kernel/hash.js';
import type { Json } from '../../kernel/json.js';

export interface Identity {
  /** A session has one operation in progress at a time. */
  readonly session: number;
  /** Number of the operation in its session, from 1. */
  readonly sequence: number;
  /** Seed for random decisions that must be equal in all attempts. A whole number below 2^53. */
  readonly operationSeed: number;
}

/** Derived session numbers start here, above all ordinary session numbers, so that the two never collide. */
const STEPS_FROM = 2 ** 52;

/**
 * Derives the identity of a downstream call from that of its parent operation. `step` and `round` distinguish the
 * calls.
 */
export function stepOf(
  { session, sequence, operationSeed }: Identity,
  step: number,
  round: number,
): Identity {
  const place = mix(step, round);
  return { session: STEPS_FROM + mix(session, place), sequence, operationSeed: mix(operationSeed, place) };
}

/** Tokens of a session, by node group; see `ctx.token`. */
export type Tokens = Readonly<Record<string, Json>>;

/** Merges two sets of session tokens, keeping the later token for each store. */
export function joinTokens(a: Tokens | undefined, b: Tokens | undefined): Tokens | undefined {
  if (a === undefined || b === undefined || a === b) return a ?? b;
  let joined = a;
  for (const store in b) {
    const own = a[store];
    const token = own === undefined || !Object.hasOwn(a, store) ? b[store]! : later(own, b[store]!);
    if (token !== own) joined = withField(joined, store, token);
  }
  return joined;
}

/** The later of two tokens: numbers, or lists that are compared lexicographically. */
function later(a: Json, b: Json): Json {
  if (typeof a === 'number' && typeof b === 'number') return Math.max(a, b);
  if (a === b) return a;
  const left = Array.isArray(a) ? a : [a];
  const right = Array.isArray(b) ? b : [b];
  for (let i = 0; i < left.length; i++) if (left[i] !== right[i]) return left[i] > (right[i] ?? 0) ? a : b;
  return b;
}
