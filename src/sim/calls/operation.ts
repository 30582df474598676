/** The state of operations and attempts in progress. */
import type { Instant } from '../../kernel/time.js';
import type { Ask, NodeId, Reply } from '../../model/message.js';
import type { Policy } from '../../model/policy.js';
import type { Pauses } from './backoff.js';
import type { Edge } from './edge.js';
import type { Identity, Tokens } from './identity.js';

/** A request with its identity. */
export interface Question extends Identity {
  readonly ask: Ask;
  /** The session's tokens. */
  readonly tokens: Tokens | undefined;
  readonly priority: number | undefined;
  /** Id of the attempt on whose behalf it is made; `undefined` for a client's operation. */
  readonly parent: number | undefined;
  /** Depth of nested calls. */
  readonly depth: number;
  /** The deadline, by the caller's clock; may be `Infinity`. */
  readonly until: Instant;
}

/**
 * The outcome of an operation: a reply, or a substitute without `from` if there was none. With several attempts, the
 * least certain outcome counts.
 */
export interface Answer
  extends Pick<Reply, 'value' | 'error' | 'code' | 'failure' | 'meta' | 'degraded' | 'tokens'> {
  readonly status: Exclude<Reply['status'], 'redirect'>;
  readonly from?: NodeId | undefined;
}

export class Operation {
  /** Number of attempts, without hedged requests. */
  tries = 0;
  hedges = 0;
  over = false;
  /** Set if an earlier attempt may have taken effect: the reason. */
  doubt: Pick<Answer, 'error' | 'code'> | undefined = undefined;
  /** Created after a failure. `scheduled`: hedged requests that wait for a pause. `givenUp`: only the fallback is left. */
  retries: { pauses: Pauses; scheduled: number; givenUp: boolean } | undefined = undefined;
  /** Cost of the last retry. */
  paid = 0;
  /** Tokens from failed attempts. */
  tokens: Tokens | undefined = undefined;
  /** Whether a crash of the callee resets the connection; see `ctx.relay`. */
  relayed = false;
  /** The member asked last; -1 if none. */
  asked: NodeId = -1;
  /** The member of the first request, from the second on; -1 before. */
  askedFirst: NodeId = -1;
  /** The operation that this one is a fallback for. */
  insteadOf: Operation | undefined = undefined;
  /** The last attempt in progress; attempts form a linked list. */
  last: Attempt | undefined = undefined;

  constructor(
    readonly edge: Edge,
    readonly policy: Policy,
    readonly question: Question,
    readonly until: Instant,
    readonly answered: (answer: Answer, operation: Operation) => void,
  ) {}
}

export class Attempt {
  /** The previous attempt in progress. */
  before: Attempt | undefined = undefined;
  /** Id of the request that it waits for; changes with each redirect. */
  id = 0;
  to: NodeId = -1;
  sentAt: Instant = 0;
  endsAt: Instant = 0;
  /** Whether its timeout has an event. */
  armed = false;
  hops = 0;
  /** Whether the callee has started to work on it; then there is no other attempt in progress. */
  begun = false;
  over = false;

  constructor(
    readonly operation: Operation,
    /** Period of the breaker. */
    readonly period: number,
  ) {}
}

export function add(operation: Operation, attempt: Attempt): void {
  attempt.before = operation.last;
  operation.last = attempt;
}

/** Removes an attempt that has ended; harmless if it was removed before. */
export function remove(operation: Operation, attempt: Attempt): void {
  if (operation.last === attempt) operation.last = attempt.before;
  else
    for (let each = operation.last; each !== undefined; each = each.before)
      if (each.before === attempt) each.before = attempt.before;
}

/** The first attempt in progress; there must be one. */
export function firstOf({ last }: Operation): Attempt {
  let first = last!;
  while (first.before !== undefined) first = first.before;
  return first;
}

/** All attempts in progress, as a copy that stays valid when they end. */
export function underWay({ last }: Operation): readonly Attempt[] {
  const all: Attempt[] = [];
  for (let each = last; each !== undefined; each = each.before) all.push(each);
  return all;
}
