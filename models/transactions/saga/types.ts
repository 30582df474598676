/** Parameters, state and messages of the coordinator of sagas. */
import {
  type Context,
  change,
  choice,
  duration,
  type Instant,
  type NodeId,
  nodes,
  type Request,
  ratio,
  withChanges,
} from '../../../src/model/index.js';
import type { Journal, JournalMessage } from '../../kit/journal.js';
import { IF_STATED, noChanges } from '../../kit/params.js';
import { retryParams } from './events.js';
import type { Saga } from './flow.js';

const definitions = {
  steps: nodes('The node groups that take part in the saga, in the order of their steps'),
  pivot: nodes(
    'The node group whose step is the first that cannot be compensated. Later steps are retried until they succeed',
  ),
  style: choice(
    ['orchestrated', 'choreographed'],
    'orchestrated',
    'Whether this node calls each step (orchestrated) or each participant reacts to the event of the previous one (choreographed)',
  ),
  events: nodes(
    'The queue that carries the events of a choreographed saga. This group and all participants must subscribe to it. If it is not set, events are sent directly',
  ),
  stepDeadline: duration(
    '2s',
    'Time after which the orchestrator stops retrying a step before the pivot and compensates the saga',
    { unlimited: true },
  ),
  ...retryParams,
  reusedKeys: ratio(
    '0%',
    'Share of the orders that reuse the idempotency key of the previous order in their session',
  ),
  onKeyConflict: choice(
    ['reject', 'replay'],
    'reject',
    'Response to an order that reuses an idempotency key with a different amount or item: an error (reject) or the original response (replay)',
  ),
};

export const params = withChanges(definitions, {
  stepDeadline: [change.more('errors'), change.less('faults', { start: '4s' })],
  randomBackoff: [change.less('latency'), change.more('retries', IF_STATED)],
  onKeyConflict: change.to('reject', 'safety'),
  ...noChanges('style', 'reusedKeys'),
});

export const CONDITIONS = [
  'a saga is completed',
  'a saga is compensated',
  'a saga resumes after a crash',
] as const;

/** A record of the log. */
export interface Entry {
  readonly saga: Saga;
  readonly beganAt: Instant;
}

export type Durable =
  | { readonly kind: 'saved'; readonly saga: Saga }
  | { readonly kind: 'answer'; readonly id: string }
  | { readonly kind: 'acknowledge'; readonly request: Request };

export interface State {
  /** The members of each step's group, by its name. */
  readonly groups: ReadonlyMap<string, readonly NodeId[]>;
  readonly sagas: Map<string, Entry>;
  /** Requests that wait for the end of their saga. */
  readonly waiting: Map<string, Request[]>;
  readonly journal: Journal<Durable>;
}

export interface Coordinator {
  params: typeof params;
  state: State;
  messages: Request | JournalMessage | Durable;
  measures: 'compensated' | 'duration';
  conditions: (typeof CONDITIONS)[number];
}

export type Ctx = Context<Coordinator>;
