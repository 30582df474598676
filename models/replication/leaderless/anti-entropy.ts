/**
 * Anti-entropy: two nodes compare Merkle trees of the keys they share, and exchange versions that differ.
 *
 * DeCandia et al., SOSP 2007, §4.7. Each message contains one level of the tree. At the leaves, the node that finds a
 * difference sends its versions and receives the other's. Expired tombstones are ignored.
 */
import type { NodeId } from '../../../src/model/index.js';
import { childrenOf, isLeaf, leafOf, merkleTree, ROOT } from './merkle.js';
import { preference, replicasOf } from './ring.js';
import { keep, withoutExpired } from './store.js';
import type { Arrived, Ctx, Share, State } from './types.js';

export function armExchange(ctx: Ctx): void {
  const { antiEntropy } = ctx.params;
  if (antiEntropy < Infinity && ctx.members.length > 1) ctx.setTimer({ kind: 'exchange' }, antiEntropy);
}

export function onExchange(state: State, ctx: Ctx): void {
  const peer = ctx.randomPeer();
  const tree = merkleTree(shared(state, peer, ctx));
  ctx.send(peer, { kind: 'tree', hashes: [[ROOT, tree[ROOT]!]] });
  armExchange(ctx);
}

/** The keys that both nodes store. */
function shared(state: State, peer: NodeId, ctx: Ctx): Share {
  const { replicas } = ctx.params;
  const { members } = ctx;
  const holdsAll = replicasOf(members.length, replicas) === members.length;
  const share: Share[number][] = [];
  for (const [slot, stored] of state.entries) {
    const versions = withoutExpired(stored, ctx);
    if (versions.length === 0) continue;
    if (holdsAll || preference(slot, members, replicas, state.zones).owners.includes(peer))
      share.push([slot, versions]);
  }
  return share;
}

export function onTree(state: State, { from, hashes }: Arrived<'tree'>, ctx: Ctx): void {
  const share = shared(state, from, ctx);
  const tree = merkleTree(share);
  const differing = hashes.filter(([index, hash]) => tree[index] !== hash).map(([index]) => index);
  if (differing.length === 0) return;
  if (isLeaf(differing[0]!)) sendLeaves(from, share, differing, true, ctx);
  else {
    const children = differing.flatMap(childrenOf).map((index) => [index, tree[index]!] as const);
    ctx.send(from, { kind: 'tree', hashes: children });
  }
}

function sendLeaves(
  to: NodeId,
  share: Share,
  leaves: readonly number[],
  wantsReply: boolean,
  ctx: Ctx,
): void {
  const inLeaves = share.filter(([slot]) => leaves.includes(leafOf(slot)));
  ctx.send(to, { kind: 'leaves', leaves, share: inLeaves, wantsReply });
}

export function onLeaves(
  state: State,
  { from, leaves, share, wantsReply }: Arrived<'leaves'>,
  ctx: Ctx,
): void {
  if (wantsReply) sendLeaves(from, shared(state, from, ctx), leaves, false, ctx);
  ctx.sometimes('anti-entropy finds a difference');
  for (const [slot, versions] of share)
    keep(state, { slot, owner: ctx.self }, versions, ctx.self, { kind: 'reconciled' }, ctx);
}
