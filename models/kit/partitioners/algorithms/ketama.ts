/**
 * Ketama, the hash ring of memcached clients. The points are identical to those of libketama.
 *
 * Source: Richard Jones, libketama, 2007. Member i of n has ⌊40 n w_i / Σw⌋ hashes, computed in single precision as in
 * libketama. Hash k is the MD5 of "ID-k" and gives four points, each from four bytes in little-endian order. A key is
 * placed in the same way by the first four bytes of its MD5, and belongs to the next point at or after it.
 * Another hash function places only the keys, by its lower 32 bits, as in twemproxy.
 * With equal weights, each member has 160 points, or 156 for a few numbers of members (61, 122, 237, …) because of
 * single precision. Other implementations differ: libmemcached and twemproxy round differently, so that some weights
 * give one hash more or less; spymemcached uses 160 points for any weight; Python's hash_ring uses three of the four
 * points.
 */
import { utf8 } from '../hash/bytes.js';
import { md5 } from '../hash/md5.js';
import type { Algorithm, Layout } from '../types.js';
import type { Point } from './ring/points.js';
import { ringPartitioner } from './ring.js';

const POINTS_PER_HASH = 4;

export const ketama: Algorithm = {
  name: 'ketama',
  about: 'the hash ring that libketama and memcached clients use',
  source: 'Jones, libketama, 2007',
  weighted: true,
  reads: ['hash', 'points'],
  defaults: { hash: 'ketama', points: 160 },
  // The number of points of a member depends on all weights, and on rounding.
  movesLeast: false,
  build: (layout) => ringPartitioner(layout.members, ketamaPoints(layout), 32),
};

export function ketamaPoints({ members, settings }: Layout): readonly Point[] {
  const total = members.reduce((sum, { weight }) => sum + weight, 0);
  const hashesEach = settings.points / POINTS_PER_HASH;
  return members.flatMap(({ id, weight }, member) => {
    const share = Math.fround(weight / total);
    const hashes = Math.floor(Math.fround(share * hashesEach * members.length));
    return Array.from({ length: hashes }, (_, k) => md5(utf8(`${id}-${k}`)))
      .flat()
      .map((high): Point => ({ high, low: 0, member }));
  });
}
