/** The state and messages of a migration. */
import { type Duration, defineFaultEffect, type Request, type Ticket } from '../../../../src/model/index.js';
import type { MigrationSettings } from './settings.js';

/** The keys from `from` up to, but not including, `to`. */
export interface Rows {
  readonly from: number;
  readonly to: number;
}

export const NO_ROWS: Rows = { from: 0, to: 0 };

export interface Waiter {
  readonly request: Request;
  readonly resource: 'table lock' | 'backfill locks';
  readonly ticket: Ticket;
}

export interface Table {
  readonly operations: MigrationSettings['table'];
  /** Whether an ALTER holds the table or waits for it. */
  isClosed: boolean;
  /** The rows that a backfill holds or waits for. */
  locked: Rows;
  /** By the id of the request, oldest first. */
  readonly waiters: Map<number, Waiter>;
  /** The ids of the queries outside transactions that hold the table, oldest first. */
  readonly readers: Set<number>;
  /** Whether a lock was released since the waiters were last examined. */
  hasOpened: boolean;
}

/** The program that runs a migration. It is outside the database, so it survives a failover. */
export interface Tool {
  /** The time since the migration began. */
  elapsed(): Duration;
  /** The queries of the table that arrived during the migration. */
  queries: number;
  /** Whether the migration has an ALTER that has never got its lock. */
  awaitsLock: boolean;
  isDone: boolean;
  /** Whether the replica that applied an entry last has more rows to fill. */
  isReplaying: boolean;
  finish(): void;
  /** Reports that a replica is still working on the migration, or still locked by it. */
  prolong(): void;
}

export const migrationTool = defineFaultEffect<Tool>('databases/migrate');

/** The durable state of a migration. `isLocked` tells replicas that the primary holds the table. */
export interface Progress {
  readonly isLocked: boolean;
  readonly isAltered: boolean;
  readonly filled: number;
}

export const NOT_BEGUN: Progress = { isLocked: false, isAltered: false, filled: 0 };

/** A log entry of a migration, which updates `rows` rows. */
export interface MigrationCommand {
  readonly kind: 'migration';
  readonly progress: Progress;
  readonly rows: number;
}

export type MigrationMessage =
  | { readonly kind: 'migrate' }
  | { readonly kind: 'migrationTimer' }
  | { readonly kind: 'migrationPoll' }
  | { readonly kind: 'migrationWorked' };

/** What the session on the primary is doing. */
type Phase =
  | { readonly kind: 'ready' | 'paused' | 'awaiting table' | 'awaiting rows' }
  | { readonly kind: 'altering' | 'filling'; readonly ticket: Ticket }
  | { readonly kind: 'logging'; readonly command: MigrationCommand; readonly next: () => void };

export interface Session {
  phase: Phase;
  /** The progress of the open transaction. It is ahead of the durable progress until the commit. */
  isAltered: boolean;
  filled: number;
}

export interface Migration {
  readonly settings: MigrationSettings;
  readonly table: Table;
  tool: Tool | undefined;
  session: Session | undefined;
  /** On a replica: the time until which the replayed lock waits for the queries that hold the table. */
  replayWaitsUntil: Duration | undefined;
}
