/**
 * The border between a program's context and the simulator.
 *
 * The files in this folder run inside the context. Objects of the host fail `instanceof` there, and its promises never
 * settle during a run. The host therefore offers only synchronous functions, and the runtime never hands their objects
 * to the program. Bytes are strings with one character per byte.
 */
import type { FileChange } from '../../../model/program.js';
import type { native } from '../native.js';

/** The working directory of every program. */
export const FOLDER = '/app';
/** The writable folder, which is on the node's disk. */
export const DATA = '/data';

/** A file or a folder. `unsent` is a part of a package that a worker has not received. */
export type Entry =
  | { readonly kind: 'file'; readonly bytes: string }
  | { readonly kind: 'folder'; readonly names: readonly string[] }
  | { readonly kind: 'unsent' };

type HeaderList = readonly string[];
export type Content = string | Uint8Array | undefined;

export interface Host {
  readonly native: typeof native;
  readonly hostname: string;
  /** The environment variables as JSON. */
  readonly env: string;
  /** The path of the program's entry point. */
  readonly entry: string;
  /** Optional packages that are not installed. */
  readonly missing: readonly string[];
  /** The paths of the modules that ask for their own location. */
  readonly located: readonly string[];
  readonly files: HostFiles;
  readonly disk: HostDisk;
  readonly client: HostClient;
  readonly server: HostServer;
  readonly network: HostNetwork;
  /** The wall clock in milliseconds since 1970. */
  now(): number;
  /** The monotonic clock in nanoseconds. */
  uptime(): number;
  random(): number;
  /** Counts a call of the runtime. Returns true if the current event has made too many. */
  isLooping(): boolean;
  setTimer(id: number, ms: number): void;
  clearTimer(id: number): void;
  setImmediate(id: number): void;
  /** Returns the async-local value, which is propagated to callbacks and promises. */
  store(): unknown;
  /** Sets the async-local value during `run` or, without `run`, for the rest of the current asynchronous flow. */
  withStore<T>(store: unknown, run: (() => T) | undefined): T | undefined;
  /** Logs the arguments of a console method. */
  print(args: readonly unknown[]): void;
  /** Whether the program communicates through its standard streams. Otherwise its standard output is a log. */
  readonly isOnStdio: boolean;
  /** Writes the arguments of `console.log`, or else a text, to the standard output. */
  output(content: string | readonly unknown[]): void;
  frames(sites: readonly NodeJS.CallSite[]): readonly string[];
  /** Ends the run as inconclusive. `what` is the reason, phrased to follow the name of the node. */
  stop(what: string, sites: readonly NodeJS.CallSite[]): void;
  /** The path of the module that makes a call. */
  fileOf(sites: readonly NodeJS.CallSite[]): string;
  /** Whether modules of the program come from this folder, or from one below it. */
  hasSources(folder: string): boolean;
  /** These two report the message of an error that the deployed program might not get; see `gaps.ts`. */
  lacksFile(path: string, message: string): void;
  lacksAddon(name: string, message: string, sites: readonly NodeJS.CallSite[]): void;
  exit(code: number): void;
  /** Whether the program's code contains the word `Temporal`. */
  readonly namesTemporal: boolean;
  /** Present only in a run with a log; see `creations.ts`. */
  readonly creations:
    | { created(carrier: object): void; carried(error: unknown, carrier: object): void }
    | undefined;
  /** Crashes the node because of an uncaught exception. */
  die(error: unknown): void;
  /** The program has started, so the node accepts connections. */
  listen(hasHandler: boolean): void;
  /** Reports that the program has loaded a module that can open a port. The node refuses connections until it does. */
  expectListener(): void;
  /** A driver has finished an operation. `result` is its value as JSON, or else the error. */
  performed(id: number, status: 'ok' | 'no' | 'fail' | 'unknown', result: string, thrown?: unknown): void;
}

