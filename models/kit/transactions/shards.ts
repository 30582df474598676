/** Placement of keys and coordinators, messaging between shards, and transaction ids and timestamps. */
import type { Json, NodeId } from '../../../src/model/index.js';
import { hashOf } from '../partitioners/index.js';
import { disjointSets, type ZonedGroup, zonesOf } from '../partitioners/zones.js';
import type { Ctx, Leader, Sent } from './types.js';

/** The replicas of each shard. */
export function shardsOf(group: ZonedGroup, replicas: number): readonly (readonly NodeId[])[] {
  const { members } = group;
  return disjointSets(members, Math.max(1, Math.floor(members.length / replicas)), zonesOf(group));
}

export const shardOfNode = (node: NodeId, shards: Leader['shards']): number =>
  shards.findIndex((replicas) => replicas.includes(node));

/** Whole-number keys are assigned round-robin, and other keys by their hash. */
export const shardOfKey = (key: Json | undefined, shards: Leader['shards']): number =>
  Math.abs(Number.isInteger(key) ? (key as number) : hashOf(JSON.stringify(key ?? null)).low) % shards.length;

const NUMBERS_PER_TERM = 2 ** 32;

/** A number that is unique in the run, and encodes its shard and term. */
export const newNumber = (leader: Leader): number =>
  (leader.log.term * NUMBERS_PER_TERM + ++leader.numbers) * leader.shards.length + leader.shard;

export const coordinatorOf = ({ shards }: Leader, id: number): number => id % shards.length;
export const termOf = ({ shards }: Pick<Leader, 'shards'>, id: number): number =>
  Math.floor(id / shards.length / NUMBERS_PER_TERM);

/** Sends to the shard's leader, or to all its replicas if none is known. */
export function send(leader: Leader, shard: number, message: Sent, ctx: Ctx): void {
  const known = shard === leader.shard ? ctx.self : leader.leaders[shard];
  if (known !== undefined) ctx.send(known, message);
  else for (const replica of leader.shards[shard]!) ctx.send(replica, message);
}

/** Sends to a shard that has been silent, and may have another leader. */
export function resend(leader: Leader, shard: number, message: Sent, ctx: Ctx): void {
  leader.leaders[shard] = undefined;
  send(leader, shard, message, ctx);
}

export function witness(leader: Leader, timestamp: number): void {
  if (timestamp > leader.clock) leader.clock = timestamp;
}

/** Returns a timestamp later than any that this leader has seen (Kulkarni et al., "Logical Physical Clocks", 2014). */
export function newTimestamp(leader: Leader, ctx: Ctx): number {
  leader.clock = Math.max(leader.clock + 1, ctx.wallClock());
  return leader.clock;
}
