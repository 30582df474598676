/** Drives a search until it has the best few remedies, confirms them, and derives the causes from what was confirmed. */

import { costDifference } from '../../../analysis/cost.js';
import type { Advised, Diagnosis, Remedy } from '../../../analysis/results/advice.js';
import { greatest, sumOf } from '../../../kernel/collect.js';
import { groupOf } from '../../../scenario/expectations/index.js';
import type { Override } from '../../../scenario/settings.js';
import { usedBy } from '../../verdict/bounds/strain.js';
import { addsCapacity, type Candidate, isFree, isFreePolicy } from './candidate.js';
import { changesDuration } from './ladder.js';
import type { Observation } from './observation.js';
import type { Clues } from './priority.js';
import { compareCosts, TIGHTNESS_MAX } from './score.js';
import {
  type Attempt,
  BATCH_SIZE,
  canJoin,
  contains,
  createSearch,
  extended,
  GAIN_MIN,
  GENEROUS,
  gainOf,
  isClear,
  isOfWork,
  isWithin,
  type Move,
  relieves,
  type Screen,
  type Search,
  settingsOf,
} from './search.js';
import { cheapest, losesHeadroom, smallest, smallestOfBest, withoutNeedless } from './shrink.js';
import { mayShortenPath, unloadedPath } from './unloaded-latency.js';

/** The experiments behind advice. Runs and hunts each have their own. */
export interface Trials extends Screen {
  /** Whether the failure is of a property that holds or not, so that no metric shows a margin. */
  readonly isOfProperty: boolean;
  /**
   * Tests changes on seeds that the search has not used. Returns `undefined` if the runs do not finish.
   *
   * @param hasFallback whether a larger size or a clearer change can be tested instead of deciding a narrow pass
   */
  confirm(changes: readonly Override[], hasFallback?: boolean): Promise<Confirmation | undefined>;
  /** Whether changes pass the cases in which hunts have refuted others. This is much cheaper than `confirm`. */
  mayPass?(changes: readonly Override[]): Promise<boolean>;
  /** Describes the effect of a change on the failure. Returns `undefined` if that needs runs, and they do not finish. */
  effectOf(attempt: Attempt): Promise<Effect | undefined>;
  /** The number of runs so far. */
  runs(): number;
  /** The share of the budget that is spent. Beyond 1, no new variant is tried. */
  spent(): number;
  isStopped(): boolean;
}

export type Effect = Omit<Remedy, 'set' | 'label' | 'givesUp'>;
type Shortfall = NonNullable<Diagnosis['closest']>['shortfall'];

export interface Confirmation {
  readonly effect: Effect;
  /** As in `Score`. */
  readonly tightness?: number;
  /** Absent if the change is a remedy. With `hunt`, `rare` and `harms`, it still removes the failure, and so proves a cause. */
  readonly shortfall?: Shortfall | undefined;
  readonly remaining?: Remaining | undefined;
  /** Set if the test ended early, because the pass could only be narrow and there is a fallback. */
  readonly isPutOff?: true;
}

interface Tested extends Confirmation {
  readonly moves: readonly Move[];
  /** The largest size of the same change whose test was put off. */
  readonly putOff?: readonly Move[] | undefined;
}

type Remaining = Pick<
  NonNullable<Diagnosis['closest']>,
  'unmet' | 'backlog' | 'explanation' | 'moved' | 'heldUntil_s'
>;

const REMEDIES_MAX = 3;
const STRENGTHENING = { factor: 10, variantsMax: 6 };
/** Confirmations may exceed the budget by this factor, so that a late find and one alternative are not lost. */
const OVERDRAFT = 2;
/** A change with this priority is a likely one. */
const LIKELY = 0.15;
/**
 * After the first pass, the other candidates race for a share of the budget. Hardware hides most mistakes in the settings,
 * so until a remedy costs nothing, the race is longer and includes unlikely changes.
 */
const RACE = {
  withFree: { share: 0.1, priorityMin: LIKELY, size: BATCH_SIZE },
  withoutFree: { share: 0.4, priorityMin: 0.01, size: 2 * BATCH_SIZE },
};

/** Learns of remedies while the search goes on. */
export interface Listener {
  /** Receives the remedies so far, once the first of the result is known. The others may still change their order. */
  onAdvice(soFar: Advised): void;
}

