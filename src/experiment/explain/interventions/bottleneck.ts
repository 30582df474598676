/**
 * Confirms by reruns what holds a design back at a load or size that fails.
 *
 * Just beyond a limit, any small help makes the design pass. A change therefore counts only if it also gains clearly.
 */

import type { Bottleneck } from '../../../analysis/results/advice.js';
import type { ExpectationResult } from '../../../analysis/results/result.js';
import { greatest, sumOf } from '../../../kernel/collect.js';
import { usedBy } from '../../verdict/bounds/strain.js';
import { freshSeeds } from '../../verdict/until-ci.js';
import { effectOf } from './advise.js';
import type { Bench } from './bench.js';
import { addsCapacity, type Candidate } from './candidate.js';
import type { Clues } from './priority.js';
import type { Score } from './score.js';
import { screenOf } from './screen.js';
import {
  type Attempt,
  BATCH_SIZE,
  createSearch,
  gainOf,
  relieves,
  type Screen,
  settingsOf,
} from './search.js';
import { withoutNeedless } from './shrink.js';

/** Gains as shares of the failed metric: the least that counts, one that ends the search, and a negligible difference. */
const GAIN = { clear: 0.15, decisive: 0.5, alike: 0.1 };
/** No further batch of a kind of candidates starts after this many variants. */
const ATTEMPTS_MAX = 8;
/** Once a change counts, only candidates with this priority may still beat it. */
const RIVAL_PRIORITY = 0.2;
/** One seed shows a gain if its metric uses this share of the bound, even if it passes. */
const NEAR_BOUND = 0.8;

/**
 * @param kinds lists of candidates; a list is tried only if the earlier ones confirm nothing
 * @param seeds the seeds on which the design failed
 */
export async function confirmBottleneck(
  bench: Bench,
  kinds: readonly (readonly Candidate[])[],
  clues: Clues,
  seeds: readonly string[],
): Promise<Bottleneck | undefined> {
  const screen = await gainScreenOf(bench, clues, seeds);
  if (screen === undefined) return undefined;
  let check: Screen | undefined;
  for (const candidates of kinds) {
    const best = await bestAttempt(candidates, clues, screen);
    if (best === undefined) continue;
    const unused = seeds.slice(best.observation.seeds.length);
    check ??= await gainScreenOf(bench, clues, unused.length > 0 ? unused : freshSeeds(seeds.length));
    const [again] = (await check?.score([settingsOf(best.moves)])) ?? [];
    if (again === undefined || gainOf(again, check!.base) < GAIN.clear) continue;
    const { metric } = effectOf(screen.base.observation, best.observation, clues);
    const label = best.moves.map(({ candidate, step }) => candidate.steps[step]!.label).join(', and ');
    return {
      bottleneck: best.moves.map(({ candidate }) => candidate.factor),
      relief: { label, ...(metric && { metric }), runs: bench.counts.runs },
    };
  }
  return undefined;
}

/** A screen whose distance keeps falling after the bounds are met, and on which only a clear gain passes. */
async function gainScreenOf(
  bench: Bench,
  clues: Clues,
  seeds: readonly string[],
): Promise<Screen | undefined> {
  const { failed, isOfSafety } = clues;
  const isOfBacklog = failed.length === 0 && !isOfSafety;
  const [first] = await bench.observe([[]], seeds.slice(0, 1));
  const isNear = first !== undefined && failed.every((i) => isNearFailure(first.expectations[i]!));
  const screen = await screenOf(bench, clues, isNear && !isOfSafety ? seeds.slice(0, 1) : seeds);
  if (screen === undefined) return undefined;
  const distanceOf = ({ isMet, observation: { expectations, queued } }: Score): number => {
    if (isOfSafety) return Number(!isMet);
    return isOfBacklog ? queued : Math.max(0, ...failed.map((i) => usedBy(expectations[i]!)));
  };
  const rescored = (score: Score): Score => {
    const distance = distanceOf(score);
    const isMet = score.isMet && distance < (1 - GAIN.clear) * distanceOf(screen.base);
    return { ...score, distance, isMet, tightness: isMet ? 0 : Infinity };
  };
  return {
    base: rescored(screen.base),
    accepts: screen.accepts,
    score: async (...race) => (await screen.score(...race)).map((each) => each && rescored(each)),
  };
}

const isNearFailure = (result: ExpectationResult): boolean =>
  result.metric?.missing !== 'too few' && usedBy(result) >= NEAR_BOUND;

async function bestAttempt(
  candidates: readonly Candidate[],
  clues: Clues,
  screen: Screen,
): Promise<Attempt | undefined> {
  const search = createSearch(candidates, clues, screen);
  // More capacity may exceed a budget, but a setting must not pass by rejecting the work.
  const passed = () =>
    search.attempts.filter(({ isMet, isHarmful }) => isMet && (!isHarmful || candidates.every(addsCapacity)));
  const gain = (attempt: Attempt) => gainOf(attempt, screen.base);
  const most = () => Math.max(0, ...passed().map(gain));
  // The most likely candidate runs alone, because no other could displace hardware that removes nearly all of the metric.
  const [first] = (await search.advance({ priorityMin: 0, size: 1 })) ?? [];
  if (first && most() >= 1 - GAIN.alike && sumOf(first.moves, ({ candidate }) => rankOf(candidate)) === 1)
    return first;
  // Once a change counts, a rival that misses the bound by far need not finish.
  await search.advance({ priorityMin: 0, size: BATCH_SIZE - 1, isRace: most() > 0 });
  while (search.attempts.length < ATTEMPTS_MAX && most() < GAIN.decisive)
    if (
      !(await search.advance(most() > 0 ? { priorityMin: RIVAL_PRIORITY, isRace: true } : { priorityMin: 0 }))
        ?.length
    )
      break;
  // Threads that wait for busy hardware fill first, but more of them would hardly move the limit.
  const isBusyHardware = (each: Candidate) => rankOf(each) === 1 && relieves(each, screen.base);
  if (most() > 0 && !passed().some(({ moves }) => moves.every(({ candidate }) => isBusyHardware(candidate))))
    await search.advance({ priorityMin: 0, size: BATCH_SIZE / 2, isWanted: isBusyHardware, isRace: true });
  const alike = passed().filter((each) => gain(each) >= most() - GAIN.alike);
  const best = greatest(
    alike,
    (each) => gain(each) - sumOf(each.moves, ({ candidate }) => rankOf(candidate)),
  );
  // The resource that would fill next is not the bottleneck, so a change needs no headroom here.
  return best && withoutNeedless(best, search, (smaller) => passed().includes(smaller));
}

/** A limit may only wait for hardware, more nodes enlarge all resources of a group, and less work always helps. */
function rankOf({ factor: { role, resource }, relieves }: Candidate): number {
  if (role === 'hardware' && relieves) return 1;
  if (resource === undefined) return role === 'work' ? 4 : 3;
  return role === 'hardware' ? 1 : 2;
}
