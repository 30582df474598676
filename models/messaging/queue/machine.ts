/**
 * The rules of a queue as a state machine, without network, disk or clock.
 *
 * The same commands at the same times give the same state and effects, on every replica and after every restart.
 */
import type { Instant } from '../../../src/model/index.js';
import { type Command, type Effect, TIMED_OUT } from './machine/commands.js';
import { check, join, leave, renew, setCredit, settle } from './machine/consumers.js';
import { dispatch } from './machine/dispatch.js';
import { publish, purge } from './machine/publish.js';
import { wake } from './machine/redelivery.js';
import type { Queue } from './machine/state.js';

/** Runs the timers that are due at that time, then the command. */
export function apply(queue: Queue, command: Command, at: Instant): readonly Effect[] {
  queue.effects = [];
  queue.now = Math.max(queue.now, at);
  // Remove departed consumers first, so that the timers below do not deliver messages to them.
  if (command.kind === 'leave') leave(queue, command.consumers);
  while (dueAt(queue) <= queue.now) {
    const timer = queue.timers[0]!;
    if (timer.kind === 'item' && timer.status === 'held') queue.effects.push({ kind: TIMED_OUT });
    if (timer.kind === 'item') wake(queue, timer);
    else if (timer.kind === 'consumer') check(queue, timer);
    dispatch(queue, timer.kind === 'subscription' ? timer : queue.subscriptions[timer.subscription]!);
  }
  switch (command.kind) {
    case 'publish':
      publish(queue, command.message, command.body);
      break;
    case 'settle':
      settle(queue, command.receipt, command.verdict);
      break;
    case 'renew':
      renew(queue, command.receipt);
      break;
    case 'join':
      join(queue, command.consumer, command.channel);
      break;
    case 'credit':
      setCredit(queue, command.consumer, command.credit);
      break;
    case 'forwarded':
      queue.dead.delete(command.number);
      break;
    case 'purge':
      for (const subscription of queue.subscriptions) purge(queue, subscription);
      break;
    case 'recover':
      for (const { items } of queue.subscriptions) for (const item of items.values()) item.redelivered = true;
  }
  return queue.effects;
}

/** Returns the time at which the next timer of the queue is due. */
export const dueAt = ({ timers }: Queue): Instant => (timers.length === 0 ? Infinity : timers[0]!.major);
