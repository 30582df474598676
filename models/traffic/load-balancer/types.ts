/** The state and the messages of the load balancer. */
import type {
  CallerConnection,
  CallResult,
  ConnectionFailure,
  Context,
  Duration,
  EndpointsChanged,
  Fifo,
  Meter,
  NodeId,
  Policy,
  Request,
  SessionsChanged,
  Ticket,
} from '../../../src/model/index.js';
import type { params } from './params.js';
import type { RequestPicker, RingCandidate } from './pick/picker.js';

export interface Server extends RingCandidate {
  readonly id: NodeId;
  readonly name: string;
  index: number;
  /** Whether the balancer has the server in its list. This is always true in a group of fixed size. */
  listed: boolean;
  /** Whether its health checks are running. */
  isChecked: boolean;
  /** The index of the server's priority level. */
  readonly level: number;
  /** The weight in the scenario. */
  readonly configured: number;
  /** The weight after an administrator's changes, before health and slow start apply. */
  nominal: number;
  /** The number of requests in progress and sessions at this server. */
  active: number;
  /** The maximum number of concurrent requests at this server. */
  limit: number;
  /** The sessions that the server has accepted, and how many of them have been reported or given up. */
  accepted: number;
  reported: number;
  /** Whether it is a DNS name, which stands for any number of nodes. */
  readonly isName: boolean;
  /** Attempts since `imbalance` was last measured. */
  attempts: number;
  readonly queue: Queue;
  admin: 'enabled' | 'draining' | 'disabled';
  /**
   * Whether the server passes its active health checks. `streak` counts the consecutive checks with the opposite
   * result.
   */
  passing: boolean;
  streak: number;
  fails: number;
  ejected: boolean;
  /** The number of recent ejections. The duration of the next ejection grows with this number. */
  ejections: number;
  /** The time at which the last ejection ended. */
  returnedAt: Duration;
  /** The wall-clock second of the last failure. Used only with `like: nginx`. */
  failedAt: number;
  /** The wall-clock second of the last failure or trial request. Used only with `like: nginx`. */
  checkedAt: number;
  /** Whether the server was healthy and not disabled at the last update. */
  up: boolean;
  /** The time spent in slow start so far, or `undefined` if the server is not in slow start. */
  warming: Duration | undefined;
}

/** Servers of the same priority. */
export interface Level {
  servers: readonly Server[];
  picker: RequestPicker<Server>;
  /** Number of servers in rotation. */
  usable: number;
  /** This level's share of new requests, from 0 to 1. */
  share: number;
}

/** A request in the balancer. */
export interface Job {
  readonly request: Request;
  readonly client: Client | undefined;
  /** The request's ticket for the concurrency limit `maxRequests`. */
  readonly ticket: Ticket | undefined;
  /** The server at which the request holds a slot. */
  server: Server | undefined;
  /** The time at which the request took its slot. Set only if slots are measured per server. */
  since: Duration;
  /** The server of each failed attempt. */
  readonly tried: Server[];
  /** The result to send to the client. An unknown outcome is kept even if a later attempt definitely fails. */
  result: CallResult | undefined;
}

/** The reason why an attempt failed. `refused` and `unreachable` mean that the server never received the request. */
export type Failure = ConnectionFailure | 'error';

export interface Queue {
  length: number;
  /** One FIFO queue per priority. Abandoned entries stay until they reach the head. */
  readonly byPriority: Map<number, Fifo<Place>>;
}

/** A job's place in a queue. */
export interface Place {
  readonly number: number;
  readonly job: Job;
  /** The server that the job waits for, or `undefined` if the job is in the common queue. */
  readonly server: Server | undefined;
  readonly since: Duration;
  readonly ticket: Ticket;
  waiting: boolean;
}

/** A connection or a cookie. */
export interface Client {
  readonly key: number;
  /** Missing for a cookie and for an implied connection. */
  readonly connection: CallerConnection | undefined;
}

export interface Binding {
  readonly connection: Client['connection'];
  server: Server | undefined;
  requests: number;
  usedAt: Duration;
}

/** The resource `connection slots`. */
export interface Slots {
  readonly meter: Meter;
  /** Whether requests wait for a specific server. If so, the busiest server is measured instead of the sum. */
  readonly isByServer: boolean;
  /** The number of servers among which `taken` is divided for the meter. It is 1 if the meter covers all servers. */
  divisor: number;
  taken: number;
  waiting: number;
}

export interface State {
  /** The state of the resource `connection slots`. Defined only if `maxConnections` is set. */
  readonly slots: Slots | undefined;
  /**
   * `known` holds all nodes of the upstream groups. `servers` holds the nodes that are in the balancer's current list.
   */
  readonly known: ReadonlyMap<NodeId, Server>;
  servers: ReadonlyMap<NodeId, Server>;
  readonly levels: readonly Level[];
  readonly queue: Queue;
  readonly places: Map<number, Place>;
  nextPlace: number;
  readonly bindings: Map<Client['key'], Binding>;
  /** The sum of the servers' `attempts`. */
  attempts: number;
  panic: boolean;
  /** The error from the last health check that took a server out of rotation. */
  checkError: string | undefined;
  readonly policies: Readonly<Record<'request' | 'name' | 'tunnel' | 'check', Partial<Policy>>>;
}

export interface LoadBalancer {
  params: typeof params;
  state: State;
  messages:
    | Request
    | EndpointsChanged
    | SessionsChanged
    | { readonly kind: 'irrevocable'; readonly request: Request }
    | { readonly kind: 'dequeued'; readonly request: Request; readonly place: number }
    | { readonly kind: 'queue-timeout'; readonly place: number }
    | { readonly kind: 'check'; readonly server: NodeId }
    | { readonly kind: 'ejection-over'; readonly server: NodeId }
    | { readonly kind: 'slow-start'; readonly server: NodeId }
    | { readonly kind: 'idle'; readonly client: number }
    | { readonly kind: 'connection-ended'; readonly id: number }
    | { readonly kind: 'session-due'; readonly server: NodeId; readonly number: number };
  measures: 'imbalance';
  /** The resources are `queue` and `requests`. Each exists only if the parameters need it. */
  resources: string;
}

export type Ctx = Context<LoadBalancer>;
