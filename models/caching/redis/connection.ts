/** Client connections: reads commands, runs them in order, and writes the replies. */
import type { ServerHost, Socket, SocketEvents } from '../../../src/model/index.js';
import { replicasOf } from './commands/server.js';
import { run } from './commands/table.js';
import { Unsupported } from './errors.js';
import { Database } from './keyspace.js';
import { afterSync, commit } from './replication.js';
import { describe, encode, type Reply } from './reply.js';
import type { Ctx, Session, State } from './types.js';

interface Bytes {
  toString(encoding: 'latin1'): string;
}

/** The package `redis-parser`. It parses replies, and a command has the form of an array reply. */
type Parser = new (options: {
  readonly returnBuffers: true;
  returnReply(words: readonly Bytes[] | null): void;
  returnError(): void;
}) => { execute(bytes: Bytes): void };

const WORD_LENGTH_MAX = 40;
const REPLY_LENGTH_MAX = 80;

export function accept(state: State, socket: Socket, ctx: Ctx, host: ServerHost): SocketEvents {
  const session: Session = {
    id: ++state.accepted,
    socket,
    host,
    db: new Database(state.keyspace, 0),
    protocol: 2,
    name: null,
    input: [],
    transaction: undefined,
    watched: new Set(),
    isTouched: false,
    offset: 0,
    wait: undefined,
    waits: 0,
    isClosing: false,
  };
  state.sessions.set(session.id, session);
  const { Buffer } = host.library('node:buffer') as { Buffer: { from(text: string, as: 'latin1'): Bytes } };
  const malformed = () => host.giveUp('received data that is not a RESP array, which is not simulated');
  const parser = new (host.library('redis-parser') as Parser)({
    returnBuffers: true,
    returnReply(words) {
      if (!Array.isArray(words) || words.length === 0 || words.some((word) => !(word instanceof Object)))
        malformed();
      else session.input.push(words.map((word: Bytes) => word.toString('latin1')));
    },
    returnError: malformed,
  });
  return {
    data(bytes) {
      parser.execute(Buffer.from(bytes, 'latin1'));
      serve(state, session, '', ctx);
    },
    end: () => close(state, session),
    error: () => close(state, session),
  };
}

/** Ends each WAIT for which enough replicas have acknowledged. */
export function resumeWaiting(state: State, ctx: Ctx): void {
  for (const session of state.sessions.values())
    if (session.wait !== undefined && replicasOf(state, session) >= session.wait.replicas)
      endWait(state, session.id, session.waits, ctx);
}

export function endWait(state: State, id: number, wait: number, ctx: Ctx): void {
  const session = state.sessions.get(id);
  if (session?.wait === undefined || session.waits !== wait) return;
  session.wait = undefined;
  const replicas = replicasOf(state, session);
  log(session, ['WAIT'], replicas);
  serve(state, session, encode(replicas, session.protocol), ctx);
}

/** Runs the commands that have arrived, and sends their replies in one write, after `first`. */
function serve(state: State, session: Session, first: string, ctx: Ctx): void {
  let output = first;
  state.keyspace.at(ctx.wallClock());
  try {
    while (session.input.length > 0 && session.wait === undefined && !session.isClosing) {
      const command = session.input.shift()!;
      const reply = run({ db: session.db, session, state, ctx, within: 'connection', run }, command);
      commit(state, ctx);
      if (session.wait !== undefined) break;
      session.offset = state.offset;
      log(session, command, reply);
      output += encode(reply, session.protocol);
    }
  } catch (thrown) {
    if (!(thrown instanceof Unsupported)) throw thrown;
    session.host.giveUp(`received ${thrown.what}, which is not simulated`);
    return;
  }
  if (output !== '')
    afterSync(
      state,
      session.host.deferred(() => session.socket.write(output)),
    );
  if (session.isClosing) close(state, session);
}

function close(state: State, session: Session): void {
  state.sessions.delete(session.id);
  state.keyspace.unwatch(session);
  afterSync(state, () => session.socket.close());
}

const HANDSHAKE = /^(hello|client|info|auth|select|ping)$/i;

function log({ host, socket }: Session, command: readonly string[], reply: Reply): void {
  if (!host.isLogging || HANDSHAKE.test(command[0]!)) return;
  const [name, ...args] = command.map((word) => shortened(word, WORD_LENGTH_MAX));
  const action = `runs ${[name!.toUpperCase(), ...args].join(' ')}`;
  const text = `${action}: ${shortened(describe(reply), REPLY_LENGTH_MAX)}`;
  host.log({ text, action, level: 'effect', from: socket.peer });
}

function shortened(text: string, max: number): string {
  const line = text.trim().replace(/[^!-~]+/g, ' ');
  return line.length > max ? `${line.slice(0, max)}…` : line;
}
