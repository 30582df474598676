/** Puts commands into the log, whichever kind it is. */
import type { Request } from '../../../src/model/index.js';
import { append } from './journal.js';
import type { Command } from './machine/commands.js';
import type { Ctx, Entry, State } from './types.js';

/** Only at the leader. The request is answered when the command is safe. */
export function propose(state: State, command: Command, ctx: Ctx, request?: Request): void {
  const entry: Entry = { command, at: ctx.wallClock(), epoch: state.epoch, request };
  if (command.kind === 'publish') state.storing.push(entry);
  if (state.log === undefined) append(state, entry, ctx);
  else state.log.propose(entry);
}

/** At any node. The command may be lost if the leader changes. */
export function submit(state: State, command: Command, ctx: Ctx): void {
  if (state.role === 'leader') propose(state, command, ctx);
  else if (state.leader !== undefined) ctx.send(state.leader, { kind: 'submit', command });
}
