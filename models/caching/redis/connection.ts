/** Client connections: reads commands, runs them in order, and writes the replies. */
import type { ServerHost, Socket, SocketEvents } from '../../../src/model/index.js';
import { run } from './commands/table.js';
import { Unsupported } from './errors.js';
import { Database } from './keyspace.js';
import { log, recording } from './log.js';
import { afterSync, commit } from './replication.js';
import { encode, type Reply } from './reply.js';
import type { Call, Ctx, Session, State } from './types.js';

interface Bytes {
  toString(encoding: 'latin1'): string;
}

/** The package `redis-parser`. It parses replies, and a command has the form of an array reply. */
type Parser = new (options: {
  readonly returnBuffers: true;
  returnReply(words: readonly Bytes[] | null): void;
  returnError(): void;
}) => { execute(bytes: Bytes): void };

/** The connections that can run commands, each with the replies that it has not sent yet. */
type Outputs = Map<Session, string>;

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
      serve(state, new Map([[session, '']]), ctx);
    },
    end: () => close(state, session),
    error: () => close(state, session),
  };
}

/** Ends each WAIT for which enough replicas have acknowledged. */
export function resumeWaiting(state: State, ctx: Ctx): void {
  const outputs: Outputs = new Map();
  for (const [session, wait] of state.blocked) finish(state, session, wait.onAcknowledged?.(), outputs, ctx);
  serve(state, outputs, ctx);
}

export function endWait(state: State, id: number, wait: number, ctx: Ctx): void {
  const session = state.sessions.get(id);
  if (session?.waits !== wait) return;
  const outputs: Outputs = new Map();
  finish(state, session, state.blocked.get(session)?.onTimeout(), outputs, ctx);
  serve(state, outputs, ctx);
}

/** Runs the commands that have arrived on each connection, and on those that they unblock. Each sends its replies in one write. */
function serve(state: State, outputs: Outputs, ctx: Ctx): void {
  state.keyspace.at(ctx.wallClock());
  for (const session of outputs.keys()) {
    try {
      while (session.input.length > 0 && !state.blocked.has(session) && !session.isClosing)
        runNext(state, session, outputs, ctx);
    } catch (thrown) {
      if (!(thrown instanceof Unsupported)) throw thrown;
      session.host.giveUp(`received ${thrown.what}, which is not simulated`);
      return;
    }
    const output = outputs.get(session)!;
    outputs.delete(session);
    if (output !== '')
      afterSync(
        state,
        session.host.deferred(() => session.socket.write(output)),
      );
    if (session.isClosing) close(state, session);
  }
}

/** Runs one command, transaction or script, and then offers each changed key to the blocked connections. */
function runNext(state: State, session: Session, outputs: Outputs, ctx: Ctx): void {
  const call: Call = {
    db: session.db,
    session,
    state,
    ctx,
    within: 'connection',
    run: session.host.isLogging ? recording : run,
  };
  const reply = run(call, session.input[0]!);
  if (state.blocked.has(session)) {
    commit(state, ctx);
    return;
  }
  const changed = finish(state, session, reply, outputs, ctx);
  // The list grows, because BLMOVE can unblock a further connection.
  for (const name of changed)
    for (const [waiter, wait] of state.blocked)
      changed.push(...finish(state, waiter, wait.onChange?.(name), outputs, ctx));
}

/** Ends the first command of a connection, if it has a reply. Returns the names of the keys that it has written. */
function finish(
  state: State,
  session: Session,
  reply: Reply | undefined,
  outputs: Outputs,
  ctx: Ctx,
): string[] {
  if (reply === undefined) return [];
  const changed = state.keyspace.changes.filter(([, entry]) => entry !== undefined).map(([name]) => name);
  commit(state, ctx);
  state.blocked.delete(session);
  session.offset = state.offset;
  log(session, session.input.shift()!, reply);
  outputs.set(session, (outputs.get(session) ?? '') + encode(reply, session.protocol));
  return changed;
}

function close(state: State, session: Session): void {
  state.sessions.delete(session.id);
  state.blocked.delete(session);
  state.keyspace.unwatch(session);
  afterSync(state, () => session.socket.close());
}
