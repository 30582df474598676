/** Parameters, state and messages of the participants of sagas. */

import {
  asFact,
  type Context,
  change,
  choice,
  count,
  duration,
  flag,
  type Instant,
  type Json,
  type Request,
  ratio,
  withChanges,
} from '../../../src/model/index.js';
import { queryTimeAt } from '../../kit/facts.js';
import type { Journal, JournalMessage } from '../../kit/journal.js';
import { IF_STATED, noChanges, shared } from '../../kit/params.js';
import { retryParams } from '../saga/events.js';
import type { Result, Saga } from '../saga/flow.js';

const unlimited = { unlimited: true };

const definitions = {
  service: {
    ...asFact(
      shared.serviceByOperation('1ms', 'It can be set separately for do, confirm, undo, release and read'),
      queryTimeAt('servers'),
    ),
    ownKeys: ['do', 'confirm', 'undo', 'release'],
  },
  threads: shared.threads('unlimited'),
  available: count(
    'unlimited',
    'Initial quantity for each key: the units of an item, or the balance of an account',
    {
      min: 0,
      ...unlimited,
    },
  ),
  rejectShare: ratio(
    '0%',
    'Share of the saga steps that are rejected even if enough is available, as with a declined card',
  ),
  expiresAfter: duration(
    'unlimited',
    'The time after which a step is undone unless the saga has confirmed it. It applies only to steps before the pivot, which then act as reservations',
    unlimited,
  ),
  lateConfirm: choice(
    ['refuse', 'accept'],
    'refuse',
    'Whether the confirmation of an expired reservation is refused or accepted',
  ),
  compensation: choice(
    ['commutative', 'restore'],
    'commutative',
    'Whether a compensation adds back what the step took (commutative) or writes the value from before the step (restore)',
  ),
  semanticLock: flag(
    false,
    'Whether a saga locks its key until it ends, so that reads and other sagas are rejected',
  ),
  idempotencyKeyTtl: duration(
    'unlimited',
    'Time for which an idempotency key is stored. A retry after this time takes effect again',
    unlimited,
  ),
  ...retryParams,
};

export const params = withChanges(definitions, {
  service: change.work(),
  threads: change.limit('servers'),
  expiresAfter: [
    change.more('errors'),
    change.less('faults', { ifStated: true, start: '10s', givesUp: 'reservations of slow sagas' }),
  ],
  lateConfirm: change.to('refuse', 'safety'),
  compensation: change.to('commutative', 'safety'),
  semanticLock: [
    change.to(true, 'safety'),
    change.to(false, 'errors', { givesUp: 'isolation between sagas' }),
  ],
  idempotencyKeyTtl: change.to('unlimited', 'safety'),
  randomBackoff: [change.less('latency', IF_STATED), change.more('retries', IF_STATED)],
  ...noChanges('available', 'rejectShare'),
});

/** A participant's record of one saga. */
export interface Step {
  readonly id: string;
  readonly key: Json;
  /**
   * A `reserved` step can expire, and a `held` step can be undone. A `void` step was refused, has expired or was
   * undone.
   */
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
  /** The event that this change adds to the outbox. `sent` removes an event from the outbox. */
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
  /** The amount that each step takes. If `undefined`, a step takes the amount of the order. */
  readonly unit: number | undefined;
  readonly rows: Map<Json, Row>;
  readonly steps: Map<string, Step>;
  /** The sum of each saga's changes to rows. It is used only to check expectations. */
  readonly nets: Map<string, number>;
  /**
   * For each saga, the version of the last event that this node produced. `outbox` holds that event until it is
   * acknowledged.
   */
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
  conditions:
    | 'a step arrives again'
    | 'a reservation expires'
    | 'a step finds its key locked by an unfinished saga';
}

export type Ctx = Context<Participant>;
