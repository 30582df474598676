/**
 * The cost of lookups: number of points or bounds compared, members hashed, table entries read, and jumps.
 *
 * Counted for the published algorithms, with binary search over sorted points, and not for the optimisations here. The
 * benchmarks measure time.
 */
import { createAnchor } from './algorithms/anchor.js';
import { bucketOf } from './algorithms/jump.js';
import { ketamaPoints } from './algorithms/ketama.js';
import { pointsOf } from './algorithms/ring.js';
import type { Key, Layout } from './types.js';

/** The cost of looking up a key; `undefined` if it is not defined for the algorithm. */
export function looksOf(layout: Layout): ((key: Key) => number) | undefined {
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
  const counts = { looks: 0 };
  return (key) => {
    find(key, counts);
    return counts.looks;
  };
}

/** Number of steps of a binary search among this many places. */
export function halvings(places: number): number {
  let count = 0;
  for (let left = places; left > 0; left >>= 1) count++;
  return count;
}

/** Number of jumps: the sizes at which the key moves to the newest bucket. */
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
