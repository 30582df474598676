/** The parameters, state and messages of `caching/redis-server`. */
import {
  type ConnectionEvent,
  type Context,
  change,
  duration,
  flag,
  type Request,
  type ServerHost,
  type Socket,
  withChanges,
} from '../../../src/model/index.js';
import { FASTER_FAILOVER } from '../../kit/params.js';
import type { Change, Database, Keyspace, Watcher } from './keyspace.js';
import type { Reply } from './reply.js';

const definitions = {
  persistence: flag(
    false,
    'Whether a node keeps its data when it restarts. If it is set, each write is synced to disk before its reply, as with `appendfsync always`. Otherwise a restart loses all data',
  ),
  failoverAfter: duration('5s', 'Time from the failure of the primary until a replica is promoted'),
};

export const params = withChanges(definitions, {
  persistence: change.to(true, 'safety'),
  failoverAfter: [
    FASTER_FAILOVER,
    change.more('errors', { ifStated: true, givesUp: 'fast detection of failures' }),
  ],
});

export interface State {
  readonly keyspace: Keyspace;
  readonly sessions: Map<number, Session>;
  /** The connections that a command blocks, in the order in which they began to wait. */
  readonly blocked: Map<Session, Wait>;
  /** The number of connections so far. */
  accepted: number;
  /** The script cache, by SHA-1. It is neither replicated nor persisted. */
  readonly scripts: Map<string, string>;
  lua: Interpreter | undefined;
  /** The number of failovers that the node knows of. */
  term: number;
  /** Identifies the replication stream since the last snapshot. It is `undefined` before the first snapshot. */
  link: number | undefined;
  /** The number of commits, and the number that the replica has acknowledged. The latter is -1 without a replica. */
  offset: number;
  acknowledged: number;
  /** For each disk sync in progress, the output that waits for it. */
  readonly syncs: (() => void)[][];
}

/** The state of one client connection. */
export interface Session extends Watcher {
  readonly id: number;
  readonly socket: Socket;
  readonly host: ServerHost;
  db: Database;
  protocol: 2 | 3;
  name: string | null;
  /** Commands that have arrived and have no reply yet. Only the first can be blocked. */
  readonly input: (readonly string[])[];
  /** The commands since MULTI. `isAborted` is set if one of them was rejected. */
  transaction: { readonly commands: (readonly string[])[]; isAborted: boolean } | undefined;
  /** The offset after the last command. */
  offset: number;
  /** The number of times that a command has blocked. */
  waits: number;
  isClosing: boolean;
}

/** The events that end a blocked command. Each returns the reply, or `undefined` to keep waiting. */
export interface Wait {
  onTimeout(): Reply;
  onChange?(name: string): Reply | undefined;
  onAcknowledged?(): Reply | undefined;
}

/** What the primary sends to the replica. */
export interface Stream<Kind = 'snapshot' | 'changes'> {
  readonly kind: Kind;
  readonly term: number;
  readonly link: number;
  readonly offset: number;
  readonly changes: readonly Change[];
}

type Message =
  | Request
  | ConnectionEvent
  | Stream<'snapshot'>
  | Stream<'changes'>
  | { readonly kind: 'acknowledged'; readonly link: number; readonly offset: number }
  | { readonly kind: 'wait-timeout'; readonly session: number; readonly wait: number }
  | { readonly kind: 'heartbeat' }
  | { readonly kind: 'failover' }
  | { readonly kind: 'synced' };

export interface Redis {
  params: typeof params;
  state: State;
  messages: Message;
  conditions: 'the replica is promoted';
}
export type Ctx = Context<Redis>;

/** The context in which a command runs. */
export interface Call {
  /** The selected database. All commands of a script share one `Call`, so SELECT lasts until the script ends. */
  db: Database;
  readonly session: Session;
  readonly state: State;
  readonly ctx: Ctx;
  readonly within: 'connection' | 'transaction' | 'script' | 'read-only script';
  /** Runs another command, for a transaction or a script. */
  run(call: Call, command: readonly string[]): Reply;
}

export interface Command {
  /** The number of words, including the name. A negative number is a minimum, as in the reply to COMMAND. */
  readonly arity: number;
  /** Scripts can call only `read` and `write` commands. An `immediate` command is not queued after MULTI. */
  readonly kind: 'read' | 'write' | 'blocking write' | 'session' | 'immediate';
  readonly run: (call: Call, ...args: string[]) => Reply;
}

export type Commands = Readonly<Record<string, Command>>;

const commandOf =
  (kind: Command['kind']) =>
  (arity: number, run: Command['run']): Command => ({ arity, kind, run });

export const reads = commandOf('read');
export const writes = commandOf('write');
export const blocks = commandOf('blocking write');
export const ofSession = commandOf('session');
export const immediate = commandOf('immediate');

/** Runs the scripts of one node. It is a function, so that a journal does not copy the heap of Lua as part of the state. */
export type Interpreter = (
  call: Call,
  sha: string,
  source: string,
  keys: readonly string[],
  args: readonly string[],
) => Reply;
