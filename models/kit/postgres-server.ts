/**
 * The interface between the model `databases/postgres-server` and a real server, which `src/host/postgres` runs.
 *
 * Every call is synchronous, and returns only when no backend process is running any more. Bytes are strings with one
 * character per byte. Message formats: PostgreSQL manual, "Frontend/Backend Protocol".
 */

/** The name under which a program's host offers {@link OpenServer}. */
export const POSTGRES_LIBRARY = 'foretell:postgres';

/**
 * Returns the private server of a node group, with its database as the schema left it. Throws `UsageError` if PostgreSQL is
 * not installed, or if the schema has an error.
 */
export type OpenServer = (
  group: string,
  schema: string,
) => PostgresServer & { readonly catalogue: Catalogue };

/** If the schema is from a file, its last line is this comment and the path. */
export const FILE_COMMENT = '-- file: ';

/** What the schema has defined. */
export interface Catalogue {
  readonly roles: readonly string[];
  /** The SQL text of its functions, defaults, views and stored settings. */
  readonly definitions: string;
}

/** The times that SQL functions return, in µs of Unix time. */
export interface SqlClock {
  readonly transaction: number;
  readonly statement: number;
  readonly now: number;
}

/** A command is complete at `ReadyForQuery`, or after this number of responses if it ends with `Flush`. */
export type Awaited = 'ready' | number;

/** The state of a backend that has stopped running. */
export interface Progress {
  /** `waiting` is for a lock, and `sleeping` in `pg_sleep`. A backend that is `stuck` has run too long in real time. */
  readonly state: 'done' | 'waiting' | 'sleeping' | 'closed' | 'stuck';
  /** The messages that it has sent since its last progress. */
  readonly output: string;
  readonly waits: Waits;
  /** How many transactions with writes it has committed since its last progress, if the command `countsCommits`. */
  readonly commits?: number;
}

/** For each connection that has waited for a lock, the connections that still block it. With none, it can continue. */
export type Waits = ReadonlyMap<number, readonly number[]>;

/** `snapshot` identifies the committed state. It differs between two runs with the same seed. */
export type Rows =
  | { readonly rows: readonly string[]; readonly snapshot: string }
  | { readonly error: string; readonly isTableMissing?: true }
  | { readonly isLocked: true; readonly snapshot: string };

/** Connections are identified by numbers that the caller chooses. */
export interface PostgresServer {
  /** Starts a backend with this startup message. `seed` is between -1 and 1, and seeds its `random()`. */
  connect(id: number, startup: string, seed: number): Progress;
  send(id: number, bytes: string, awaited: Awaited, clock: SqlClock, countsCommits?: boolean): Progress;
  /** Lets a backend that waits or sleeps run again. If it `isCancelled`, its statement is interrupted first. */
  resume(id: number, isCancelled: boolean, clock: SqlClock): Progress;
  /** Ends a backend, and rolls back its transaction. */
  close(id: number): Waits;
  /** The same waits, but only for the connections that hold a lock, and not for those that are ahead in its queue. */
  waitsForHolders(): Waits;
  /** The connection whose backend has this process id. */
  connectionOf(pid: number): number | undefined;
  /** Whether the text has no syntax error. It is not executed. */
  isWellFormed(sql: string): boolean;
  /** Runs a query on committed data, outside all connections. Each row is a JSON object. */
  query(sql: string, now: number): Rows;
  /** How many transactions with writes have committed since the snapshot of a query. */
  commitsSince(snapshot: string): number;
}

/** The prefix of the notices by which the replacements of SQL functions call the simulator. */
export const NOTICE = 'foretell: ';

export interface Frame {
  readonly type: string;
  readonly body: string;
}

export const int16At = (bytes: string, at: number): number =>
  (bytes.charCodeAt(at) << 8) | bytes.charCodeAt(at + 1);

export const int32At = (bytes: string, at: number): number =>
  (int16At(bytes, at) << 16) | int16At(bytes, at + 2);

export const int32 = (value: number): string =>
  String.fromCharCode(value >>> 24, (value >>> 16) & 255, (value >>> 8) & 255, value & 255);

/** Encodes a message. The startup message has the empty type. */
export const encoded = ({ type, body }: Frame): string => `${type}${int32(body.length + 4)}${body}`;

/** Splits bytes into whole messages, and the beginning of the next one. */
export function framesIn(bytes: string): { readonly frames: readonly Frame[]; readonly rest: string } {
  const frames: Frame[] = [];
  let at = 0;
  while (at + 5 <= bytes.length) {
    const end = at + 1 + Math.max(4, int32At(bytes, at + 1));
    if (end > bytes.length) break;
    frames.push({ type: bytes[at]!, body: bytes.slice(at + 5, end) });
    at = end;
  }
  return { frames, rest: bytes.slice(at) };
}

/** A field of an error or a notice, such as `C` for its code and `M` for its message. */
export const fieldOf = ({ body }: Frame, code: string): string | undefined =>
  body
    .split('\0')
    .find((field) => field[0] === code)
    ?.slice(1);
