/**
 * The interface of object specifications: the behaviour of an object for a single sequential client.
 *
 * The linearizability search uses this interface, and users can implement it for custom objects. Implementations must
 * be pure: `step` never modifies the state.
 */
import type { Json, Operation } from '../../history/history.js';
import type { Difference } from './difference.js';

/** The state of an object, opaque to the search. */
export type State = unknown;

/** Returned by `step` if the call is impossible in that state. */
export const ILLEGAL: unique symbol = Symbol.for('foretell.illegal');

/**
 * A call as the object sees it. With outcome `ok`, the output is the result that the client received. With `info`, any
 * output is possible. With `fail`, the object rejected the call, which must be consistent with the state.
 */
export type Call = Pick<Operation, 'f' | 'input' | 'output' | 'outcome'>;

export interface Specification<S = State> {
  readonly name: string;
  /** Names of all supported operations. */
  readonly functions: readonly string[];
  /**
   * Returns the initial state for an option, or `ILLEGAL` if the option is invalid. `undefined` selects the default.
   */
  initial(option: Json | undefined): S | typeof ILLEGAL;
  /** The state after a call, or `ILLEGAL` if the call cannot have had this outcome in this state. */
  step(state: S, call: Call): S | typeof ILLEGAL;
  /** Returns a key for the state. Two states have the same key if and only if they are equal. */
  key(state: S): string | number;
  describeState(state: S): string;
  describeCall(call: Call): string;
  /** Describes how an illegal result differs from the expected result. Used for results that are too long to show. */
  difference?(state: S, call: Call): Difference | undefined;
  /** Explains in terms of the object why a completion is impossible. Returning `undefined` selects the generic text. */
  explain?(operations: readonly Operation[], stuckAt: Operation): Contradiction | undefined;
  /** Describes what is wrong with the call's value, or returns `undefined` if the value is valid. */
  malformed?(call: Call): string | undefined;
  /** Whether a failed call gives information about the state (`--failed observed`). By default, no failed call does. */
  informativeWhenFailed?(call: Call): boolean;
  /** Whether the call never changes a state; such calls take effect as soon as they are legal. */
  isRead?(call: Call): boolean;
  /** Whether the call is legal in every state, and the new state depends only on the call. */
  isBlind?(call: Call): boolean;
  /** Whether the call is legal in every state. It must return true whenever `isBlind` does. */
  isTotal?(call: Call): boolean;
  /**
   * Returns the key of the only state in which the call is legal, such as the result of a read or the expected value of
   * a `cas`. Only objects whose state is a single value implement this method. It requires {@link leaves}.
   */
  needs?(call: Call): string | number | undefined;
  /** The key of the state after a legal call; `undefined` if it depends on the state before. */
  leaves?(call: Call): string | number | undefined;
  /** Analyses all calls in advance, to prune the search. */
  lookAhead?(operations: readonly Operation[]): Lookahead<S>;
  /**
   * Decides the whole history exactly and without a search, or returns `undefined` if it cannot. If it decides a
   * history, it must also be able to decide every prefix, with later completions treated as incomplete. Operations are
   * sorted by invocation.
   */
  decide?(operations: readonly Operation[], initial: S): Decision<S> | undefined;
}

export type Decision<S = State> =
  | { readonly kind: 'legal'; order(last: number): LegalEnd<S> }
  | {
      readonly kind: 'illegal';
      /**
       * Explains the contradiction. `history` is the whole history, of which a prefix was checked, and `stuckAt` is the
       * completion that causes the contradiction.
       */
      explain(history: readonly Operation[], stuckAt: Operation): Contradiction;
      /**
       * A completion by which the history is certainly illegal. It is set if `decide` cannot check prefixes of the
       * history. A short search may then find an earlier illegal completion.
       */
      readonly latest?: Operation;
    };

export type Illegal<S = State> = Extract<Decision<S>, { kind: 'illegal' }>;

/** The last operations of a legal order. */
export interface LegalEnd<S = State> {
  /** The position in the history at which these operations begin. */
  readonly since: number;
  readonly from: S;
  readonly operations: readonly Operation[];
  /** The state after these operations. */
  readonly state: S;
}

export interface Contradiction {
  /** Advice on correcting the recording, in case it caused the violation. It does not apply to simulated histories. */
  readonly advice?: string;
  /** The operations that contradict each other. */
  readonly window: readonly Operation[];
  /** The explanation, without its opening sentence, which names the operation and its completion. */
  readonly because: readonly ExplanationPart[];
  /** Whether `because` is a complete explanation that needs no opening sentence. */
  readonly whole?: true;
}

/** Text, or an operation to be shown by its name or by the time of one of its events. A time follows "at" by default. */
export type ExplanationPart =
  | string
  | { readonly nameOf: Operation }
  | { readonly invocationOf: Operation; readonly preposition?: 'from' | 'to' }
  | { readonly completionOf: Operation; readonly preposition?: 'from' | 'to' };

/** Optional hooks that prune the search by looking ahead at later operations. */
export interface Lookahead<S = State> {
  /** Whether the operations that start after `position` can still be legal if the search continues from `state`. */
  viable?(state: S, position: number): boolean;
  /**
   * Replaces the state with one that is equivalent for all operations after `position`, so that indistinguishable
   * states are merged.
   */
  fade?(state: S, position: number): S;
  /** Whether no read is legal in this state, or in any state that follows it. */
  isUnreadable?(state: S): boolean;
  /**
   * Returns the indices of the in-progress calls that must take effect to make `read` legal, or `undefined` if that is
   * impossible. Implement this only if the object's changes commute and the set of calls is unique.
   */
  reach?(state: S, read: Call, open: readonly Operation[]): readonly number[] | undefined;
  /**
   * Returns the last position at which any operation can observe the effect of this incomplete operation, or -1 if there
   * is none. After that position, the search ignores the incomplete operation.
   */
  matters?(operation: Operation): number;
}

/** Recognises a specification among the exports of a user's module. */
export const isSpecification = (value: unknown): value is Specification =>
  Array.isArray((value as Partial<Specification> | null)?.functions) &&
  typeof (value as Specification).step === 'function';
