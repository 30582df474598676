/** Commands for connections, the server and transactions. */
import { EPOCH_MS, MICROSECOND, SECOND } from '../../../../src/model/index.js';
import { refuse, unsupported, wrongArity } from '../errors.js';
import { Database } from '../keyspace.js';
import { integer } from '../numbers.js';
import { error, NO_ARRAY, OK, type Reply, status } from '../reply.js';
import { type Call, type Commands, immediate, ofSession, reads, type Session } from '../types.js';
import { block, timeoutOfMs } from './blocking.js';

const VERSION = '7.0.15';
const DATABASES = 16;

/** Client libraries try these subcommands of later versions, and ignore the error. */
const newer = (name: string) =>
  immediate(-2, ({ session }) => {
    if (session.transaction !== undefined) session.transaction.isAborted = true;
    return error(`ERR unknown subcommand '${name}'. Try CLIENT HELP.`);
  });

export const server: Commands = {
  hello: ofSession(-1, hello),
  auth: ofSession(-2, () => OK),
  ping: reads(-1, (_, ...args) =>
    args.length > 1 ? refuse(wrongArity('ping')) : (args[0] ?? status('PONG')),
  ),
  echo: reads(2, (_, text) => text),
  quit: immediate(-1, ({ session }) => {
    session.isClosing = true;
    return OK;
  }),
  select: reads(2, (call, text) => {
    if (integer(text) < 0 || integer(text) >= DATABASES) refuse('ERR DB index is out of range');
    // SELECT in a script applies only to that script.
    const owner = call.within.endsWith('script') ? call : call.session;
    owner.db = new Database(call.state.keyspace, integer(text));
    return OK;
  }),
  'client|id': ofSession(2, ({ session }) => session.id),
  'client|info': ofSession(2, ({ session }) => clientsOf([session])),
  'client|list': ofSession(-2, ({ state }, ...filter) =>
    filter.length > 0
      ? unsupported('the command CLIENT LIST with a filter')
      : clientsOf([...state.sessions.values()]),
  ),
  'client|getname': ofSession(2, ({ session }) => session.name),
  'client|setname': ofSession(3, ({ session }, name) => {
    session.name = name === '' ? null : name;
    return OK;
  }),
  'client|setinfo': newer('SETINFO'),
  'client|maint_notifications': newer('MAINT_NOTIFICATIONS'),
  info: reads(-1, info),
  time: reads(1, ({ ctx }) => {
    const now = ctx.wallClock();
    const seconds = Math.floor(now / SECOND);
    return [String(EPOCH_MS / 1000 + seconds), String(Math.floor((now - seconds * SECOND) / MICROSECOND))];
  }),
  wait: ofSession(3, wait),
};

export const transactions: Commands = {
  multi: immediate(1, ({ session }) => {
    if (session.transaction !== undefined) refuse('ERR MULTI calls can not be nested');
    session.transaction = { commands: [], isAborted: false };
    return OK;
  }),
  exec: immediate(1, exec),
  discard: immediate(1, ({ session, state }) => {
    if (session.transaction === undefined) refuse('ERR DISCARD without MULTI');
    session.transaction = undefined;
    state.keyspace.unwatch(session);
    return OK;
  }),
  watch: immediate(-2, ({ db, session }, ...keys) => {
    if (session.transaction !== undefined) refuse('ERR WATCH inside MULTI is not allowed');
    for (const key of keys) db.watch(key, session);
    return OK;
  }),
  unwatch: ofSession(1, ({ session, state }) => {
    state.keyspace.unwatch(session);
    return OK;
  }),
};

function exec(call: Call): Reply {
  const { session, state } = call;
  const { commands, isAborted } = session.transaction ?? refuse('ERR EXEC without MULTI');
  // A watched key that has expired counts as changed.
  for (const name of session.watched) state.keyspace.get(name);
  const { isTouched } = session;
  session.transaction = undefined;
  state.keyspace.unwatch(session);
  if (isAborted) refuse('EXECABORT Transaction discarded because of previous errors.');
  if (isTouched) return NO_ARRAY;
  return commands.map((command) => call.run({ ...call, db: session.db, within: 'transaction' }, command));
}

function hello({ session, state }: Call, ...[version, ...options]: string[]): Reply {
  if (version !== undefined) {
    const protocol = integer(version, 'ERR Protocol version is not an integer or out of range');
    session.protocol =
      protocol === 2 || protocol === 3 ? protocol : refuse('NOPROTO unsupported protocol version');
  }
  if (options.at(-2)?.toUpperCase() === 'SETNAME') session.name = options.at(-1)!;
  const role = state.keyspace.isPrimary ? 'master' : 'replica';
  const { protocol: proto, id } = session;
  const fields = { server: 'redis', version: VERSION, proto, id, mode: 'standalone', role, modules: [] };
  return { type: 'map', items: Object.entries(fields) };
}

function info({ state }: Call, ...wanted: string[]): Reply {
  const { isPrimary } = state.keyspace;
  const sections = {
    Server: [`redis_version:${VERSION}`, 'redis_mode:standalone'],
    Memory: ['maxmemory:0', 'maxmemory_policy:noeviction'],
    Persistence: ['loading:0'],
    Replication: [
      `role:${isPrimary ? 'master' : 'slave'}`,
      `connected_slaves:${Number(isPrimary && state.acknowledged >= 0)}`,
    ],
  };
  const named = Object.entries(sections).filter(([name]) =>
    wanted.some((each) => each.toLowerCase() === name.toLowerCase()),
  );
  const text = (named.length > 0 ? named : Object.entries(sections))
    .map(([name, lines]) => `# ${name}\r\n${lines.join('\r\n')}\r\n`)
    .join('\r\n');
  return { type: 'verbatim', text };
}

const clientsOf = (sessions: readonly Session[]): Reply => ({
  type: 'verbatim',
  text: sessions.map(({ id, name, db }) => `id=${id} name=${name ?? ''} db=${db.index}\n`).join(''),
});

/** Replies with the number of replicas that have all writes up to the session's last command. */
function wait(call: Call, count: string, timeout: string): Reply {
  const { session, state } = call;
  if (!state.keyspace.isPrimary) refuse('ERR WAIT cannot be used with replica instances.');
  const wanted = integer(count);
  const timeoutMs = timeoutOfMs(timeout);
  const replicas = () => Number(state.acknowledged >= session.offset);
  const onAcknowledged = () => (replicas() < wanted ? undefined : replicas());
  if (replicas() < wanted) block(call, timeoutMs, { onTimeout: replicas, onAcknowledged });
  return replicas();
}
