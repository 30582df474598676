/** The state and the messages of the HTTP proxy. Times are readings of the node's monotonic clock. */
import type { Context, Duration, Request, Ticket } from '../../../src/model/index.js';
import type { Cache } from '../../kit/cache.js';
import type { params } from './params.js';
import type { ProgramDefaults } from './programs.js';
import type { Response } from './response.js';

/** A stored response. */
export interface Copy {
  /** `undefined` for a marker that the URL is uncacheable (Varnish: hit-for-miss). */
  readonly response: Response | undefined;
  readonly storedAt: Duration;
  /** How long its fetch took. */
  readonly took: Duration;
  /** When its age was 0. */
  readonly bornAt: Duration;
  readonly freshUntil: Duration;
  /** The times until which the copy is served during a refresh, instead of a 5xx, and instead of a failed fetch. */
  readonly graceUntil: Duration;
  readonly ifErrorUntil: Duration;
  readonly ifDownUntil: Duration;
}

/** A pending request for a cached operation. */
export interface Read {
  readonly request: Request;
  readonly url: string;
  readonly arrivedAt: Duration;
  /** Whether the read has waited for any fetch, and how many fetches of other reads it has waited for to completion. */
  waited: boolean;
  rounds: number;
  mayWait: boolean;
  fetched: boolean;
}

export interface Fetch {
  readonly read: Read;
  readonly flight: Flight;
  readonly beganAt: Duration;
  /** `background`: the client already has its response. `bypass`: the fetch neither reads nor changes the cache. */
  readonly mode: 'foreground' | 'background' | 'bypass';
  /** The expired copy or the marker that its client found. */
  readonly found: Copy | undefined;
}

export interface Waiter {
  readonly id: number;
  readonly read: Read;
  readonly flight: Flight;
  readonly ticket: Ticket;
}

/** The fetches in progress for one URL. */
export interface Flight {
  fetches: number;
  /** The fetches that other requests wait for, and when the latest one began. */
  readonly locks: Set<Fetch>;
  lockedAt: Duration;
  readonly waiters: Set<Waiter>;
}

export interface State {
  readonly programDefaults: ProgramDefaults;
  readonly cached: readonly string[];
  /** By URL. The newest copy is the last; only Varnish keeps several. */
  readonly store: Cache<{ copies: Copy[]; usedAt: Duration }>;
  /** Keyed by URL. An invalidation removes the flight, so that its responses are not stored. */
  readonly flights: Map<string, Flight>;
  /** By id, for messages. */
  readonly fetches: Map<number, Fetch>;
  readonly waiters: Map<number, Waiter>;
  nextId: number;
}

export interface HttpProxy {
  params: typeof params;
  state: State;
  messages: Request | { kind: 'fetch'; id: number } | { kind: 'poll'; id: number; request?: Request };
  measures: 'hit' | 'fetch' | 'wait' | 'stale' | 'age';
  resources: 'queue';
}

export type Ctx = Context<HttpProxy>;