interface Hooks {
  passed(): void;
  /** @param waiting the passing variants that have not been tested yet */
  tested(all: readonly Tested[], waiting: readonly Attempt[]): void;
}

/** Returns a function that passes each new remedy to the listener. */
function announcerFor({ onAdvice }: Listener, runs: Trials['runs']): (all: readonly Tested[]) => void {
  let advice: readonly Remedy[] = [];
  return (all) => {
    for (const remedy of all.filter((each) => isRemedy(each) && !isNarrow(each)).map(remedyOf)) {
      if (advice.some(({ label }) => label === remedy.label)) continue;
      advice = [...advice, remedy];
      onAdvice({ advice, diagnosis: { causes: [], tried: [], runs: runs(), complete: false } });
    }
  };
}

/**
 * The remedy that leads the advice and names the cause, or `undefined` while a waiting variant may still be of a better kind or cheaper.
 * It is chosen once, so that a line that has been printed stays true. Of equals, the first to be tested wins.
 */
function leadOf(tested: readonly Tested[], waiting: readonly Attempt[]): Tested | undefined {
  const clear = tested.filter((each) => isRemedy(each) && !isNarrow(each));
  const [best] = withoutExtensions(clear.sort(betterKindFirst));
  if (best === undefined || best.effect.breaks !== undefined) return undefined;
  const tier = confirmedTierOf(best);
  const mayWin = ({ moves }: Attempt) =>
    tierOf(moves) < tier ||
    (tierOf(moves) === tier && (best.effect.cost !== undefined || changesIn(moves) < changesIn(best.moves)));
  return waiting.some(mayWin) ? undefined : best;
}

export async function searchRemedies(
  candidates: readonly Candidate[],
  clues: Clues,
  trials: Trials,
  listener?: Listener,
  remediesMax = REMEDIES_MAX,
): Promise<Advised> {
  const isOutside = ({ factor }: Candidate) => factor.role === 'environment';
  const unloaded = await unloadedPath(candidates, clues, trials);
  // A busy resource may have to grow together with a shorter path.
  const mayHelp = (each: Candidate) => !unloaded || mayShortenPath(each) || relieves(each, trials.base);
  const search = createSearch(
    candidates
      .filter((each) => !isOutside(each) && mayHelp(each))
      // A repeat that violates safety calls for a guarantee, and not for fewer repeats.
      .map((each) => (clues.isOfSafety ? { ...each, curbsRepeats: false } : each)),
    clues,
    trials,
  );
  let runsToFirst: number | undefined;
  let lead: Tested | undefined;
  const leadFirst = (a: Tested, b: Tested) => Number(b === lead) - Number(a === lead) || betterFirst(a, b);
  const announce = listener && announcerFor(listener, trials.runs);
  const tested = await testPassing(search, trials, remediesMax, {
    passed() {
      runsToFirst ??= trials.runs();
    },
    tested(all, waiting) {
      lead ??= leadOf(all, waiting);
      if (lead) announce?.([lead, ...all]);
    },
  });
  if (!tested.some(isRemedy))
    tested.push(...(await strengthen(tested.filter(failsOnlyHunt), search, trials)));
  lead ??= leadOf(tested, []);
  const ranked = withoutExtensions(withoutNarrow(tested.filter(isRemedy)).sort(leadFirst));
  const remedies = [...new Set([...(lead ? [lead] : []), ...ranked])];
  const closest =
    remedies.length === 0 ? await closestOf(tested, search, trials, clues) : tested.find(failsOnlyHunt);
  const tried = [
    ...new Set(
      search.attempts.flatMap(({ moves }) => moves.map(({ candidate }) => candidate.factor.subject)),
    ),
  ];
  const proofs = tested
    .filter((each) => (isRemedy(each) ? remedies.includes(each) : provesCause(each) && !dodges(each)))
    .sort((a, b) => Number(b === remedies[0]) - Number(a === remedies[0]) || betterFirst(a, b))
    .map(({ moves }) => moves);
  // Less load or a faster network would repair most failures, so they count only if nothing else does.
  const outside = candidates.filter(
    (each) => isOutside(each) && (each.factor.group !== undefined || !proofs.some(isDirect)),
  );
  const [fact] = await outsideCauses(outside, clues, trials);
  const advice: Remedy[] = [];
  for (const each of remedies) advice.push(await withLargerSize(remedyOf(each), each.moves, trials));
  const causes = causesIn(proofs, fact);
  const isWorkaround = remedies[0]?.moves.every(({ candidate }) => !causes.flat().includes(candidate.factor));
  return {
    advice,
    diagnosis: {
      causes,
      ...(isWorkaround && { isWorkaround }),
      ...(closest && {
        closest: { ...remedyOf(closest), shortfall: closest.shortfall!, ...closest.remaining },
      }),
      ...(unloaded && { unloaded }),
      tried,
      runs: trials.runs(),
      ...(runsToFirst !== undefined && { runsToFirst }),
      complete: !trials.isStopped(),
    },
  };
}

