/** Assumptions of the sharded store, and the conditions that tests should reach. */
import type { AdminRequest, Assumptions } from '../../../src/model/index.js';

/**
 * The store's fault assumptions. Every failed node must eventually return, because the coordinator is not replicated
 * and each slot needs a replica from its last view. Replication does not lift this requirement, since a partition can
 * shrink a view to a single replica. The protocol does not depend on clocks.
 */
export const assumes = (): Assumptions => ({ never: ['message-altered', 'record-lost'], goneMax: 0 });

export const admin: readonly AdminRequest[] = [{ f: 'change-membership', of: 'coordinator', nodesMin: 1 }];

export const sometimes = [
  'a membership change completes',
  'a membership change begins before the previous one is complete',
  'a slot is handed over',
  'the previous owner forwards a request',
  'a slot moves while a request for it is queued',
  'a request waits for a slot that is moving',
  'a read waits until the other replicas have confirmed the view',
  'a key that was copied is written again',
  'a retried request gets the response stored in its session',
  'a retried request is deduplicated after its slot has moved',
  'an owner restarts during its own view',
  'a node crashes while it receives a copy',
  'the coordinator crashes in the middle of a change',
  'a chunk of an earlier attempt arrives late',
  'a duplicate chunk arrives',
  'a view is proposed after another has been decided',
  'a new replica fails and blocks commits',
  'a node that was considered dead returns',
  'an append of an earlier view is refused',
  'uncommitted operations are discarded',
  'a new owner commits operations of the previous owner',
  'a failed owner is replaced',
  'a failed replica is removed',
] as const;

export type Condition = (typeof sometimes)[number];
