/** How a model accepts TCP connections from programs, so that their client libraries can speak its wire protocol. */
import { defineTrait } from './extensions.js';
import type { Machine, Program, Socket, SocketEvents } from './program.js';

/** An error that a server lists with `ServerHost.reportErrors`. */
export interface ReportedError {
  readonly text: string;
  /** Whether it may have kept the data from changing, so that a check that passes proves nothing. */
  readonly preventsWrites: boolean;
  readonly isTableMissing: boolean;
}

/** What the simulator offers to a model that serves a connection. */
export interface ServerHost
  extends Pick<Machine, 'isLogging' | 'log' | 'giveUp' | 'after'>,
    Pick<Program, 'library'> {
  /** Names something that the run depends on and that the seed does not determine, such as `txid_current`. */
  uncontrolled(what: string): void;
  /** Registers a function that lists, at the end of the run, the statements that never succeeded because they are wrong. */
  reportErrors(list: () => readonly ReportedError[]): void;
  /** Wraps work that will run during a later event, so that logs attribute it to the current operation. */
  deferred(work: () => void): () => void;
}

export interface TcpServer<State = never, Ctx = never> {
  readonly port: number;
  /** Set if a real server does the work, so that a run may depend on more than its seed. */
  readonly isReal?: true;
  /** Called whenever a node has started, before it accepts connections. */
  start?(state: State, ctx: Ctx, host: ServerHost): void;
  /** Returns the handlers of a new connection. They run as events of the node, and a crash closes the connection. */
  accept(state: State, socket: Socket, ctx: Ctx, host: ServerHost): SocketEvents;
}

/**
 * Declares that programs reach the model over TCP. The name of the group resolves to the node that last called
 * `ctx.announcePrimary`, or else to a random member.
 */
export const tcpServer = defineTrait<TcpServer>('tcp server');
