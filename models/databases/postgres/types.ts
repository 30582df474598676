/** The state of the model `databases/postgres-server`. */
import {
  type Context,
  defineChannel,
  type ReportedError,
  type Request,
  type ServerHost,
  type Socket,
  structured,
  withChanges,
} from '../../../src/model/index.js';
import { noChanges } from '../../kit/params.js';
import {
  type Awaited,
  FILE_COMMENT,
  type Frame,
  type OpenServer,
  type SqlClock,
} from '../../kit/postgres-server.js';
import type { Statement } from './sql.js';
import type { Timeouts } from './timeouts.js';

const definitions = {
  schema: structured(
    'The path of a file that ends in `.sql`, or SQL text. psql runs it once, and each run begins with the resulting database',
    (given) => given.textOrFile('.sql', FILE_COMMENT),
    'file or text',
  ),
};

export const params = withChanges(definitions, noChanges('schema'));

export interface Postgres {
  params: typeof params;
  state: State;
  messages: Request;
  conditions: 'a statement waits for a lock';
}

export type Ctx = Context<Postgres>;

export interface State {
  /** `undefined` in a scenario without programs. */
  running: Running | undefined;
}

/** The server from the start of its node to the next crash. */
export interface Running {
  readonly server: ReturnType<OpenServer>;
  readonly ctx: Ctx;
  readonly host: ServerHost;
  readonly sessions: Map<number, Session>;
  readonly mistakes: Mistakes;
  /** The simulated time at which the clock was last read, in µs, and how often it has been read at that time. */
  readonly reading: { at: number; times: number };
}

/** The statements that never succeed because they are wrong. It outlasts crashes; see `mistakes.ts`. */
export interface Mistakes {
  /** @param tags the tags of the statements that have completed */
  noteCommand(connection: number, command: Command, tags: readonly string[]): void;
  noteEnd(connection: number, isCommitted: boolean): void;
  readonly list: () => readonly ReportedError[];
}

/** One connection, and its backend process. */
export interface Session {
  /** The number of the connection within the run, from 1. */
  readonly id: number;
  readonly socket: Socket;
  readonly timeouts: Timeouts;
  /** The SQL text of its prepared statements, by name. */
  readonly statements: Map<string, string>;
  /** The commands that have arrived and not begun. */
  readonly queue: Command[];
  /** The command that is about to begin, or that waits. */
  current: Command | undefined;
  /** `I` outside a transaction block, `T` within one, and `E` within one that has failed. */
  status: string;
  /** Whether its last command ended without Sync, so that its implicit transaction is still open. */
  isUnsynced: boolean;
  /** After an error, the server ignores messages until Sync. This is the response that the Sync will get. */
  afterError: Frame | undefined;
  isListening: boolean;
  /** Whether the client has closed the connection. The backend notices that only between commands. */
  isAbandoned: boolean;
  clock: SqlClock;
  /** Counts its transactions, so that a timer can recognise its own. */
  transactions: number;
  last: Command | undefined;
}

/** The messages up to a Query, Sync or Flush, or those of one transaction among them. */
export interface Part {
  readonly frames: readonly Frame[];
  /** Where its text begins within the client's Query message. */
  readonly offset: number;
  /** Whether another part follows. The client expects `ReadyForQuery` only after the last, and an error skips the others. */
  readonly isPartial: boolean;
}

/** A part that runs without interruption, unless it waits. */
export interface Command extends Part {
  /** The statements that it executes. */
  readonly statements: readonly Statement[];
  readonly awaited: Awaited;
  /** Runs work so that logs attribute it to the operation that sent the command. */
  attributed(work: () => void): void;
  /** The messages that the backend has sent so far. */
  readonly output: Frame[];
  wait: Wait | undefined;
  /** The error that replaces the one of a cancelled statement, if the simulator has cancelled it. */
  interruption: SqlError | undefined;
}

/** One wait of a command. A command that gets its lock and waits again has a new one. */
export interface Wait {
  /** The connections that block it. There are none if it sleeps, or if it has been granted its lock. */
  blockers: readonly number[];
}

export interface SqlError {
  readonly code: string;
  readonly message: string;
  readonly detail?: string;
}

export interface Ending {
  readonly connection: number;
  readonly isCommitted: boolean;
  /** The number of commits just before this one, whose states could not be observed. */
  readonly unseen: number;
}

/** A transaction has ended, so the committed data may have changed. */
export const commits = defineChannel<Ending>('databases/commits');

/** A backend is about to run. The event says whether it may commit. */
export const beforeCommand = defineChannel<boolean>('databases/before-command');
