/**
 * Rendezvous hashing: each member has a score for each key, and the highest score wins.
 *
 * Thaler & Ravishankar, "Using Name-Based Mappings to Increase Hit Rates", IEEE/ACM ToN 6(1), 1998 (HRW). A member with
 * weight w has the score w / -ln u, where u is uniform in (0, 1). Its probability of winning is then proportional to w
 * (Schindelhauer & Schomaker, SPAA 2005; Resch, SNIA 2015). A lookup needs no table, but must score every member.
 */
import { log } from '../../../../src/kernel/math.js';
import { mix32 } from '../hash/murmur3.js';
import { fraction, type Word } from '../hash/word.js';
import { HASHES } from '../hash.js';
import type { Algorithm, Key, Layout, Partitioner } from '../types.js';

export const rendezvous: Algorithm = {
  name: 'rendezvous',
  about: 'each key goes to the node with the highest hash score (highest random weight, HRW)',
  source: 'Thaler & Ravishankar, IEEE/ACM ToN 6(1), 1998; weights: Resch, SNIA 2015',
  weighted: true,
  reads: ['hash'],
  movesLeast: true,
  probesAll: true,
  build({ members, settings }: Layout): Partitioner {
    const hashes = members.map(({ id }) => HASHES[settings.hash].hash(id));
    const weights = members.map(({ weight }) => weight);
    const score = scorer(hashes, weights);
    const owner = (key: Key) => {
      let best = 0;
      let highest = score(key, 0);
      for (let member = 1; member < members.length; member++) {
        const own = score(key, member);
        if (own > highest) {
          best = member;
          highest = own;
        }
      }
      return best;
    };
    const order = (key: Key) => {
      const scores = members.map((_, member) => score(key, member));
      return members.map((_, member) => member).sort((a, b) => scores[b]! - scores[a]! || a - b);
    };
    return { members, owner, order };
  },
};

/** Creates the score function. If all weights are equal, it skips the logarithm, which does not change the order. */
function scorer(hashes: readonly Word[], weights: readonly number[]): (key: Key, member: number) => number {
  const uniform = ({ high, low }: Key, member: number) => draw(high, low, hashes[member]!);
  if (weights.every((weight) => weight === weights[0])) return uniform;
  return (key, member) => weights[member]! / -log(uniform(key, member));
}

/** Hashes a key and a member to a uniformly distributed number in (0, 1). */
function draw(high: number, low: number, member: Word): number {
  const a = mix32(mix32(low ^ member.low) ^ high ^ member.high);
  const b = mix32(a ^ Math.imul(member.low, 0x9e3779b1) ^ Math.imul(low, 0x85ebca77));
  return fraction(a, b | 0x800);
}