/** The factors by which a remedy is enlarged. The first one gives the next round value. */
const LARGER = [1, 1.4, 2, 4];

/** If the measured inputs leave a remedy open, adds a larger size of it that passes. */
async function withLargerSize(remedy: Remedy, moves: readonly Move[], trials: Trials): Promise<Remedy> {
  const { uncertainty } = remedy;
  if (uncertainty === undefined || uncertainty.holds) return remedy;
  let { label } = remedy;
  for (const by of LARGER) {
    const larger = enlarged(moves, by, trials);
    const instead = namesOf(larger);
    if (instead.label === label) continue;
    label = instead.label;
    const found = await trials.confirm(settingsOf(larger));
    if (found && isRemedy(found) && found.effect.uncertainty?.holds !== false)
      return { ...remedy, uncertainty: { ...uncertainty, instead } };
  }
  return remedy;
}

const isRemedy = ({ shortfall }: Confirmation): boolean => shortfall === undefined;
const failsOnlyHunt = (tested: Confirmation): boolean => tested.shortfall === 'hunt' && !preventsWork(tested);

/** A change that is no remedy and breaks another guarantee has only kept the faulty work from being done. It explains nothing. */
const preventsWork = (tested: Confirmation): boolean =>
  !isRemedy(tested) && tested.effect.breaks !== undefined;

const isNarrow = ({ tightness = 0 }: Tested): boolean => tightness > TIGHTNESS_MAX;

/** A narrow pass is advice only if there is no clear one. */
function withoutNarrow(remedies: Tested[]): Tested[] {
  const clear = remedies.filter((each) => !isNarrow(each));
  return clear.length > 0 ? clear : remedies;
}

/** A remedy that contains another one adds nothing, unless it keeps a guarantee that the other one breaks. */
function withoutExtensions(sorted: readonly Tested[]): Tested[] {
  const extend = (whole: Tested, part: Tested) =>
    contains(whole.moves, part.moves) &&
    (part.effect.breaks === undefined || whole.effect.breaks !== undefined);
  // Of two equal remedies, the first one stays.
  return sorted.filter(
    (each, i) => !sorted.some((other, j) => extend(each, other) && (j < i || !extend(other, each))),
  );
}

/** Tests the variants that pass. If fresh seeds refute all of them, the search goes on. */
async function testPassing(
  search: Search,
  trials: Trials,
  remediesMax: number,
  hooks: Hooks,
): Promise<Tested[]> {
  const tested: Tested[] = [];
  let reserve: readonly Attempt[] = [];
  while (!tested.some((each) => isRemedy(each) || failsOnlyHunt(each))) {
    const passed = reserve.length > 0 ? reserve : await nextPassing(search, trials, hooks.passed);
    if (passed.length === 0) break;
    reserve = nearSaturation(passed);
    const sorted = inOrderOfTesting(
      passed.filter((each) => !reserve.includes(each)),
      trials,
    );
    const waiting = new Set(sorted);
    const { length: earlier } = tested;
    // Hunts use all threads for one variant.
    const shrunk = trials.isOfProperty ? [] : await smallestOfBest(sorted.slice(0, remediesMax), search);
    for (const attempt of refutedLast(sorted, tested)) {
      const remedies = tested.filter(isRemedy);
      const allowed = remedies.length < 2 ? OVERDRAFT : 1;
      if (remedies.length === remediesMax || trials.spent() >= allowed) break;
      if (!remedies.some(({ moves }) => isWithin(moves, attempt.moves)))
        tested.push(
          ...(await test(
            attempt,
            shrunk[sorted.indexOf(attempt)] ?? (await smallest(attempt, search)),
            trials,
            !isClear(attempt) && [...waiting].some(isClear),
          )),
        );
      waiting.delete(attempt);
      hooks.tested(tested, [...waiting]);
    }
    if (!tested.some(isRemedy)) tested.push(...(await testPutOff(tested.slice(earlier), trials)));
  }
  return tested.length > 0 ? tested : testUndecided(search, trials);
}

