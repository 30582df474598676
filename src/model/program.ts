/**
 * The interface between the simulator and a program, which is real code that runs as a node or as a client's driver.
 *
 * A {@link Machine} offers what an operating system would: clocks, timers, a disk, host names and TCP connections.
 * `sim/programs` implements it, and `host/programs` runs JavaScript and WASI modules on it.
 */
import type { Json } from '../kernel/json.js';
import type { Duration, Instant } from '../kernel/time.js';
import type { NodeId, Reply, Request, RequestSpec } from './message.js';

/** The Unix time that programs see when the wall clock reads 0. */
export const EPOCH_MS = Date.UTC(2025, 0, 1);

/** The contents of files, by their paths relative to the program's working directory. */
export type ProgramFiles = Readonly<Record<string, string | { readonly base64: string }>>;

export interface Program {
  /** Identifies the bundled code and the Node.js version. It is recorded with a failure. */
  readonly build: string;
  /** The length of the bundled code. Hunts estimate the work of a start from it. */
  readonly size: number;
  /** Starts the program on a node that has just started, or as the driver of a client. A WASI module has no sockets, and lacks this. */
  start?(machine: Machine, files?: ProgramFiles): RunningProgram;
  /** Starts the program on a node that communicates through its standard streams. */
  startOnStdio(machine: Machine, streams: Streams, files?: ProgramFiles): StdioProgram;
  /** Calls `work`, which runs a limited number of events. Returns `undefined` if it had to be aborted. */
  watch<T>(work: () => T): T | undefined;
  /** Loads a module that Foretell depends on, such as a protocol parser. Scenarios without programs never load it. */
  library(name: string): unknown;
}

export interface RunningProgram {
  /** Handles a request from a model. A driver performs the operation against the node with the name `host`. */
  request(request: Request, host: string, respond: (outcome: Outcome) => void): void;
}

export interface StdioProgram {
  /** Appends to the standard input, and runs the program until it waits. */
  input(text: string): void;
  /** Ends the process, and frees its memory. */
  end(): void;
}

/** Receives what a program writes. */
export interface Streams {
  /** Identifies the run. The processes of a run are stopped when another run of their thread starts one. */
  readonly run: object;
  /** The time until the process starts. */
  readonly startDelay: Duration;
  writeOutput(text: string): void;
  writeError(text: string): void;
  /** The program has done all that it can do at this instant. */
  paused(): void;
  /** The process has ended by itself. `how` follows the name of its node, as in `exited with code 2`. */
  ended(how: string): void;
}

/** The outcome of a request. */
export interface Outcome extends Pick<Reply, 'value' | 'error' | 'failure' | 'code'> {
  readonly status: Exclude<Reply['status'], 'redirect'>;
}

/** The client operation that led to an event. It serves only to explain a run. */
export interface Origin {
  readonly session: number;
  readonly key: Json;
  /** When the operation reached the first program. */
  readonly at: Instant;
}

/** The target of a host name: a node that accepts TCP connections, a modelled group, or one node of such a group. */
export type Address =
  | {
      readonly kind: 'program';
      readonly node: NodeId;
      /** The only port of a model that has a protocol of its own. */
      readonly port?: number | undefined;
    }
  | {
      readonly kind: 'model';
      readonly nodes: readonly NodeId[];
      /** The operations that the model lists. `undefined` for models that accept any, such as proxies. */
      readonly operations: readonly string[] | undefined;
    };

/** What a program does to a file or a folder. Bytes are strings with one character per byte. */
export type FileEdit =
  | { readonly kind: 'creation' | 'removal' | 'attributes' }
  | { readonly kind: 'rename'; readonly to: string }
  | { readonly kind: 'truncation'; readonly size: number }
  | { readonly kind: 'write'; readonly position: number; readonly bytes: string };

/** An edit with its file, and the attributes that the file has afterwards. */
export type FileChange = FileEdit & {
  /** The number of the file, which a rename does not change. */
  readonly file: number;
  readonly path: string;
  readonly mode: number;
  readonly modifiedMs: number;
};

