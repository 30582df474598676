/** The state and the messages of the load balancer. */
import type {
  CallResult,
  Context,
  Duration,
  Fifo,
  Meter,
  NodeId,
  Policy,
  Relayed,
  Request,
  Ticket,
} from '../../../src/model/index.js';
import type { params } from './params.js';
import type { NamedCandidate, RequestPicker } from './pick/picker.js';

export interface Server extends NamedCandidate {
  readonly id: NodeId;
  /** Index of its priority level. */
  readonly level: number;
  /** The weight in the scenario. */
  readonly configured: number;
  /** The weight after an administrator's changes, before health and slow start apply. */
  nominal: number;
  /** Requests in progress, and the limit on them. */
  active: number;
  limit: number;
  idleConnections: number;
  /** Attempts since `imbalance` was last measured. */
  attempts: number;
  readonly queue: Queue;
  admin: 'enabled' | 'draining' | 'disabled';
  /** The verdict of active checks, and the number of checks in a row that contradict it. */
  passing: boolean;
  streak: number;
  fails: number;
  ejected: boolean;
  /** Number of ejections in quick succession, and when the last one ended. */
  ejections: number;
  returnedAt: Duration;
  /** Like nginx: the last failure, and the last failure or trial, in whole seconds of the wall clock. */
  failedAt: number;
  checkedAt: number;
  /** Whether it was healthy and not disabled at the last update. */
  up: boolean;
  /** Time spent in slow start; `undefined` outside of one. */
  warming: Duration | undefined;
}

/** Servers of the same priority. */
export interface Level {
  readonly servers: readonly Server[];
  readonly picker: RequestPicker<Server>;
  /** Number of servers in rotation. */
  usable: number;
  /** Its share of new requests, 0..1. */
  share: number;
}

/** A request in the balancer. */
export interface Job {
  readonly request: Request;
  /** Its ticket under `maxRequests`. */
  readonly ticket: Ticket | undefined;
  /** The server at which it holds a slot. */
  server: Server | undefined;
  /** When it took that slot, if slots are measured by server. */
  since: Duration;
  /** The server of each failed attempt. */
  readonly tried: Server[];
  /** The least certain result of those attempts. */
  result: CallResult | undefined;
}

/** Why an attempt failed. After `refused` and `unreachable` the server does not have the request. */
export type Failure = NonNullable<Relayed['broken']> | 'unreachable' | 'error';

export interface Queue {
  length: number;
  /** Keyed by priority. Abandoned entries stay until they reach the head. */
  readonly lines: Map<number, Fifo<Place>>;
}

/** A job's place in a queue. */
export interface Place {
  readonly number: number;
  readonly job: Job;
  /** The server that it waits for; `undefined` in the common queue. */
  readonly server: Server | undefined;
  readonly since: Duration;
  readonly ticket: Ticket;
  waiting: boolean;
}

/** A client's connection or cookie. */
export interface Binding {
  server: Server | undefined;
  requests: number;
  usedAt: Duration;
}

/** The resource `connection slots`. */
export interface Slots {
  readonly meter: Meter;
  /** Whether requests wait for a specific server. If so, the busiest server is measured instead of the sum. */
  readonly isByServer: boolean;
  taken: number;
  waiting: number;
}

export interface State {
  /** Only with `maxConnections`. */
  readonly slots: Slots | undefined;
  readonly servers: ReadonlyMap<NodeId, Server>;
  readonly levels: readonly Level[];
  readonly queue: Queue;
  readonly places: Map<number, Place>;
  nextPlace: number;
  readonly bindings: Map<NodeId, Binding>;
  /** The sum of the servers' `attempts`. */
  attempts: number;
  panic: boolean;
  /** The error of the last check that took a server out. */
  checkError: string | undefined;
  readonly policies: Readonly<Record<'connect' | 'request' | 'check', Partial<Policy>>>;
}

export interface LoadBalancer {
  params: typeof params;
  state: State;
  messages:
    | Request
    | { readonly kind: 'irrevocable'; readonly request: Request }
    | { readonly kind: 'dequeued'; readonly request: Request; readonly place: number }
    | { readonly kind: 'queue-timeout'; readonly place: number }
    | { readonly kind: 'check'; readonly server: NodeId }
    | { readonly kind: 'ejection-over'; readonly server: NodeId }
    | { readonly kind: 'slow-start'; readonly server: NodeId }
    | { readonly kind: 'idle'; readonly client: NodeId };
  measures: 'imbalance';
  /** `queue` and `requests`, each only if the parameters need it. */
  resources: string;
}

export type Ctx = Context<LoadBalancer>;