/** A narrow pass is better than none, so its test is completed if all fallbacks have been refuted. */
async function testPutOff(refuted: readonly Tested[], trials: Trials): Promise<Tested[]> {
  for (const moves of refuted.flatMap(({ putOff }) => (putOff ? [putOff] : []))) {
    const confirmation = await trials.confirm(settingsOf(moves));
    if (confirmation && isRemedy(confirmation)) return [{ ...confirmation, moves }];
  }
  return [];
}

/**
 * The narrow passes and the capacities that leave a resource nearly saturated, although a clear pass does not. They would be poor
 * advice, and their verdicts need the longest runs, so they are tested only if all others are refuted.
 */
export function nearSaturation(passed: readonly Attempt[]): readonly Attempt[] {
  const found = passed.filter(
    (each) =>
      (!isClear(each) || each.moves.every(({ candidate }) => addsCapacity(candidate))) &&
      passed.some((rival) => isClear(rival) && !isOfWork(rival.moves) && losesHeadroom(rival, each)),
  );
  return found.length < passed.length ? found : [];
}

/** A variant that contains a refuted change has probably passed by the same luck, so it waits for the others. `tested` may grow. */
export function* refutedLast<A extends Pick<Attempt, 'moves'>>(
  sorted: readonly A[],
  tested: readonly Pick<Tested, 'moves' | 'shortfall'>[],
): Generator<A> {
  const isSuspect = ({ moves }: A) =>
    tested.some((each) => each.shortfall === 'unconfirmed' && isWithin(each.moves, moves));
  for (const open = [...sorted]; open.length > 0;)
    yield* open.splice(
      Math.max(
        0,
        open.findIndex((each) => !isSuspect(each)),
      ),
      1,
    );
}

/** Advances the search until variants pass and their alternatives have been tried, or until the budget is spent. */
async function nextPassing(
  search: Search,
  trials: Trials,
  onPass: Hooks['passed'],
): Promise<readonly Attempt[]> {
  const passed: Attempt[] = [];
  // A design may be close to its bound for other reasons. A narrow pass then counts if it is more than halfway to a clear one.
  const isConvincing = (each: Attempt) => isClear(each) || each.tightness <= (1 + trials.base.tightness) / 2;
  const take = async (found: readonly Attempt[]) => {
    for (const attempt of found.filter(({ isMet }) => isMet))
      passed.push(...(await shrunkPasses(await clearerSizeOf(attempt, search, trials), search, onPass)));
  };
  const advance = async (batch: Parameters<Search['advance']>[0]) => {
    const found = trials.spent() < 1 && !trials.isStopped() ? await search.advance(batch) : undefined;
    await take(found ?? []);
    return found !== undefined;
  };
  while (passed.length === 0 && (await advance({ priorityMin: 0 })));
  const hasFree = () =>
    passed.some((each) => isConvincing(each) && each.moves.every(({ candidate }) => isFree(candidate)));
  const race = () => RACE[hasFree() ? 'withFree' : 'withoutFree'];
  for (const began = trials.spent(); passed.length > 0 && trials.spent() - began < race().share;) {
    const isRace = passed.some(isConvincing);
    const { priorityMin, size } = race();
    const hasFreeLeft = await advance({ priorityMin, isRace, size, isWanted: isFree });
    const hasOthersLeft = await advance({ priorityMin: isRace ? LIKELY : 0, isRace, size: size / 2 });
    if (!hasFreeLeft && !hasOthersLeft) break;
  }
  return [...new Set(passed.some(isConvincing) ? passed.filter(isConvincing) : passed)];
}

