/**
 * Linearizable reads without clocks. The owner serves a read after all other holders (replicas) have confirmed that
 * they know of no later view.
 *
 * The confirmation round must begin after the read arrived, which proves that no other owner has committed anything.
 * Concurrent reads share a round. A new owner also waits until its predecessor's operations are committed, because
 * clients may already have seen them (as in Raft, §8: Ongaro and Ousterhout, USENIX ATC 2014). PacificA uses leases
 * instead.
 */
import type { Request } from '../../../src/model/index.js';
import { lookUp } from '../../kit/key-value.js';
import { leastOf, sendToAll } from './sending.js';
import type { Slot, State, Tenure } from './state.js';
import type { Ctx } from './types.js';

export function read(state: State, number: number, slot: Slot, request: Request, ctx: Ctx): void {
  const tenure = slot.tenure!;
  tenure.reads.push({ request, round: tenure.round + 1 });
  respondToReads(state, number, slot, tenure, ctx);
}

/** Responds to reads whose round is complete, and starts the next round if reads are waiting and none is in progress. */
export function respondToReads(state: State, number: number, slot: Slot, tenure: Tenure, ctx: Ctx): void {
  const { peers, reads, inherited } = tenure;
  if (reads.length === 0) return;
  if (confirmedOf(tenure) === tenure.round && reads.at(-1)!.round > tenure.round) {
    tenure.round += 1;
    if (peers.size > 0) ctx.sometimes('a read waits until the other replicas have confirmed the view');
    sendToAll(state, number, slot, tenure, ctx);
  }
  if (slot.applied < inherited) return;
  const confirmed = confirmedOf(tenure);
  const done = reads.filter(({ round }) => round <= confirmed);
  tenure.reads = reads.slice(done.length);
  for (const { request } of done) ctx.ok(request, lookUp(slot.machine, request.key ?? null));
  if (done.length > 0) respondToReads(state, number, slot, tenure, ctx);
}

/** The latest round that all other holders have confirmed. */
const confirmedOf = ({ peers, round }: Tenure): number => leastOf(peers, round, (peer) => peer.round);
