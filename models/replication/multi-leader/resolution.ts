/** The interface that each method of conflict resolution implements. */
import type { Instant, Json, RequestSpec } from '../../../src/model/index.js';
import type { Op, Params } from './types.js';

/** The timestamp, identity and source of random numbers for a new operation. */
export interface Ticket {
  readonly time: Instant;
  readonly origin: number;
  readonly number: number;
  random(): number;
}

export type Prepared<E> = { readonly effect: E } | { readonly refused: string };

export interface Resolution<S, E> {
  readonly empty: S;
  /** Converts a client's request to an operation for all members, given the current content. */
  prepare(content: S, request: RequestSpec, ticket: Ticket): Prepared<E>;
  /**
   * Returns the content after an operation. `heads` lists the key's operations that no other operation has seen,
   * including `op`.
   */
  apply(content: S, op: Op, heads: readonly Op[]): S;
  /** The value that a client reads. */
  read(content: S): Json;
  /** Which write is lost when this operation is applied to the content, if any. */
  loss?(content: S, op: Op): Loss | undefined;
}

export interface Loss {
  readonly lost: Op;
  /** Whether the lost write had seen the winning write. This is possible if timestamps violate causality. */
  readonly hadSeenWinner: boolean;
}

export type Choice = Pick<Params, 'conflicts' | 'object'>;
export type Resolve = (choice: Choice) => Resolution<unknown, unknown>;