/** The operating system of one node, from its start to its next crash. After the crash, its methods have no effect. */
export interface Machine {
  /** The node's host name, such as `web-2`. */
  readonly host: string;
  readonly env: Readonly<Record<string, string>>;
  /** The origin of the current event. New timers, connections and calls inherit it. */
  origin: Origin | undefined;
  /** Whether the machine belongs to a client. */
  readonly isDriver: boolean;
  /** Whether {@link log} records anything. */
  readonly isLogging: boolean;
  wallClock(): Instant;
  monotonicClock(): Duration;
  random(): number;
  /** Calls `run` after a delay on the node's clock. */
  after(delay: Duration, run: () => void): void;
  /** Tells hunts about the length of a timer, so that they can generate faults that outlast it. */
  noteTimer(length: Duration): void;
  /** The changes of files that the node's disk has kept, the oldest first. */
  fileChanges(): readonly FileChange[];
  changeFile(change: FileChange): void;
  /** Makes a file durable. A blocking sync takes no time, because an event cannot wait. */
  syncFile(file: number, isBlocking: boolean, done: () => void): void;
  /** The name of a node in the log, such as `web/2`. */
  nameOf(node: NodeId): string;
  /** The name of a group resolves to a random member if it runs a program. Returns `undefined` for an unknown name. */
  resolve(host: string): Address | undefined;
  /** Opens a connection. Data that is written before the handshake ends is sent afterwards. */
  connect(node: NodeId, events: SocketEvents, port?: number): Socket;
  /** Accepts connections from now on. Before that, and on a port that is not open, they are refused. */
  listen(accept: Accept, isOpen?: (port: number) => boolean): void;
  /** Opens a connection within the node, without the network. `accept` receives the other end. */
  pipe(events: SocketEvents, accept: Accept): Socket;
  /** Calls modelled nodes under the group's call policy. Proxies get no default timeout. */
  call(
    to: Address & { kind: 'model' },
    request: RequestSpec,
    done: (outcome: Outcome, from?: NodeId) => void,
  ): void;
  /** The failure that a `fail` fault imposes on a request that has just arrived on the socket, if any. */
  imposedFailure(socket: Socket): Reply['failure'];
  log(line: LogLine): void;
  /** Crashes the node, which restarts a second later. An `exception` also fails the run. */
  exit(exception?: string): void;
  /** Ends the run as inconclusive. `what` continues a sentence that begins with the name of the group. */
  giveUp(what: string): void;
}

/** The default port of a connection. */
export const HTTP_PORT = 80;

export type Accept = (socket: Socket) => SocketEvents;

/** One end of a TCP connection. Bytes are strings with one character per byte. */
export interface Socket {
  /** The node at the other end. */
  readonly peer: NodeId;
  /** Whether both ends are on the same node. */
  readonly isLocal: boolean;
  /** The number of the connection, which both ends share. */
  readonly connection: number;
  /** The port to which the connection was opened. */
  readonly port: number;
  /** Whether the peer has so much unread data that the writer should wait for `drained`. */
  readonly isFull: boolean;
  /** The error that has broken the connection. It is set at once, whereas the `error` event follows any unread data. */
  readonly failure: Parameters<SocketEvents['error']>[0] | undefined;
  write(bytes: string): void;
  /** Returns a test of whether the peer's end has closed without reading anything that is written from now on. */
  watchNextWrite(): () => boolean;
  /** Sends the end of the stream after the data written so far, and continues to receive. */
  end(): void;
  /** Holds back the events `data`, `end` and `error`, or releases them. */
  pause(isPaused: boolean): void;
  /**
   * Closes the connection and stops receiving. Sends a reset if `isReset` is set. Otherwise ends the stream after the
   * data written so far.
   */
  close(isReset?: boolean): void;
}

export interface SocketEvents {
  connected?(): void;
  data(bytes: string): void;
  drained?(): void;
  /** The peer has ended its stream. */
  end(): void;
  error(code: 'ECONNREFUSED' | 'ECONNRESET' | 'ETIMEDOUT'): void;
}

/** The details of a log line about an SQL statement. */
export interface LoggedSql {
  readonly connection: number;
  /** The number of the transaction within its connection. */
  readonly transaction: number;
  readonly statement: string;
  readonly result: string;
  /** Its parameters, its literals and the values that it returned, as text. */
  readonly values?: readonly (string | null | undefined)[];
  /** Whether it returned or changed a row. */
  readonly hasRows?: boolean;
  readonly isWrite?: boolean;
  /** The connections for which it begins to wait. Its next line `hasWaited`. */
  readonly blockers?: readonly number[];
  readonly hasWaited?: boolean;
  /** Whether its transaction ends with it. */
  readonly hasEnded?: boolean;
  /** Set for a commit. The answer is known only after the run. */
  readonly isReplyLost?: () => boolean;
}

/** A line in the log of a node. */
export interface LogLine {
  /** What the node does, without its name, as in `receives GET /items/3`. */
  readonly text: string;
  /** The text with all of the content that `text` shortens. A trace shows it. */
  readonly wholeText?: string;
  /**
   * A `detail` of a driver is left out of a counterexample, and `output` is what a program prints. An `effect` is a
   * command that a store runs, a `failure` is a call that ends without a response, and an `exception` is an uncaught
   * exception.
   */
  readonly level: 'detail' | 'output' | 'normal' | 'effect' | 'failure' | 'lifecycle' | 'exception';
  /** The text without the result, by which the same action is recognised in another run. The default is the whole text. */
  readonly action?: string;
  /** Set for a command that could have changed data, and did not. A short counterexample omits it first. */
  readonly hasNoEffect?: boolean;
  /** Whether the node sends a request or a response. */
  readonly isMessage?: true;
  /** The default is the origin of the current event. */
  readonly origin?: Origin | undefined;
  /** The node whose message caused this line. */
  readonly from?: NodeId | undefined;
  /** The node to which this line sends a message. */
  readonly to?: NodeId | undefined;
  /** Set for a statement that a database runs. A counterexample shows those of each connection side by side. */
  readonly sql?: LoggedSql;
}