export interface HostFiles {
  /** Takes an absolute, normalised path. */
  lookUp(path: string): Entry | undefined;
  /** Finds a module as `require` in the file `from` would, but ignores the `exports` of packages. */
  resolve(name: string, from: string): string | undefined;
}

export interface HostDisk {
  /** The changes of the writable folder that the disk has kept, the oldest first. */
  changes(): readonly FileChange[];
  add(change: FileChange): void;
  /** Syncs a file, and then fires the callback `id`. Without one, the sync is complete at once. */
  sync(file: number, path: string, id: number | undefined): void;
}

export interface HostClient {
  /** Returns false if the host name is unknown. */
  send(id: number, method: string, url: string, headers: HeaderList, body: Content): boolean;
  abort(id: number): void;
}

export interface HostServer {
  /** Returns whether the body of a streamed response is wanted. */
  respond(id: number, status: number, headers: HeaderList, body: Content, isStreamed: boolean): boolean;
  /** Sends a part of a streamed body. `undefined` ends the body. */
  write(id: number, chunk: Content): void;
  destroy(id: number): void;
}

export interface HostNetwork {
  /** The IP address of a host in the scenario. */
  lookup(host: string): string | undefined;
  readonly hasListened: boolean;
  /** Port 0 stands for any free port. Returns the port, or `undefined` if it is in use. */
  listen(port: number): number | undefined;
  unlisten(port: number): void;
  /** Returns the number of the connection, or `undefined` if the host name is unknown. */
  connect(host: string, port: number, sites: () => readonly NodeJS.CallSite[]): number | undefined;
  /** After `full`, the event `drained` follows. */
  write(id: number, content: Content): 'sent' | 'full' | 'ECONNREFUSED' | 'ECONNRESET' | 'ETIMEDOUT';
  end(id: number): void;
  close(id: number, isReset: boolean): void;
  pause(id: number, isPaused: boolean): void;
  /** The response that a `fail` fault injects for a request that has just arrived. An empty string means a reset. */
  imposedResponse(id: number): string | undefined;
}

export type SocketEvent =
  | {
      readonly kind: 'open';
      /** The address of the peer. */
      readonly address: string;
      readonly clientPort: number;
      /** The port that accepted the connection, or `undefined` for an outgoing connection. */
      readonly listener: number | undefined;
    }
  | { readonly kind: 'data'; readonly bytes: string }
  | { readonly kind: 'error'; readonly code: string }
  | { readonly kind: 'end' }
  | { readonly kind: 'drained' };

/** Loads the bundled modules that `createRequire` can return. The keys have the form `NAME from PATH`. */
export type Loaders = Record<string, () => unknown>;

/** The bundled program; see `bundle.ts`. */
export type Main = (
  exports: (program: Record<string, unknown>) => void,
  builtin: (name: string) => unknown,
  metas: readonly object[],
  require: (name: string) => unknown,
  required: { loaders?: () => Loaders },
) => Promise<void>;

/** The events that the host delivers. None of them throws. */
export interface Guest {
  start(main: Main, isDriver: boolean): void;
  runTicks(): void;
  hasTicks(): boolean;
  unhandled(reason: unknown, promise: unknown): void;
  /** Runs a timer or an immediate. */
  fire(id: number): void;
  request(id: number, method: string, url: string, headers: HeaderList, body: string): void;
  requestAborted(id: number): void;
  fetchResponse(
    id: number,
    status: number,
    text: string,
    headers: HeaderList,
    body: string,
    isComplete: boolean,
  ): void;
  fetchData(id: number, bytes: string, isComplete: boolean): void;
  fetchError(id: number, code: string): void;
  socketEvent(id: number, event: SocketEvent): void;
  /** Appends to the standard input. */
  input(text: string): void;
  /** Calls the driver's function `f`. `call` is a JSON list of the key, the value, the URL and the operation's id. */
  drive(id: number, f: string, call: string): void;
}

/** The file name of every program's script. */
export const PROGRAM_FILE = 'foretell:program';
