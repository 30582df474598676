/**
 * A best-first search for changes that remove a failure.
 *
 * Each candidate is first tried at a generous size. A variant that helps, or that relieves a saturated resource, becomes
 * a starting point for further changes. The order of trials depends only on their results, and not on the number of
 * threads.
 */

import { greatest, numbersFrom, put } from '../../../kernel/collect.js';
import type { Override } from '../../../scenario/settings.js';
import { usedBy } from '../../verdict/bounds/strain.js';
import { addsCapacity, type Candidate, isFree } from './candidate.js';
import { pressureOn } from './observation.js';
import { type Clues, priorityIn } from './priority.js';
import type { Score } from './score.js';

/** A candidate at one of its sizes. */
export interface Move {
  readonly candidate: Candidate;
  readonly step: number;
}

/** Changes that were simulated together. */
export interface Attempt extends Score {
  readonly moves: readonly Move[];
}

/** The experiment by which a search compares variants. */
export interface Screen {
  /** The score of the unchanged scenario. */
  readonly base: Score;
  accepts(changes: readonly Override[]): boolean;
  /** A variant has no score if its runs were lost or interrupted. */
  score(variants: readonly (readonly Override[])[], extent?: Extent): Promise<readonly (Score | undefined)[]>;
}

/** In a `race`, runs may stop as soon as they have lost. With `whole`, no variant is judged by the opening of its run. */
type Extent = 'race' | 'whole' | undefined;

interface Batch {
  readonly priorityMin: number;
  readonly isRace?: boolean;
  /** The number of variants that run side by side. */
  readonly size?: number;
  /** Restricts the variants to those that consist of such candidates. */
  readonly isWanted?: (candidate: Candidate) => boolean;
}

export interface Search {
  readonly candidates: readonly Candidate[];
  readonly screen: Screen;
  /** All variants so far, in order. */
  readonly attempts: readonly Attempt[];
  /** Tries the next few variants. Returns `undefined` if there are none. */
  advance(batch: Batch): Promise<readonly Attempt[] | undefined>;
  /** Returns `undefined` if the moves are invalid, or their runs do not finish. */
  attempt(moves: readonly Move[], extent?: Extent): Promise<Attempt | undefined>;
  /** Does work that tries different variants for each item. The order of `attempts` does not depend on which runs end first. */
  sideBySide<T, R>(items: readonly T[], work: (item: T) => Promise<R>): Promise<readonly R[]>;
}

const MOVES_MAX = 3;
export const BATCH_SIZE = 4;
/** The factor by which a number is first changed, and then changed further. */
export const GENEROUS = 4;
/** The further factor for a setting that acts on the run, but has not helped yet. */
const BEYOND_THRESHOLD = 25;
/** A variant helps if it covers this share of the distance to a pass. */
export const GAIN_MIN = 0.1;
/** Relieving a resource with this priority is progress even if the queue only moves to the next tier. */
const PRESSED = 0.4;
/** Each trial lowers the priority of further trials from the same variant, at the same place, and of the same candidate. */
const DECAY = { variant: 0.96, place: 0.88, candidate: 0.65, useless: 0.4 };
/** A change with a smaller gain has no effect. */
const GAIN_NOTICEABLE = 0.005;

/** What the trials of a candidate in any variant have shown: a factor on its priority, and the least priority. */
interface Credit {
  readonly factor: number;
  readonly floor: number;
}

const UNTRIED: Credit = { factor: 1, floor: 0 };

/** A variant from which the search may go on. */
interface Start extends Pick<Score, 'distance' | 'isHarmful' | 'observation'> {
  readonly moves: readonly Move[];
  weight: number;
  /** The factor by which the next change enlarges a number. */
  readonly by: number;
  readonly open: { readonly candidate: Candidate; priority: number }[];
}

interface Next {
  readonly start: Start;
  readonly candidate: Candidate;
}

