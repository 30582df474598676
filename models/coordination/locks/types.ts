/** The state, messages and measures of a node of the lock service. */
import {
  type Context,
  elapsed,
  type MeasuresSpec,
  type MeterSpec,
  type Request,
} from '../../../src/model/index.js';
import type { LocalLog } from '../../kit/local-log.js';
import type { LogMessage, ReplicatedLog } from '../../kit/replicated-log.js';
import type { params } from './params.js';
import type { Command, Listener, Table } from './table.js';

export type Log = ReplicatedLog<Command, Table> | LocalLog<Command, Table>;

interface Server {
  request(request: Request): void;
}

/** The part of a node that exists only while it leads; see `leader.ts`. */
export interface Leading extends Server, Listener {
  applied(command: Command, index: number): void;
  checkExpiry(): void;
  waitEnds(lock: string, id: number): void;
  resign(): void;
}

/** A node has either a log or independent locks. */
export interface State {
  log: Log | undefined;
  table: Table;
  role: 'leader' | 'follower';
  leader: Leading | undefined;
  independent: Server | undefined;
}

/** The utilisation is the share of the time for which the busiest lock is taken. */
export const LOCK: MeterSpec = { name: 'lock', capacity: 1 };

export const measures = {
  wait: elapsed({
    kind: 'duration',
    doc: 'time until a lock is acquired',
    never: 'the lock was not acquired',
  }),
  hold: elapsed({ kind: 'duration', doc: 'time for which a lock is held' }),
  expired: { kind: 'share', doc: 'locks that were freed by the end of their lease' },
} satisfies MeasuresSpec;

export interface Locks {
  params: typeof params;
  state: State;
  messages:
    | Request
    | LogMessage
    | { readonly kind: 'checkExpiry' }
    | { readonly kind: 'waitEnds'; readonly lock: string; readonly id: number };
  measures: keyof typeof measures;
  conditions: 'a lock is freed by the end of its lease' | 'a client finds a lock taken';
}

export type Ctx = Context<Locks>;
