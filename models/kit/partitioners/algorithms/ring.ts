/**
 * Consistent hashing: members have many points on a ring, and a key belongs to the next point at or after its hash.
 *
 * Karger et al., "Consistent Hashing and Random Trees", STOC 1997; virtual nodes and preference lists as in DeCandia
 * et al., "Dynamo", SOSP 2007, §4.2. A member's point i lies at the hash of "ID-i", and a member of weight w has w
 * times as many points. With V points per member, the relative standard deviation of the loads is about 1/√V.
 */
import { HASHES } from '../hash.js';
import { bitsOf } from '../key.js';
import type { Algorithm, Key, Layout, Member, Partitioner } from '../types.js';
import { createRing, type Point } from './ring/points.js';

export const ring: Algorithm = {
  name: 'ring',
  about: 'consistent hashing with virtual nodes',
  source: 'Karger et al., STOC 1997; DeCandia et al. (Dynamo), SOSP 2007',
  weighted: true,
  reads: ['hash', 'points', 'ringSize'],
  movesLeast: true,
  build: (layout) => ringPartitioner(layout.members, pointsOf(layout), bitsOf(layout.settings)),
};

/** Creates a partitioner from the points of a ring. `bits` is the width of the key hashes. */
export function ringPartitioner(
  members: readonly Member[],
  points: readonly Point[],
  bits: 32 | 64,
): Partitioner {
  const { next, memberAt, walk, shares, points: inOrder } = createRing(points, members.length);
  // 32-bit hashes are padded with zeros to use the same ring.
  const at = bits === 32 ? ({ low }: Key) => next(low, 0) : ({ high, low }: Key) => next(high, low);
  return {
    members,
    owner: (key) => memberAt(at(key)),
    order: (key) => walk(at(key)),
    shares,
    points: inOrder,
  };
}

export function pointsOf({ members, settings }: Layout): readonly Point[] {
  const { hash, bits } = HASHES[settings.hash];
  const points = settings.ringSize ? pointsPerWeight(members, settings.ringSize) : settings.points;
  return members.flatMap(({ id, weight }, member) =>
    Array.from({ length: pointCount(weight, points) }, (_, i): Point => {
      const { high, low } = hash(`${id}-${i}`);
      return bits === 32 ? { high: low, low: 0, member } : { high, low, member };
    }),
  );
}

/**
 * The points per unit of weight on a ring of at least `ringSize` points, on which the lightest member has a whole number.
 * They depend on all members, so a change also moves keys between the others.
 */
export function pointsPerWeight(members: readonly Member[], ringSize: number): number {
  const total = members.reduce((sum, { weight }) => sum + weight, 0);
  const lightest = members.reduce(
    (least, { weight }) => (weight > 0 ? Math.min(least, weight) : least),
    total,
  );
  return Math.ceil((ringSize * lightest) / total) / lightest;
}

/** The number of ring points for a member, which is at least 1 unless its weight is zero. */
const pointCount = (weight: number, points: number): number =>
  weight === 0 ? 0 : Math.max(1, Math.round(weight * points));