export const settingsOf = (moves: readonly Move[]): readonly Override[] =>
  moves.flatMap(({ candidate, step }) => candidate.steps[step]!.settings);

export const gainOf = ({ distance }: Pick<Score, 'distance'>, base: Score): number =>
  1 - distance / base.distance || 0;

/** Whether a variant passes with a clear margin. */
export const isClear = ({ isMet, isHarmful, tightness }: Score): boolean =>
  isMet && !isHarmful && tightness <= 1;

export const isOfWork = (moves: readonly Move[]): boolean =>
  moves.every(({ candidate }) => candidate.factor.role === 'work');

const keyOf = (moves: readonly Move[]): string =>
  settingsOf(moves)
    .map(({ path, value }) => `${path}=${value}`)
    .sort()
    .join('\n');

export function createSearch(candidates: readonly Candidate[], clues: Clues, screen: Screen): Search {
  const known = new Map<string, Attempt | undefined>();
  const attempts: Attempt[] = [];
  const credits = new Map<Candidate, Credit>();
  /** The variant in which more of each candidate has changed nothing at all. */
  const unreached = new Map<Candidate, Attempt>();
  const root = { ...screen.base, moves: [] };
  const starts = [startAt(root, 1, candidates, clues)];
  const run = async (variants: readonly (readonly Move[])[], extent: Extent) => {
    const scores = await screen.score(variants.map(settingsOf), extent);
    const found = variants.map((moves, i) => put(known, keyOf(moves), scores[i] && { ...scores[i], moves }));
    attempts.push(...found.filter((each) => each !== undefined));
    return found;
  };
  const attempt: Search['attempt'] = async (moves, extent) => {
    if (known.has(keyOf(moves)) || !screen.accepts(settingsOf(moves))) return known.get(keyOf(moves));
    return (await run([moves], extent))[0];
  };
  /** A variant that contains a smaller passing one has nothing to add. */
  const containsPass = (moves: readonly Move[]) =>
    attempts.some((each) => isClear(each) && isWithin(each.moves, moves));
  return {
    candidates,
    screen,
    attempts,
    attempt,
    sideBySide: (items, work) => sortingAdded(attempts, () => Promise.all(items.map(work))),
    async advance({ priorityMin, isRace, size = BATCH_SIZE, isWanted = () => true }) {
      const limits = known.size === 0 ? pressedLimits(starts[0]!, screen) : [];
      const batch =
        limits.length > 1 ? [{ start: starts[0]!, candidate: limits[0]!.candidate, moves: limits }] : [];
      while (batch.length < size) {
        const next = takeNext(starts, credits, priorityMin, isWanted);
        if (next === undefined) break;
        if (containsPass(next.start.moves) || staysUnreached(next, unreached.get(next.candidate))) continue;
        const moves = extended(next.start.moves, next.candidate, screen, next.start.by);
        if (moves === undefined || known.has(keyOf(moves)) || containsPass(moves)) continue;
        known.set(keyOf(moves), undefined);
        decay(next.start, next.candidate);
        discredit(credits, next.candidate, DECAY.candidate);
        batch.push({ ...next, moves });
      }
      if (batch.length === 0) return undefined;
      const found = await run(
        batch.map(({ moves }) => moves),
        isRace ? 'race' : undefined,
      );
      for (const [i, { start, candidate }] of batch.entries()) {
        const parent = known.get(keyOf(start.moves)) ?? root;
        if (found[i] === undefined) continue;
        const gain = gainOf(found[i], parent);
        if (gain >= GAIN_MIN)
          credits.set(candidate, { factor: 1 + gain, floor: Math.min(PRESSED, 2 * gain) });
        else if (gain < GAIN_NOTICEABLE && !clues.isOfSafety && !relieves(candidate, parent))
          discredit(credits, candidate, DECAY.useless);
        if (!clues.isOfSafety && addsCapacity(candidate) && isInert(found[i], parent))
          unreached.set(candidate, parent);
        if (isClear(found[i])) continue;
        starts.push(
          ...(found[i].isDropped ? [] : startsAfter(found[i], parent, candidate, candidates, clues)),
          ...otherSizes(found[i], parent, candidate, attempts, clues),
        );
      }
      return found.filter((each) => each !== undefined);
    },
  };
}

