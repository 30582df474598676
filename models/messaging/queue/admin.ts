/**
 * Commands that the fault `request` sends, for an administrator or on behalf of consumers:
 *
 *     { at: 10s, request: orders, f: cancel-consumer, nodes: workers/1 }
 *     { at: 20s, request: orders, f: fetch-messages, value: { workers/1: 10 } }
 */
import type { Request } from '../../../src/model/index.js';
import type { Command } from './machine/commands.js';
import { propose } from './propose.js';
import type { Ctx, State } from './types.js';

export const COMMANDS = [
  'take-lead',
  'purge-queue',
  'fetch-messages',
  'cancel-consumer',
  'resume-consumer',
  'close-channel',
];

/** Executes an administrative command. Throws if the command names a node that is not a consumer of this queue. */
export function administer(state: State, request: Request, ctx: Ctx): void {
  const commands = commandsOf(state, request, ctx);
  for (const command of commands)
    propose(state, command, ctx, command === commands.at(-1) ? request : undefined);
}

function commandsOf({ consumers }: State, { f, value }: Request, ctx: Ctx): readonly Command[] {
  if (f === 'take-lead') return [{ kind: 'tick' }];
  if (f === 'purge-queue') return [{ kind: 'purge' }];
  if (f === 'fetch-messages') {
    const usage = `${f} needs a number for each consumer, such as value: { workers/1: 10 }`;
    if (typeof value !== 'object' || value === null) throw new Error(usage);
    return Object.entries(value).map(([name, credit]) => {
      const consumer = [...consumers.keys()].find((node) => ctx.name(node) === name);
      if (consumer === undefined || typeof credit !== 'number') throw new Error(usage);
      return { kind: 'credit', consumer, credit };
    });
  }
  if (!Array.isArray(value) || !value.every((node) => consumers.has(node)))
    throw new Error(
      `${f} applies only to consumers of this queue; name them in the fault, as in nodes: workers/1`,
    );
  if (f === 'close-channel') return [{ kind: 'leave', consumers: value }];
  return value.map((consumer) => ({
    kind: 'credit',
    consumer,
    credit: f === 'cancel-consumer' ? 0 : Infinity,
  }));
}
