/** The first election of a store that starts warm. It begins at once, in the place whose turn it is, and the clients wait for it. */

import {
  type Context,
  type Draw,
  type Duration,
  type ModelTypes,
  type NodeId,
  startParam,
} from '../../src/model/index.js';
import { formerly } from './former.js';

export const start = formerly(
  startParam(
    'With `warm`, the first election is held at once, and clients begin when the nodes know their leader. With `cold`, the clients meet a cluster that waits for its first election timeout',
  ),
  'cold',
  '0.6.0-dev',
);

type Ctx = Pick<Context<ModelTypes>, 'self' | 'firstLeader' | 'holdClients' | 'random'> & {
  readonly params: { readonly electionTimeout: Draw; readonly heartbeat: Duration };
};

/** Whether a node that is starting should set its election timer to 0. */
export const electsAtOnce = (ctx: Ctx): boolean => ctx.firstLeader([ctx.self]) !== undefined;

/** Call this when the election timer expires. Returns the time to which it must be set instead, if the first election is yet to begin. */
export function firstElectionDelay(voters: readonly NodeId[], ctx: Ctx): Duration | undefined {
  const first = ctx.firstLeader(voters);
  if (first === undefined || !voters.includes(ctx.self)) return undefined;
  const { electionTimeout, heartbeat } = ctx.params;
  // A node that is cut off never hears of a leader.
  ctx.holdClients(2 * electionTimeout());
  // The heartbeats of an established leader are not in step with the times of the faults.
  return first === ctx.self ? 1 + Math.floor(ctx.random() * heartbeat) : heartbeat + electionTimeout();
}