function discredit(credits: Map<Candidate, Credit>, candidate: Candidate, by: number): void {
  const { factor, floor } = credits.get(candidate) ?? UNTRIED;
  credits.set(candidate, { factor: by * Math.min(1, factor), floor });
}

const isInert = (found: Score, parent: Score): boolean =>
  found.observation.digest === parent.observation.digest;

/** A smaller rise of a pressure is chance. */
const PRESSURE_NOTICEABLE = 0.02;

/** More of a capacity that `earlier` never reached is of no use to a variant that does no better, and puts no more pressure on it. */
function staysUnreached({ start, candidate }: Next, earlier: Attempt | undefined): boolean {
  if (earlier === undefined || gainOf(start, earlier) >= GAIN_MIN) return false;
  const [before, now] = [earlier, start].map(({ observation }) => pressureOn(observation, candidate));
  // Two limits of the same size may both seem unreached.
  const mayBeHidden =
    start.moves.length === 1 &&
    start.moves[0]!.candidate !== candidate &&
    start.observation.digest === earlier.observation.digest;
  return !mayBeHidden && now! <= before! + PRESSURE_NOTICEABLE;
}

async function sortingAdded<T>(attempts: Attempt[], work: () => Promise<T>): Promise<T> {
  const { length } = attempts;
  const done = await work();
  attempts.push(...attempts.splice(length).sort((a, b) => (keyOf(a.moves) < keyOf(b.moves) ? -1 : 1)));
  return done;
}

const overlap = (a: string, b: string): boolean => `${a}.`.startsWith(`${b}.`) || `${b}.`.startsWith(`${a}.`);

/** Whether a variant has room for the candidate, and changes none of its values yet. */
export const canJoin = (moves: readonly Move[], candidate: Candidate): boolean =>
  moves.length < MOVES_MAX && isApart(moves, candidate);

export const isApart = (moves: readonly Move[], { steps }: Candidate): boolean =>
  !settingsOf(moves).some(({ path }) => steps[0]!.settings.some((own) => overlap(own.path, path)));

/** Whether the whole changes every value that the part changes. */
export const isWithin = (part: readonly Move[], whole: readonly Move[]): boolean =>
  part.every((move) =>
    whole.some(
      (other) =>
        other.candidate.givesUp === move.candidate.givesUp &&
        settingsOf([move]).every(({ path }) => settingsOf([other]).some((own) => own.path === path)),
    ),
  );

/** Whether the whole makes every change of the part, at the same size or a larger one. */
export const contains = (whole: readonly Move[], part: readonly Move[]): boolean =>
  part.every(({ candidate, step }) => {
    if (whole.some((move) => move.candidate === candidate && move.step >= step)) return true;
    // A proposal can change the same number as another candidate does, in other steps.
    const sign = { more: 1, less: -1, other: 0 }[candidate.direction];
    return candidate.steps[step]!.settings.every(({ path, value }) =>
      settingsOf(whole).some(
        (own) => own.path === path && (own.value === value || sign * (Number(own.value) - Number(value)) > 0),
      ),
    );
  });

function startAt(
  { moves, observation, distance, isHarmful }: Attempt,
  weight: number,
  candidates: readonly Candidate[],
  clues: Clues,
): Start {
  const priorityOf = priorityIn(clues, observation);
  const isOpen = (candidate: Candidate) =>
    moves.some((move) => move.candidate === candidate) || canJoin(moves, candidate);
  return {
    moves,
    observation,
    distance,
    isHarmful,
    weight,
    by: GENEROUS,
    open: candidates.filter(isOpen).map((candidate) => ({ candidate, priority: priorityOf(candidate) })),
  };
}

