/** The table of commands, and the checks that precede each command. */
import { Refusal, refuse, unsupported, wrongArity } from '../errors.js';
import { error, type Reply, status } from '../reply.js';
import type { Call, Command } from '../types.js';
import { blocking } from './blocking.js';
import { hashes, lists, sets } from './collections.js';
import { keys } from './keys.js';
import { scripts } from './scripts.js';
import { server, transactions } from './server.js';
import { sortedSets } from './sorted-sets.js';
import { streams } from './streams.js';
import { strings } from './strings.js';

/** A subcommand is named as in `client|id`. */
export const COMMANDS: ReadonlyMap<string, Command> = new Map(
  [server, transactions, scripts, keys, strings, hashes, lists, sets, sortedSets, streams, blocking].flatMap(
    Object.entries,
  ),
);

const CONTAINERS = ['client', 'script'];

/** Runs a command, or queues it after MULTI. Throws `Unsupported` if it is not in the table. */
export function run(call: Call, words: readonly string[]): Reply {
  const length = CONTAINERS.includes(words[0]!.toLowerCase()) ? 2 : 1;
  const name = words.slice(0, length).join('|').toLowerCase();
  const command = COMMANDS.get(name) ?? unsupported(`the command ${name.replace('|', ' ').toUpperCase()}`);
  const transaction = call.within === 'connection' ? call.session.transaction : undefined;
  const problem = problemOf(call, name, command, words.length);
  if (problem !== undefined && transaction !== undefined) transaction.isAborted = true;
  try {
    if (problem !== undefined) refuse(problem);
    if (transaction === undefined || command.kind === 'immediate')
      return command.run(call, ...words.slice(length));
    transaction.commands.push(words);
    return status('QUEUED');
  } catch (thrown) {
    if (thrown instanceof Refusal) return error(thrown.text);
    throw thrown;
  }
}

function problemOf({ within, state }: Call, name: string, { arity, kind }: Command, words: number) {
  const isScript = within === 'script' || within === 'read-only script';
  if (arity < 0 ? words < -arity : words !== arity)
    return isScript ? 'ERR Wrong number of args calling Redis command from script' : wrongArity(name);
  if (isScript && kind !== 'read' && kind !== 'write')
    return 'ERR This Redis command is not allowed from script';
  if (kind !== 'write' && kind !== 'blocking write') return undefined;
  if (within === 'read-only script') return 'ERR Write commands are not allowed from read-only scripts.';
  return state.keyspace.isPrimary ? undefined : "READONLY You can't write against a read only replica.";
}
