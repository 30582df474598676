/** Parameters, state and messages of the coordinator of sagas. */
import {
  type Context,
  choice,
  duration,
  type Instant,
  type NodeId,
  nodes,
  type Request,
  ratio,
} from '../../../src/model/index.js';
import type { Journal, JournalMessage } from '../../kit/journal.js';
import { retryParams } from './events.js';
import type { Saga } from './flow.js';

export const params = {
  steps: nodes('The participants, in order'),
  pivot: nodes('The first step that cannot be undone. Later steps are repeated until they succeed'),
  style: choice(
    ['orchestrated', 'choreographed'],
    'orchestrated',
    'Whether this node calls each step, or each participant reacts to the event of the one before',
  ),
  events: nodes(
    'Choreographed: a queue that this group and all participants subscribe to; without it, events are sent directly',
  ),
  patience: duration(
    '2s',
    'Orchestrated: a step before the pivot is not tried again after this time, and the saga is compensated',
    { unlimited: true },
  ),
  ...retryParams,
  reusedKeys: ratio(
    '0%',
    'Share of the orders that carry the idempotency key of their session’s previous order',
  ),
  otherAmount: choice(
    ['reject', 'replay'],
    'reject',
    'For a known key with another amount or item: an error, or the first answer',
  ),
};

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