/** Decides how the search goes on from a variant in which `last` was added to `parent`. */
function startsAfter(
  found: Attempt,
  parent: Attempt,
  last: Candidate,
  candidates: readonly Candidate[],
  clues: Clues,
): Start[] {
  const gain = gainOf(found, parent);
  const isRelief = relieves(last, parent);
  // A violation is no measure of progress, so guarantees are combined blindly.
  const isGuarantee = ({ against }: Candidate) => clues.isOfSafety && against.includes('safety');
  const isNew = found.moves.length > parent.moves.length;
  const appeal = last.factor.role === 'work' || found.isHarmful ? 0.4 : 1;
  return [
    ...(gain >= GAIN_MIN || (found.isMet && !parent.isMet)
      ? [startAt(found, appeal * (0.3 * found.moves.length + Math.max(0, gain)), candidates, clues)]
      : []),
    ...(isRelief && movesPressure(parent, found)
      ? [startAt(found, (gain > 0 ? 0.9 : 0.6) / Math.sqrt(found.moves.length), candidates, clues)]
      : []),
    // Two limits of the same size hide each other.
    ...(isRelief && isNew
      ? [startAt(found, 0.6 / found.moves.length, candidates.filter(addsCapacity), clues)]
      : []),
    ...(isNew && isGuarantee(last)
      ? [startAt(found, 0.15 / found.moves.length, candidates.filter(isGuarantee), clues)]
      : []),
  ];
}

/** Decides whether to try another size of `last`. Of limits that were raised together, that is the first. */
function otherSizes(
  found: Attempt,
  parent: Attempt,
  last: Candidate,
  attempts: readonly Attempt[],
  clues: Clues,
): Start[] {
  const { factor } = last.steps[found.moves.find(({ candidate }) => candidate === last)!.step]!;
  const resized = (by: number): Start => ({ ...startAt(parent, 1 / DECAY.useless, [last], clues), by });
  const halfway = () => resized(Math.sqrt(factor));
  if (last.factor.role === 'setting' && last.direction === 'more' && outlastsRun(found, clues))
    return [resized(factor / 2)];
  // Giving up too much capacity overloads the design, so the next try gives up less.
  if (
    last.factor.role === 'hardware' &&
    last.direction === 'less' &&
    (found.isHarmful || (!found.isMet && gainOf(found, parent) < 0))
  )
    return [halfway()];
  // The runs never reached this limit, so they will not reach a higher one either.
  if (isInert(found, parent) && last.direction === 'more') return [];
  // The best size may lie on either side of this one.
  if (last.hasOptimum && !isInert(found, parent)) return [halfway(), startAt(found, 0.4, [last], clues)];
  const isPromising = found.moves.length > parent.moves.length && gainOf(found, parent) > -GAIN_NOTICEABLE;
  // A threshold, such as a timeout or a TTL, may not help at all until it is much larger or smaller.
  const isThreshold = last.factor.role === 'setting' && last.isStated;
  const hasFreeRemedy = attempts.some(
    (each) => isClear(each) && each.moves.every(({ candidate }) => isFree(candidate)),
  );
  if (isPromising && isThreshold && !hasFreeRemedy)
    return [{ ...startAt(found, 1 / DECAY.useless, [last], clues), by: BEYOND_THRESHOLD }];
  return [startAt(found, isPromising ? 0.4 : 0.1, [last], clues)];
}

/** Whether the failed bounds hold, but the runs are too short for a verdict, as they are if they end during a long drain. */
const outlastsRun = ({ isMet, observation: { verdict, expectations } }: Score, { failed }: Clues): boolean =>
  !isMet &&
  verdict === 'inconclusive' &&
  failed.length > 0 &&
  failed.every((i) => usedBy(expectations[i]!) <= 1);

/** Whether the candidate enlarges a resource that is under pressure in this variant. */
export function relieves(candidate: Candidate, { observation }: Score): boolean {
  return addsCapacity(candidate) && pressureOn(observation, candidate) >= PRESSED;
}

