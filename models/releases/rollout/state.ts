/** The state of a rollout controller. It is durable, as the status of a Deployment is. */
import {
  type Context,
  count,
  type DesiredChanged,
  duration,
  type InstanceChanged,
  type Instant,
  type NodeId,
  type Request,
  share,
  type WorkOutcomes,
} from '../../../src/model/index.js';
import type { params } from './params.js';
import type { Limits, ReplicaSet } from './replica-sets.js';

export interface Release {
  readonly version: string;
  /** The last version whose release was completed. */
  readonly previous: string;
  readonly beganAt: Instant;
  /** The cumulative outcomes at the start of the release. */
  readonly before: WorkOutcomes;
  /** The index of the current stage in `stages`. After the last stage, the version goes to all nodes. */
  step: number;
  bakeBeganAt?: Instant | undefined;
  /** When the gate is next checked. */
  checkAt: Instant;
  /** Set while the gate waits for more requests: the start of the window that it extends, and what it has seen. */
  shortage?: { readonly since: Instant; readonly detail: string } | undefined;
  /** The highest number of available nodes so far, and the time of the last progress. */
  available: number;
  progressAt: Instant;
  hasStalled?: true;
  /** The time at which the rollback began, and the time at which the version stopped serving requests. */
  abortedAt?: Instant;
  withdrawnAt?: Instant;
  /** When the release or its rollback was finished. */
  endedAt?: Instant;
}

export interface Durable {
  stable: string;
  /** The number of releases that have begun, and the latest release. */
  begun: number;
  release?: Release;
  sets: ReplicaSet[];
  /** The limits that applied when the replica sets were last resized. */
  limits?: Limits;
}

export interface State {
  readonly durable: Durable;
  readonly group: string;
  /** The configurations that are on their way to nodes. */
  readonly sent: Map<NodeId, Delivery>;
  isChecking: boolean;
  /** The counts that were last reported, as JSON. */
  reported: string;
}

export type Delivery = {
  readonly kind: 'deliver';
  readonly node: NodeId;
  readonly createdAt: Instant;
  readonly version: string;
};

export const measures = {
  'rolled-back': share('releases rolled back'),
  stalled: share('releases that stalled'),
  'failed-requests': { ...count('failed requests per release'), countsFailures: true },
  'budget-spent': { ...share('error budget spent per release'), isAmount: true, countsFailures: true },
  'time-to-detect': { ...duration('time to detect'), never: 'the release was not stopped' },
  'time-to-roll-back': {
    ...duration('time to roll back'),
    never: 'the version was still serving at the end',
  },
  duration: { ...duration('duration of the rollout'), never: 'the release was not completed' },
} as const;

export interface Rollout {
  params: typeof params;
  state: State;
  messages:
    | Request
    | InstanceChanged
    | DesiredChanged
    | Delivery
    | { readonly kind: 'wake' }
    | { readonly kind: 'check' };
  measures: keyof typeof measures;
}

export type Ctx = Context<Rollout>;
