/** Thirteen partitioning algorithms, their hash functions, and sketches for frequencies, membership and cardinality. */

export { limitsOf } from './algorithms/bounded.js';
export { pin } from './algorithms/cells.js';
export { mergeRange, rangeOf, splitRange } from './algorithms/range.js';
export { pointsPerWeight } from './algorithms/ring.js';
export { overlaps, shardCount } from './algorithms/shuffle.js';
export { ALGORITHMS } from './algorithms.js';
export { balanceOf, loadsOf, ownersOf } from './balance.js';
export { membersAfter } from './change.js';
export { mix32 } from './hash/murmur3.js';
export { remainder } from './hash/word.js';
export { xxh64 } from './hash/xxh64.js';
export { HASHES, type HashName } from './hash.js';
export { bitsOf, keyOf, rawKey } from './key.js';
export { algorithmOf, changed, DEFAULTS, layoutOf, member, partitionerOf } from './layout.js';
export { movementOf } from './movement.js';
export { probeCounter } from './probes.js';
export { createReplicas, replicasOf } from './replicas.js';
/** A Bloom filter, which tests set membership and can return false positives. */
export * as bloom from './sketches/bloom.js';
/** A Count-Min sketch, which estimates the frequency of items and never underestimates it. */
export * as countMin from './sketches/count-min.js';
export { hashOf } from './sketches/hashed.js';
/** A HyperLogLog sketch, which estimates the number of distinct items. */
export * as hyperLogLog from './sketches/hyperloglog.js';
/** A Space-Saving sketch, which finds the most frequent items. */
export * as spaceSaving from './sketches/space-saving.js';
export type { Algorithm, Change, Key, Keys, Layout, Member, Partitioner, Settings } from './types.js';
