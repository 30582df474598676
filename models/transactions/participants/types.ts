/** Parameters, state and messages of the participants of sagas. */
import {
  type Context,
  choice,
  count,
  delays,
  duration,
  flag,
  type Instant,
  type Json,
  type Request,
  ratio,
} from '../../../src/model/index.js';
import type { Journal, JournalMessage } from '../../kit/journal.js';
import { retryParams } from '../saga/events.js';
import type { Result, Saga } from '../saga/flow.js';

const unlimited = { unlimited: true };

export const params = {
  service: delays('1ms', 'Time for a request, or by do, confirm, undo, release and read'),
  servers: count('unlimited', 'Requests in progress at the same time', { min: 1, ...unlimited }),
  available: count('unlimited', 'What each key has at first: units of an item, or money of an account', {
    min: 0,
    ...unlimited,
  }),
  refuses: ratio('0%', 'Share of the steps that are refused for another reason, such as a declined card'),
  expiresAfter: duration(
    'unlimited',
    'A step before the pivot is a reservation, which is undone unless it is confirmed in this time',
    unlimited,
  ),
  lateConfirm: choice(
    ['refuse', 'accept'],
    'refuse',
    'The answer to the confirmation of an expired reservation',
  ),
  compensation: choice(
    ['commutative', 'restore'],
    'commutative',
    'Whether a compensation gives back what the step took, or writes the value from before the step',
  ),
  semanticLock: flag(
    false,
    'Whether other sagas and reads of a key are turned away until its saga has ended',
  ),
  keysKept: duration(
    'unlimited',
    'How long an idempotency key is remembered; a later retry takes effect again',
    unlimited,
  ),
  ...retryParams,
};

/** What a participant knows of one saga. */
export interface Step {
  readonly id: string;
  readonly key: Json;
  /** `reserved` can expire, `held` can be undone. `void`: refused, expired or undone. */
  readonly status: 'reserved' | 'held' | 'final' | 'void';
  readonly amount: number;
  /** The row's `taken` before the step. */
  readonly before: number;
  readonly at: Instant;
}

export interface Row {
  readonly taken: number;
  /** Number of steps that are reserved or held. */
  readonly open: number;
}

/** One local transaction, as a record of the log. */
export interface Change {
  readonly step?: Step;
  /** The new value of the step's row. */
  readonly taken?: number;
  /** An event enters the outbox, or leaves it. */
  readonly event?: Saga;
  readonly sent?: Saga;
}

export type Durable =
  | {
      readonly kind: 'committed';
      readonly id: string;
      readonly net: number;
      readonly request?: Request;
      readonly result?: Result;
    }
  | { readonly kind: 'publish'; readonly event: Saga };

export interface State {
  /** What a step takes; `undefined`: the amount of the order. */
  readonly unit: number | undefined;
  readonly rows: Map<Json, Row>;
  readonly steps: Map<string, Step>;
  /** By saga: the sum of its changes to rows. Only claims use it. */
  readonly nets: Map<string, number>;
  /** By saga: the version of the last event that this node produced, and that event until it is acknowledged. */
  readonly versions: Map<string, number>;
  readonly outbox: Map<string, Saga>;
  readonly journal: Journal<Durable>;
}

export interface Participant {
  params: typeof params;
  state: State;
  messages: Request | JournalMessage | Durable | { readonly kind: 'expire'; readonly id: string };
  measures: 'held' | 'unfinished' | 'expired';
  resources: 'servers';
  conditions: 'a step arrives again' | 'a reservation expires' | 'a step meets a lock';
}

export type Ctx = Context<Participant>;
