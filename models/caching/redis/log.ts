/** The log lines of commands. A script is shown by what it changed, because its hash and arguments say little. */
import { run } from './commands/table.js';
import { describe, type Reply } from './reply.js';
import type { Call, Session } from './types.js';

const WORD_LENGTH_MAX = 40;
const REPLY_LENGTH_MAX = 80;
const CHANGES_LENGTH_MAX = 240;
const HANDSHAKE = /^(hello|client|info|auth|select|ping)$/i;

/** The commands with which the current script of a connection has changed keys. */
const changing = new WeakMap<Session, readonly string[]>();

/** Runs a command of a script, and notes it for the log if it changes a key. */
export function recording(call: Call, command: readonly string[]): Reply {
  const { length } = call.state.keyspace.changes;
  const reply = run(call, command);
  if (call.state.keyspace.changes.length > length)
    changing.set(call.session, [...(changing.get(call.session) ?? []), textOf(command)]);
  return reply;
}

export function log(session: Session, command: readonly string[], reply: Reply): void {
  const { host, socket } = session;
  if (!host.isLogging || HANDSHAKE.test(command[0]!)) return;
  const changes = shortened(changing.get(session)?.join('; ') ?? 'no change', CHANGES_LENGTH_MAX);
  const hasChanged = changing.delete(session);
  const action = `runs ${textOf(command)}`;
  const shown = /^eval/i.test(command[0]!) ? `runs ${scriptOf(command)} (${changes})` : action;
  const text = `${shown}: ${shortened(describe(reply), REPLY_LENGTH_MAX)}`;
  host.log({
    text,
    action,
    level: 'effect',
    hasNoEffect: shown !== action && !hasChanged,
    from: socket.peer,
  });
}

const scriptOf = ([, , keys, first]: readonly string[]): string =>
  first === undefined || keys === '0' ? 'a script' : `a script for ${shortened(first, WORD_LENGTH_MAX)}`;

const textOf = ([name, ...args]: readonly string[]): string =>
  [name!.toUpperCase(), ...args.map((word) => shortened(word, WORD_LENGTH_MAX))].join(' ');

function shortened(text: string, max: number): string {
  const line = text.trim().replace(/[^!-~]+/g, ' ');
  return line.length > max ? `${line.slice(0, max)}…` : line;
}