/** A narrow pass gets a larger size first. If that passes clearly, no other change needs to be added to it. */
async function clearerSizeOf(passed: Attempt, search: Search, trials: Trials): Promise<Attempt> {
  if (isClear(passed) || passed.isHarmful || passed.moves.length > 1) return passed;
  const larger = await search.attempt(enlarged(passed.moves, GENEROUS, trials), 'whole');
  return larger && isClear(larger) ? larger : passed;
}

/** The forms of a passing variant without needless and costly moves. There are none if it does harm. */
async function shrunkPasses(attempt: Attempt, search: Search, onPass: Hooks['passed']): Promise<Attempt[]> {
  // A generous change may break a bound, such as that on cost, which a smaller one keeps.
  const extendsPass = search.attempts.some(
    (each) => each.isMet && each.moves.length < attempt.moves.length && isWithin(each.moves, attempt.moves),
  );
  const fitting = attempt.isHarmful && !extendsPass ? await smallest(attempt, search) : attempt;
  if (fitting.isHarmful) return [];
  onPass();
  const needed = await withoutNeedless(fitting, search);
  return [await cheapest(needed, search), needed];
}

/** The best variants come first. Faster code gets the last place among the remedies, because it also names a cause. */
function inOrderOfTesting(passed: readonly Attempt[], { base }: Trials): readonly Attempt[] {
  const hasRelief = passed.some(({ moves }) =>
    moves.every(({ candidate }) => candidate.factor.role === 'limit' && relieves(candidate, base)),
  );
  // A longer time limit only puts up with the wait that a higher limit removes.
  const putsUp = ({ moves }: Attempt) => Number(hasRelief && moves.some(waitsLonger));
  const sorted = passed.toSorted(
    (a, b) =>
      tierOf(a.moves) - tierOf(b.moves) ||
      putsUp(a) - putsUp(b) ||
      simplerFirst(a, b, compareCosts(a, b)) ||
      Number(isClear(b)) - Number(isClear(a)),
  );
  const work = sorted.filter(({ moves }) => isOfWork(moves)).slice(0, 1);
  const direct = mostDirect(sorted.map(({ moves }) => moves));
  const leading = new Set([sorted[0]!, ...sorted.filter(({ moves }) => moves === direct), ...sorted]);
  return [...new Set([...[...leading].slice(0, REMEDIES_MAX - 1), ...work, ...sorted])];
}

const waitsLonger = (move: Move): boolean =>
  move.candidate.factor.callee !== undefined &&
  move.candidate.direction === 'more' &&
  move.candidate.factor.role === 'setting' &&
  changesDuration(settingsOf([move]));

/**
 * Confirms the smallest size. One seed can make that too small, so larger sizes are tested if it does not pass.
 *
 * @param hasRival whether a variant with a clearer pass waits for its test
 */
async function test(
  generous: Attempt,
  shrunk: Attempt,
  trials: Trials,
  hasRival: boolean,
): Promise<Tested[]> {
  const least = trials.isOfProperty ? withMargin(shrunk.moves, trials) : shrunk.moves;
  // If the generous size passes just as narrowly, a larger one would only get another chance with luckier seeds.
  const factors = isClear(shrunk) || shrunk === generous ? [1.3, 3] : [];
  const sizes = new Map(
    [least, ...factors.map((by) => enlarged(least, by, trials))].map((moves) => [
      JSON.stringify(settingsOf(moves)),
      moves,
    ]),
  );
  let last: Tested[] = [];
  for (const [i, moves] of [...sizes.values()].entries()) {
    const hasLarger = i < sizes.size - 1;
    // Beyond the budget, only the largest size gets another test.
    if (i > 0 && hasLarger && trials.spent() >= OVERDRAFT) continue;
    const confirmation = await trials.confirm(settingsOf(moves), hasLarger || hasRival);
    if (confirmation !== undefined)
      last = [{ ...confirmation, moves, putOff: confirmation.isPutOff ? moves : last[0]?.putOff }];
    const shortfall = confirmation?.shortfall;
    // The size was fitted to the time of the failure, so a slightly larger resource would only fill a little later.
    if (shortfall === 'postpones' && moves.every(({ candidate }) => addsCapacity(candidate))) {
      const ample = enlarged(moves, STRENGTHENING.factor, trials);
      const again = ample !== moves && (await trials.confirm(settingsOf(ample)));
      return again ? [{ ...again, moves: ample }] : last;
    }
    // If one seed misses a bound narrowly, shrinking can leave a size whose gain is lost in the noise of other seeds.
    const mayBeTooSmall =
      shortfall === 'unconfirmed' ||
      shortfall === 'timing' ||
      (shortfall === 'needless' && shrunk !== generous);
    if (!mayBeTooSmall) break;
  }
  return last;
}

