/** Appends commands to the log, which is either a journal or a Raft log. */
import type { Request } from '../../../src/model/index.js';
import { append } from './journal.js';
import type { Command } from './machine/commands.js';
import type { Ctx, Entry, State } from './types.js';

/**
 * Appends a command to the log. Only the leader may call this function. The request receives its response when the
 * command is safely stored.
 */
export function propose(state: State, command: Command, ctx: Ctx, request?: Request): void {
  const entry: Entry = { command, at: ctx.wallClock(), epoch: state.epoch, request };
  if (command.kind === 'publish') state.storing.push(entry);
  if (state.log === undefined) append(state, entry, ctx);
  else state.log.propose(entry);
}

/** Submits a command to the leader from any node. The command may be lost if the leader changes. */
export function submit(state: State, command: Command, ctx: Ctx): void {
  if (state.role === 'leader') propose(state, command, ctx);
  else if (state.leader !== undefined) ctx.send(state.leader, { kind: 'submit', command });
}