export const pressureIn = ({ observation }: Score, group: string, resource: string) =>
  observation.pressures.find((each) => each.group === group && each.resource === resource);

/** Limits cost nothing and hide each other, so those under pressure are also raised all at once. */
function pressedLimits({ open }: Start, screen: Screen): readonly Move[] {
  const limits = open.filter(
    ({ candidate, priority }) => candidate.factor.role === 'limit' && priority >= PRESSED,
  );
  return limits
    .sort((a, b) => b.priority - a.priority)
    .reduce<readonly Move[]>(
      (moves, { candidate }) => (canJoin(moves, candidate) && extended(moves, candidate, screen)) || moves,
      [],
    );
}

/** Whether a resource is under clearly more pressure than before, or is now loaded unevenly. */
const movesPressure = (before: Score, after: Score): boolean =>
  after.observation.pressures.some(({ group, resource, value, isUneven }) => {
    const old = pressureIn(before, group, resource);
    return value >= PRESSED && (value > (old?.value ?? 0) + GAIN_MIN || (isUneven && !old?.isUneven));
  });

function takeNext(
  starts: readonly Start[],
  credits: ReadonlyMap<Candidate, Credit>,
  priorityMin: number,
  isWanted: (candidate: Candidate) => boolean,
): Next | undefined {
  // Combinations that lag behind the best one are dropped gradually. Single changes keep their turn.
  const wanted = starts.filter(({ moves }) => moves.every(({ candidate }) => isWanted(candidate)));
  const least = Math.min(...wanted.flatMap(({ distance, isHarmful }) => (isHarmful ? [] : distance)));
  const leadOf = ({ moves, distance }: Start) =>
    moves.length === 0 ? 1 : Math.min(1, (1 + least) / (1 + distance));
  const all = wanted.flatMap((start) =>
    start.open
      .filter(({ candidate }) => isWanted(candidate))
      .map((entry) => {
        const { factor, floor } = credits.get(entry.candidate) ?? UNTRIED;
        return {
          start,
          entry,
          priority: leadOf(start) * start.weight * Math.max(floor, entry.priority) * factor,
        };
      }),
  );
  const best = greatest(all, ({ priority }) => priority);
  if (best === undefined || best.priority <= priorityMin) return undefined;
  best.start.open.splice(best.start.open.indexOf(best.entry), 1);
  return { start: best.start, candidate: best.entry.candidate };
}

function decay(start: Start, { factor: tried }: Candidate): void {
  if (start.moves.length > 0) start.weight *= DECAY.variant;
  for (const entry of start.open) {
    const { group, callee, role } = entry.candidate.factor;
    if (group === tried.group && callee === tried.callee && role === tried.role)
      entry.priority *= DECAY.place;
  }
}

/** Adds a candidate at the most generous size that is valid, or enlarges it if it is among the moves. */
export function extended(
  moves: readonly Move[],
  candidate: Candidate,
  screen: Pick<Screen, 'accepts'>,
  by = GENEROUS,
): readonly Move[] | undefined {
  const { steps } = candidate;
  const present = moves.find((move) => move.candidate === candidate)?.step ?? -1;
  const wanted = by * (steps[present]?.factor ?? 1);
  const others = moves.filter((move) => move.candidate !== candidate);
  const generous = steps.findLastIndex(({ factor }, i) => factor <= wanted || i === present + 1);
  const variants = numbersFrom(0, Math.max(0, generous - present)).map((i) => [
    ...others,
    { candidate, step: generous - i },
  ]);
  const isValid = (variant: readonly Move[]) => screen.accepts(settingsOf(variant));
  // A size can be too large, or even where it must be odd. If the two smallest are refused too, the change does not apply.
  return [...variants.slice(0, 1), ...variants.slice(-2)].some(isValid) ? variants.find(isValid) : undefined;
}