/** Without a metric, nothing shows how narrowly a duration wins its race. It is therefore changed by this factor more. */
const DURATION_MARGIN = 1.5;

const withMargin = (moves: readonly Move[], trials: Trials): readonly Move[] =>
  moves
    .filter((move) => changesDuration(settingsOf([move])))
    .reduce((all, { candidate }) => extended(all, candidate, trials, DURATION_MARGIN) ?? all, moves);

/**
 * Repairs changes that remove a violation from these runs, but not from a hunt. Other faults may need a much larger
 * value, or one more guarantee. That guarantee may also be enough alone.
 */
async function strengthen(hunted: readonly Tested[], search: Search, trials: Trials): Promise<Tested[]> {
  const variants = hunted.flatMap(({ moves }) => {
    const larger = moves.every(({ candidate }) => candidate.direction === 'more')
      ? enlarged(moves, STRENGTHENING.factor, trials)
      : moves;
    const isNear = ({ factor }: Candidate) =>
      moves.some(({ candidate }) => candidate.factor.group === factor.group);
    const guarantees = search.candidates
      .filter((each) => each.against.includes('safety') && canJoin(moves, each))
      .sort((a, b) => Number(isNear(b)) - Number(isNear(a)))
      .map((candidate) => ({ candidate, step: candidate.steps.findIndex(({ factor }) => factor >= 1) }));
    return [
      ...(larger === moves ? [] : [{ joined: larger, added: undefined }]),
      ...guarantees.map((added) => ({ joined: [...larger, added], added })),
    ];
  });
  const mayPass = async (moves: readonly Move[]) =>
    trials.accepts(settingsOf(moves)) && (await trials.mayPass?.(settingsOf(moves))) !== false;
  let confirmations = 0;
  for (const { joined, added } of variants) {
    if (confirmations >= STRENGTHENING.variantsMax || trials.spent() >= OVERDRAFT || trials.isStopped())
      break;
    if (!(await mayPass(joined))) continue;
    const isEnough = added && (await search.attempt([added]))?.isMet;
    for (const moves of isEnough ? [[added], joined] : [joined]) {
      confirmations += 1;
      const confirmation = (await mayPass(moves)) && (await trials.confirm(settingsOf(moves)));
      if (confirmation && isRemedy(confirmation)) return [{ ...confirmation, moves }];
    }
  }
  return [];
}

const enlarged = (moves: readonly Move[], by: number, trials: Trials): readonly Move[] =>
  moves.reduce((all, { candidate }) => extended(all, candidate, trials, by) ?? all, moves);

const RANK = { curbsRepeats: -1, setting: 0, limit: 0, hardware: 1, givesUp: 2, work: 3, environment: 4 };

const rankOf = (moves: readonly Move[]): number =>
  Math.max(
    ...moves.map(({ candidate }) =>
      candidate.curbsRepeats
        ? RANK.curbsRepeats
        : Math.max(
            RANK[candidate.factor.role],
            candidate.givesUp && !candidate.shedsLoad && !addsCapacity(candidate) ? RANK.givesUp : 0,
          ),
    ),
  );

/** Whether the moves correct something that the design has. The lack of an optional mechanism explains less. */
const isDirect = (moves: readonly Move[]): boolean =>
  moves.every(
    ({ candidate }) =>
      candidate.isStated ||
      candidate.factor.role !== 'setting' ||
      (candidate.factor.value !== 'none' && !candidate.givesUp),
  );

/** The best direct moves. Those at the place of the very best moves are preferred, so that cause and remedy agree. */
function mostDirect(sorted: readonly (readonly Move[])[]): readonly Move[] | undefined {
  const { group, callee } = sorted[0]?.[0]?.candidate.factor ?? {};
  const isThere = ({ candidate: { factor } }: Move) => factor.group === group && factor.callee === callee;
  const direct = sorted.filter(isDirect);
  return direct.find((moves) => moves.some(isThere)) ?? direct[0] ?? sorted[0];
}

