/**
 * Merkle trees over keys: two nodes find the keys in which they differ by comparing few hashes.
 *
 * DeCandia et al., SOSP 2007, §4.7; Ralph Merkle, CRYPTO 1987. The tree has a fixed shape and is numbered like a binary
 * heap: 1 is the root, 2i and 2i + 1 are the children of i. The hash of a key determines its leaf. Pure functions.
 */
import { mix32 } from '../../kit/partitioners/index.js';
import { hashOf } from './ring.js';
import type { Share, Versions } from './types.js';
import { idOf } from './versions.js';

/** The number of leaves. Simulations have only thousands of keys, so each leaf holds few keys. */
const LEAVES = 64;
export const ROOT = 1;

export const isLeaf = (index: number): boolean => index >= LEAVES;
export const childrenOf = (index: number): readonly number[] => [2 * index, 2 * index + 1];

/**
 * Returns the leaf that covers a key. The hash is remixed, so that the leaf is independent of the key's ring
 * position.
 */
export const leafOf = (slot: string): number => LEAVES + (mix32(hashOf(slot) ^ 0x5bd1e995) % LEAVES);

/** Versions are immutable, and most keys keep theirs from one exchange to the next. */
const hashed = new WeakMap<
  Versions,
  { readonly slot: string; readonly leaf: number; readonly hash: number }
>();

function hashedOf(slot: string, versions: Versions) {
  const known = hashed.get(versions);
  if (known?.slot === slot) return known;
  const own = { slot, leaf: leafOf(slot), hash: hashOf(`${slot} ${versions.map(idOf).join(' ')}`) };
  hashed.set(versions, own);
  return own;
}

/** The hashes of all tree nodes, by number. */
export function merkleTree(share: Share): Uint32Array {
  const tree = new Uint32Array(2 * LEAVES);
  for (const [slot, versions] of share) {
    // Add the hashes up, so that the order of the keys does not matter.
    const { leaf, hash } = hashedOf(slot, versions);
    tree[leaf] = tree[leaf]! + hash;
  }
  for (let i = LEAVES - 1; i >= ROOT; i--) tree[i] = mix32(Math.imul(tree[2 * i]!, 31) + tree[2 * i + 1]!);
  return tree;
}
