/**
 * Counts the cost of a lookup in probes. A probe is one comparison with a ring point or range bound, one hash of a
 * member, one read of a table entry, or one jump.
 *
 * The counts are for the published algorithms, which use binary search. They ignore the optimisations in this folder.
 */
import { createAnchor } from './algorithms/anchor.js';
import { bucketOf } from './algorithms/jump.js';
import { ketamaPoints } from './algorithms/ketama.js';
import { pointsOf } from './algorithms/ring.js';
import type { Key, Layout } from './types.js';

/** Returns a function that counts the probes for a key, or `undefined` if the algorithm has no probe count. */
export function probeCounter(layout: Layout): ((key: Key) => number) | undefined {
  const { algorithm, members, settings } = layout;
  const always = (probes: number) => () => probes;
  switch (algorithm) {
    case 'modulo':
    case 'maglev':
    case 'directory':
      return always(1);
    case 'range':
      return always(halvings(members.length));
    case 'ring':
    case 'bounded':
      return always(halvings(pointsOf(layout).length));
    case 'ketama':
      return always(halvings(ketamaPoints(layout).length));
    case 'multi-probe':
      return always(settings.probes * halvings(members.length));
    case 'rendezvous':
    case 'shuffle':
    case 'cells':
      return always(members.length);
    case 'jump':
      return (key) => jumps(key, members.length);
    case 'anchor':
      return anchorProbes(layout);
    default:
      return undefined;
  }
}

function anchorProbes(layout: Layout): (key: Key) => number {
  const find = createAnchor(layout);
  const counts = { probes: 0 };
  return (key) => {
    find(key, counts);
    return counts.probes;
  };
}

/** Returns the number of steps that a binary search needs for this many items. */
export function halvings(places: number): number {
  let count = 0;
  for (let left = places; left > 0; left >>= 1) count++;
  return count;
}

/** Counts how often jump hashing moves a key as the number of buckets grows from 1 to `buckets`. */
export function jumps({ high, low }: Key, buckets: number): number {
  let count = 0;
  let last = -1;
  for (let size = 1; size <= buckets; size++) {
    const bucket = bucketOf(high, low, size);
    if (bucket !== last) count++;
    last = bucket;
  }
  return count;
}