const changesIn = (moves: readonly Move[]): number => {
  const separate = moves.filter(({ candidate }) => !candidate.isOneChange);
  return settingsOf(separate).length + moves.length - separate.length;
};

const isOfPolicy = (moves: readonly Move[]): boolean =>
  moves.every(({ candidate }) => isFreePolicy(candidate));

/** Hardware that helps only together with another change is no simpler than a setting that gives something up. */
const tierOf = (moves: readonly Move[]): number =>
  rankOf(moves) === RANK.hardware && changesIn(moves) > 1 ? RANK.givesUp : rankOf(moves);

/** A change that is enough only for some values of an unstated fact ranks like one that gives something up. */
const confirmedTierOf = ({ moves, effect }: Tested): number =>
  Math.max(tierOf(moves), effect.dependsOn ? RANK.givesUp : -Infinity);

type Ranked = Pick<Tested, 'moves' | 'tightness'>;

function simplerFirst(a: Ranked, b: Ranked, extraCost: number): number {
  const prefer = (isBetter: (each: Ranked) => boolean) => Number(isBetter(b)) - Number(isBetter(a));
  return (
    tierOf(a.moves) - tierOf(b.moves) ||
    extraCost ||
    changesIn(a.moves) - changesIn(b.moves) ||
    prefer(({ moves }) => moves.every(({ candidate }) => !candidate.givesUp || addsCapacity(candidate))) ||
    // A change that uses none of the allowance has removed the failure, and not only made it rarer.
    prefer(({ tightness }) => tightness === 0) ||
    prefer(({ moves }) => isDirect(moves)) ||
    prefer(({ moves }) => isOfPolicy(moves))
  );
}

const betterFirst = (a: Tested, b: Tested): number => betterKindFirst(a, b) || simplerFirst(a, b, 0);

const betterKindFirst = (a: Tested, b: Tested): number =>
  Number(a.effect.breaks !== undefined) - Number(b.effect.breaks !== undefined) ||
  confirmedTierOf(a) - confirmedTierOf(b) ||
  costDifference(a.effect.cost?.after, b.effect.cost?.after) ||
  changesIn(a.moves) - changesIn(b.moves);

const provesCause = (tested: Confirmation): boolean =>
  [undefined, 'hunt', 'rare', 'harms'].includes(tested.shortfall) && !preventsWork(tested);

/** Faster work, less load or a faster network only moves the work away from the fault, if a hunt finds the violation again. */
const dodges = (tested: Tested): boolean =>
  failsOnlyHunt(tested) &&
  tested.moves.every(
    ({ candidate: { factor } }) =>
      factor.role === 'work' || (factor.role === 'environment' && factor.group === undefined),
  );

/** The most direct cause. A setting is wrong only for some work or `fact`, which is named too if it was confirmed. */
function causesIn(
  proofs: readonly (readonly Move[])[],
  fact: readonly Move[] | undefined,
): Diagnosis['causes'] {
  const first = mostDirect(proofs);
  const isCapacity = first?.every(({ candidate }) => addsCapacity(candidate));
  const given = fact ?? (isCapacity ? undefined : proofs.find(isOfWork));
  // A setting whose change gives something up is less plainly wrong.
  const both =
    (fact && !isCapacity) || (first && rankOf(first) === RANK.givesUp) ? [given, first] : [first, given];
  return [...new Set(both)]
    .filter((moves) => moves !== undefined)
    .map((moves) => moves.map(({ candidate }) => candidate.factor));
}

/** Tests the few most likely facts about the environment. They can be a cause, but are never advice. */
async function outsideCauses(
  candidates: readonly Candidate[],
  clues: Clues,
  trials: Trials,
): Promise<(readonly Move[])[]> {
  const strongest = candidates.map((each) => ({ ...each, steps: each.steps.slice(-1) }));
  const found = await createSearch(strongest, clues, trials).advance({
    priorityMin: LIKELY,
  });
  const passed = found?.find(isClear);
  const confirmation = passed && (await trials.confirm(settingsOf(passed.moves)));
  return confirmation && provesCause(confirmation) && !dodges({ ...confirmation, moves: passed.moves })
    ? [passed.moves]
    : [];
}

/** A smaller size of a change that is not enough may lose this share of its gain. */
const GAIN_LOSS_MAX = 0.05;

