/**
 * AnchorHash: a key maps to one of a fixed set of buckets. If that bucket has no member, the key is rehashed to one of
 * the buckets that were in use when it was vacated.
 *
 * Mendelson et al., "AnchorHash: A Scalable Consistent Hash", IEEE/ACM ToN 29(2), 2021 (arXiv:1812.09674), algorithm 3.
 * A, K, L and W are named as in the paper, and `vacant` is its R. Members can leave in any order. A new member takes the bucket
 * that was vacated last, so a member that leaves and returns gets its keys back.
 */
import { invariant } from '../../../../src/kernel/invariant.js';
import { withMembers } from '../change.js';
import { remainder } from '../hash/word.js';
import type { Algorithm, Change, Key, Layout, Partitioner } from '../types.js';
import { byRehashing, salted } from './rehash.js';

const CAPACITY_MIN = 64;

export const anchor: Algorithm = {
  name: 'anchor',
  about: 'AnchorHash: keys hash to a fixed set of buckets, and are rehashed if their bucket has no node',
  source: 'Mendelson et al., IEEE/ACM ToN 29(2), 2021 (arXiv:1812.09674)',
  weighted: false,
  reads: ['hash', 'capacity'],
  movesLeast: true,
  build(layout: Layout): Partitioner {
    const { members, table } = layout;
    const anchored = createAnchor(layout);
    const places = new Map(members.map(({ id }, place) => [id, place]));
    const memberOf = Int32Array.from(table, (id) => places.get(id) ?? -1);
    const owner = (key: Key) => memberOf[anchored(key)]!;
    return { members, owner, order: (key) => byRehashing(key, members.length, owner) };
  },
  start(layout: Layout): Layout {
    const { members, settings } = layout;
    const capacity = settings.capacity || Math.max(CAPACITY_MIN, 2 * members.length);
    invariant(capacity >= members.length, 'the capacity is at least the number of members');
    const spare = capacity - members.length;
    return {
      ...layout,
      table: [...members.map(({ id }) => id), ...new Array<string>(spare).fill('')],
      vacant: Array.from({ length: spare }, (_, i) => capacity - 1 - i),
    };
  },
  change(layout: Layout, change: Change): Layout {
    const next = withMembers(layout, change);
    if (change.kind === 'weight') return next;
    const { table, vacant } = layout;
    if (change.kind === 'remove') {
      const bucket = table.indexOf(change.id);
      return { ...next, table: table.with(bucket, ''), vacant: [...vacant, bucket] };
    }
    const bucket = vacant.at(-1);
    invariant(bucket !== undefined, 'a vacant bucket is available for the new member');
    return { ...next, table: table.with(bucket, change.member.id), vacant: vacant.slice(0, -1) };
  },
};

/** Counts the hashes and table entries that lookups use. */
export interface ProbeCounts {
  probes: number;
}

/** Creates the lookup function, which maps a key to a bucket that has a member. */
export function createAnchor({ table, vacant }: Layout): (key: Key, counts?: ProbeCounts) => number {
  const buckets = table.length;
  invariant(vacant.length < buckets, 'at least one bucket has a member');
  const A = new Int32Array(buckets);
  const K = Int32Array.from({ length: buckets }, (_, b) => b);
  const L = K.slice();
  const W = K.slice();
  let N = buckets;
  for (const b of vacant) {
    N -= 1;
    const last = W[N]!;
    A[b] = N;
    W[L[b]!] = last;
    L[last] = L[b]!;
    K[b] = last;
  }
  return (key, counts) => {
    let b = remainder(key.high, key.low, buckets);
    let probes = 1;
    while (A[b]! > 0) {
      const { high, low } = salted(key, b + 1);
      let h = remainder(high, low, A[b]!);
      probes += 1;
      for (; A[h]! >= A[b]!; probes++) h = K[h]!;
      b = h;
    }
    if (counts !== undefined) counts.probes = probes;
    return b;
  };
}
