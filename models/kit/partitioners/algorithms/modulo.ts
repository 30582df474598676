/**
 * Modulo hashing. A key belongs to the member whose index is the key's hash modulo the number of members.
 *
 * This baseline is balanced and fast, but nearly all keys move when a member joins or leaves.
 */
import { remainder } from '../hash/word.js';
import type { Algorithm, Key, Layout, Partitioner } from '../types.js';

export const modulo: Algorithm = {
  name: 'modulo',
  about: 'the hash modulo the number of nodes',
  source: 'common practice; for its drawback, see Karger et al., STOC 1997, §1',
  weighted: false,
  reads: ['hash'],
  movesLeast: false,
  build({ members }: Layout): Partitioner {
    const count = members.length;
    const owner = ({ high, low }: Key) => remainder(high, low, count);
    return { members, owner, order: (key) => inTurn(owner(key), count) };
  },
};

/** All indices in order, starting at `first` and wrapping around. */
export function* inTurn(first: number, count: number): Iterable<number> {
  for (let i = 0; i < count; i++) yield (first + i) % count;
}
