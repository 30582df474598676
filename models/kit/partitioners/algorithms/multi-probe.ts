/**
 * Multi-probe consistent hashing. Each member has one point on a ring. A key is hashed to several positions (probes), and
 * belongs to the point that follows one of them most closely.
 *
 * Appleton & O'Reilly, "Multi-Probe Consistent Hashing", arXiv:1505.00062, 2015: with 1 + 1/ε probes the largest load
 * is 1 + ε times the mean, for example 1.05 times with 21 probes. The first probe is the key's own hash. Each probe is
 * hashed separately, because double hashing would raise the largest load by about 5 %.
 */
import { mix32 } from '../hash/murmur3.js';
import { bitsOf } from '../key.js';
import type { Algorithm, Key, Layout, Partitioner } from '../types.js';
import { createRing } from './ring/points.js';
import { pointsOf } from './ring.js';

export const multiProbe: Algorithm = {
  name: 'multi-probe',
  about: 'a hash ring with one point per node, on which each key is hashed several times',
  source: 'Appleton & O’Reilly, arXiv:1505.00062, 2015',
  weighted: false,
  reads: ['hash', 'probes'],
  movesLeast: true,
  build(layout: Layout): Partitioner {
    const { members, settings } = layout;
    const { probes } = settings;
    const narrow = bitsOf(settings) === 32;
    const { next, memberAt, walk, distance } = createRing(
      pointsOf({ ...layout, settings: { ...settings, points: 1 } }),
      members.length,
    );
    const nearest = (key: Key) => {
      let high = narrow ? key.low : key.high;
      let low = narrow ? 0 : key.low;
      let best = -1;
      let least = 2;
      for (let probe = 0; probe < probes; probe++) {
        const point = next(high, low);
        const away = distance(high, low, point);
        if (away < least) {
          best = point;
          least = away;
        }
        low = mix32(low + 0x9e3779b9);
        high = mix32(high ^ low);
      }
      return best;
    };
    return {
      members,
      owner: (key) => memberAt(nearest(key)),
      order: (key) => walk(nearest(key)),
    };
  },
};
