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
    // If all weights are equal, the logarithm does not change the order.
    const isWeighted = weights.some((weight) => weight !== weights[0]);
    const scores = members.map(() => Number.NaN);
    const scoreAll = ({ high, low }: Key) => {
      for (let member = 0; member < scores.length; member++) {
        const uniform = draw(high, low, hashes[member]!);
        scores[member] = isWeighted ? weights[member]! / -log(uniform) : uniform;
      }
      return highestOf(scores);
    };
    const words = Int32Array.from(hashes.flatMap(({ high, low }) => [high, low]));
    const owner = (key: Key) => (isWeighted ? undefined : leaderOf(key, words)) ?? scoreAll(key);
    const order = (key: Key) => byScore(scoreAll(key), scores.slice());
    return { members, owner, order };
  },
};

/** The member whose draw has the highest 30 leading bits, unless there is a tie. No branch depends on the draws. */
function leaderOf({ high, low }: Key, words: Int32Array): number | undefined {
  let best = 0;
  let highest = -1;
  for (let i = 0; i < words.length; i += 2) {
    const lead = highest - (mix32(mix32(low ^ words[i + 1]!) ^ high ^ words[i]!) >>> 2);
    if (lead === 0) return undefined;
    highest -= lead & (lead >> 31);
    best ^= (best ^ i) & (lead >> 31);
  }
  return best >> 1;
}

function highestOf(scores: readonly number[]): number {
  let best = 0;
  for (let member = 1; member < scores.length; member++) if (scores[member]! > scores[best]!) best = member;
  return best;
}

/** Most callers need only this many members, which are found faster than all can be sorted. */
const SELECTED_MAX = 8;

/** Yields the members by falling score. It overwrites `scores`. */
function* byScore(owner: number, scores: number[]): Iterable<number> {
  for (let i = 0, best = owner; i < Math.min(SELECTED_MAX, scores.length); i++, best = highestOf(scores)) {
    yield best;
    scores[best] = -1;
  }
  yield* [...scores.keys()]
    .filter((member) => scores[member]! >= 0)
    .sort((a, b) => scores[b]! - scores[a]! || a - b);
}

/** Hashes a key and a member to a uniformly distributed number in (0, 1). */
function draw(high: number, low: number, member: Word): number {
  const a = mix32(mix32(low ^ member.low) ^ high ^ member.high);
  const b = mix32(a ^ Math.imul(member.low, 0x9e3779b1) ^ Math.imul(low, 0x85ebca77));
  return fraction(a, b | 0x800);
}