async function closestOf(
  tested: readonly Tested[],
  search: Search,
  trials: Trials,
  clues: Clues,
): Promise<Tested | undefined> {
  const isUseless = (each: Tested) =>
    preventsWork(each) || (clues.isOfSafety && each.shortfall === 'postpones');
  if (tested.length > 0) return tested.find(provesCause) ?? tested.find((each) => !isUseless(each));
  const helpOf = helpIn(clues, trials);
  const helpful = search.attempts.filter(
    (each) => each.isMet || (!each.isHarmful && helpOf(each) >= GAIN_MIN),
  );
  const best = greatest(helpful, (each) => helpOf(each) - GAIN_MIN * each.moves.length);
  if (best === undefined || trials.isStopped()) return undefined;
  const keepsGain = (each: Attempt) => !each.isHarmful && helpOf(each) >= (1 - GAIN_LOSS_MAX) * helpOf(best);
  const closest = best.isMet ? best : await smallest(best, search, keepsGain);
  const { moves } = closest;
  const effect = await trials.effectOf(closest);
  if (effect === undefined) return undefined;
  if (best.isMet) return { moves, effect, shortfall: best.isHarmful ? 'harms' : 'unconfirmed' };
  const [whole = closest] = await trials.score([settingsOf(moves)], 'whole');
  return { moves, effect, shortfall: 'misses', remaining: remainingIn(whole.observation) };
}

/** Returns a function that tells how much of the failure a variant removes, from 0 to 1. */
function helpIn({ scenario, failed }: Clues, { base }: Trials): (attempt: Attempt) => number {
  const excessOf = ({ expectations }: Observation) =>
    sumOf(failed, (i) => Math.max(0, usedBy(expectations[i]!) - 1));
  const before = excessOf(base.observation);
  const isOfClients = failed.some((i) =>
    scenario.clients.some(({ name }) => name === groupOf(scenario.expect[i]!)),
  );
  return (attempt) => {
    const { observation, isMet } = attempt;
    if (isMet || before === 0) return gainOf(attempt, base);
    const drop = 1 - excessOf(observation) / before;
    // Fewer failed operations are no help to a bound on a store or a queue.
    if (!isOfClients) return drop;
    const missesLess = observation.missed < (1 - GAIN_MIN) * base.observation.missed;
    return drop >= GAIN_MIN || missesLess ? gainOf(attempt, base) : 0;
  };
}

const UNDECIDED_MAX = 6;

/** Tests the simplest variants in which nothing fails, but whose runs are too short for a pass. A verdict can lengthen them. */
async function testUndecided({ attempts }: Search, trials: Trials): Promise<Tested[]> {
  const open = attempts.filter(
    ({ isMet, isHarmful, observation: { verdict, expectations } }) =>
      !isMet &&
      !isHarmful &&
      verdict === 'inconclusive' &&
      expectations.every((each) => each.metric?.value == null || usedBy(each) <= 1),
  );
  open.sort((a, b) => a.moves.length - b.moves.length);
  const tested: Tested[] = [];
  for (const { moves } of open.slice(0, UNDECIDED_MAX)) {
    if (tested.some(isRemedy) || trials.spent() >= OVERDRAFT) break;
    const confirmation = await trials.confirm(settingsOf(moves));
    if (confirmation) tested.push({ ...confirmation, moves });
  }
  return tested;
}

function remainingIn({ expectations, reasons }: Observation): Remaining {
  const growing = reasons.find((each) => each.kind === 'growing backlog')?.backlog;
  return {
    unmet: expectations.filter(({ verdict }) => verdict === 'fail').map(({ text }) => text),
    ...(growing && { backlog: { group: growing.group, resource: growing.resource } }),
  };
}

const namesOf = (moves: readonly Move[]): Pick<Remedy, 'set' | 'label'> => ({
  set: Object.fromEntries(settingsOf(moves).map(({ path, value }) => [path, value])),
  label: moves.map(({ candidate, step }) => candidate.steps[step]!.label).join(', and '),
});

export const remedyOf = ({ moves, effect }: Pick<Tested, 'moves' | 'effect'>): Remedy => ({
  ...namesOf(moves),
  ...effect,
  givesUp: [...new Set(moves.flatMap(({ candidate }) => candidate.givesUp ?? []))],
});
