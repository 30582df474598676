/**
 * Searches a range for the smallest or largest value that meets the bounds.
 *
 * The search goes up through the range until the verdict changes, doubling the value if the range is open-ended. It then
 * bisects until the answer and the next cheaper value are consecutive whole numbers, or within the precision. An
 * inconclusive value counts as not meeting the bounds. Finally, a distant cheaper value is tried, and a distant safer
 * one if runs are small, to detect results that are not monotonic. If a cheaper value passes, the search continues there.
 *
 * If both ends fail and a value between them does clearly better, as with the size of a pool, the search climbs to the
 * best value. If no value passes and two neighbours fail for different reasons, the search bisects between them.
 *
 * If an estimate of the answer is given (`near`), the search starts there and tries no distant values.
 *
 * If the runs of a value predict where a resource saturates, the search continues just short of that point.
 */

import { greatest, put } from '../../../kernel/collect.js';
import { invariant } from '../../../kernel/invariant.js';

export type SizeVerdict = 'pass' | 'fail' | 'inconclusive';

/** Which passing value to find. A value that lies further in the direction of the goal is called "cheaper". */
export type Goal = 'smallest' | 'largest';

export interface Range {
  readonly from: number;
  readonly to: number;
  /** Whether only whole numbers are allowed. */
  readonly whole: boolean;
  /** Values with a smaller relative difference count as neighbours. */
  readonly precision: number;
  /** Whether the range is open-ended, so that `to` is only a safety limit and may be far above the answer. */
  readonly open: boolean;
  /** An estimate of the answer, and the factor of the first step from there. Steps grow up to a factor of two. */
  readonly near?: { readonly value: number; readonly stride: number };
}

export interface Found {
  readonly goal: Goal;
  /** `null` if no value meets the bounds. */
  readonly answer: number | null;
  /** The next cheaper value that fails, or `null` if there is none in the range. */
  readonly nextCheaper: number | null;
  /** A distant value on the safe side that the search has not tried. If it fails, the results are not monotonic. */
  readonly distant?: number | undefined;
}

/** What the runs of the values so far suggest. It only chooses the next value, and never decides one. */
export interface Guide {
  /** The value at which a resource saturates. */
  saturation?(tried: number): number | undefined;
  /** The value between these two at which the first metric reaches its bound. */
  crossing?(passed: number, failed: number): number | undefined;
  /** The share of its bound that the tightest metric uses. Lower is better. */
  used?(tried: number): number;
  /** Whether two values miss the bounds for different reasons, so that a value between them may meet all bounds. */
  areOpposed?(low: number, high: number): boolean;
  /** Whether runs are too large to be spent on values that the answer does not need. */
  isCostly?(): boolean;
}

/** Maximum number of values to try. This is a safeguard: bisection always needs fewer. */
const MOST_TRIES = 200;

/**
 * Yields the next value to evaluate, and receives the verdict. Never yields a value twice.
 *
 * @param goal determined from the results at both ends if omitted
 * @param byDefault goal if every value meets the bounds
 */
export function* searchSize(
  range: Range,
  goal: Goal | undefined,
  byDefault: Goal,
  guide: Guide = {},
): Generator<number, Found, SizeVerdict> {
  const known = new Map<number, SizeVerdict>();
  const request = probeOf(known, guide);
  const found = yield* firstAnswer(range, goal, byDefault, request, known);
  if (found.answer !== null) return found;
  yield* betweenOpposites(range, request, known);
  return yield* bisect(range, request, bestSoFar(verdictsIn(known), found.goal, byDefault));
}

const verdictsIn = (known: ReadonlyMap<number, SizeVerdict>): Verdicts =>
  Array.from(known, ([number, verdict]) => ({ number, verdict }));

function* firstAnswer(
  range: Range,
  goal: Goal | undefined,
  byDefault: Goal,
  request: Probe,
  known: ReadonlyMap<number, SizeVerdict>,
): Generator<number, Found, SizeVerdict> {
  if (range.near === undefined && range.open && goal !== 'largest') {
    const predicted = yield* fromOverload(range, request);
    if (predicted !== undefined) return predicted;
  }
  const wanted = goal ?? (yield* goalOf(range, request, byDefault));
  if (range.near !== undefined) {
    if (wanted === 'smallest' || range.whole) return yield* fromEstimate(range, range.near, request, wanted);
    return yield* towardsSaturation(range, range.near, request);
  }
  const found = wanted === 'smallest' ? yield* smallest(range, request) : yield* largest(range, request);
  yield* probeAround(range, request, found);
  yield* climb(range, request, known);
  const best = bestSoFar(verdictsIn(known), wanted, byDefault);
  return best.answer === found.answer ? found : yield* bisect(range, request, best);
}

/** Continues a search after the verdict of the value `changed` has been corrected. */
export function* resumeSearch(
  range: Range,
  goal: Goal,
  tried: Verdicts,
  changed: number,
  guide: Guide,
): Generator<number, Found, SizeVerdict> {
  const known = new Map(tried.map(({ number, verdict }) => [number, verdict]));
  const request = probeOf(known, guide);
  const best = () => bestSoFar(verdictsIn(known), goal, goal);
  const near = { value: changed, stride: ACROSS };
  if (best().answer === null) return yield* fromEstimate(range, near, request, goal);
  if (tried.every(({ verdict }) => verdict !== 'fail'))
    for (const value of strides(range, near, goal === 'smallest' ? range.from : range.to))
      if ((yield* request(value)) === 'fail') break;
  return yield* bisect(range, request, best());
}

function probeOf(known: Map<number, SizeVerdict>, guide: Guide): Probe {
  function* verdictOf(value: number): Generator<number, SizeVerdict, SizeVerdict> {
    invariant(known.size < MOST_TRIES, 'halving a range comes to an end');
    return known.get(value) ?? put(known, value, yield value);
  }
  return Object.assign(verdictOf, guide);
}

/** The values tried, in the order of the search. */
export type Verdicts = readonly { readonly number: number; readonly verdict: SizeVerdict }[];

/** The cheapest value that has passed, and the nearest cheaper value that has not. */
export function bestSoFar(tried: Verdicts, wanted: Goal | undefined, byDefault: Goal): Found {
  const passed = tried.find(({ verdict }) => verdict === 'pass');
  const failed = tried.find(({ verdict }) => verdict === 'fail');
  const goal =
    wanted ?? (passed && failed ? (failed.number < passed.number ? 'smallest' : 'largest') : byDefault);
  const sorted = cheapestFirst(goal, tried);
  const at = sorted.findIndex(({ verdict }) => verdict === 'pass');
  return { goal, answer: sorted[at]?.number ?? null, nextCheaper: sorted[at - 1]?.number ?? null };
}

export const cheapestFirst = (goal: Goal, tried: Verdicts): Verdicts =>
  tried.toSorted((a, b) => (goal === 'smallest' ? a.number - b.number : b.number - a.number));

type Probe = ((value: number) => Generator<number, SizeVerdict, SizeVerdict>) & Guide;

/** The first values to try: successive doublings in an open range, and otherwise its ends. */
function* ladder(range: Range, { isCostly }: Guide): Generator<number, void, void> {
  const { from, to, open } = range;
  for (let value = from; value < to; value = open ? value * 2 : to) yield value;
  // Bisection needs the middle in any case, and its verdict may make the far end unnecessary.
  const middle = !open && isCostly?.() ? valueBetween(range, from, to) : undefined;
  if (middle !== undefined) yield middle;
  yield to;
}

/** Determines whether larger values are better, using the first two values that have different verdicts. */
function* goalOf(range: Range, request: Probe, byDefault: Goal): Generator<number, Goal, SizeVerdict> {
  let first: SizeVerdict = 'inconclusive';
  for (const value of ladder(range, request)) {
    const verdict = yield* request(value);
    if (first === 'pass' && verdict !== 'pass') return 'largest';
    if (first === 'fail' && verdict === 'pass') return 'smallest';
    if (first === 'inconclusive') first = verdict;
  }
  return first === 'fail' ? 'smallest' : byDefault;
}

function* smallest(range: Range, request: Probe): Generator<number, Found, SizeVerdict> {
  let below: number | null = null;
  let answer: number | null = null;
  for (const value of ladder(range, request)) {
    if ((yield* request(value)) === 'pass') {
      answer = value;
      break;
    }
    below = value;
  }
  return yield* bisect(range, request, { goal: 'smallest', answer, nextCheaper: below });
}

/** Narrows the gap between a value that meets the bounds and a cheaper one that does not. */
function* bisect(
  range: Range,
  request: Probe,
  { goal, answer, nextCheaper }: Found,
): Generator<number, Found, SizeVerdict> {
  for (let steps = 1; answer !== null && nextCheaper !== null; steps++) {
    const low = Math.min(answer, nextCheaper);
    const high = Math.max(answer, nextCheaper);
    const middle = valueBetween(range, low, high);
    if (middle === undefined) break;
    const crossing = steps % GUESSES_PER_HALVING === 0 ? undefined : request.crossing?.(answer, nextCheaper);
    const value: number = (crossing !== undefined && beside(range, crossing, low, high)) || middle;
    if ((yield* request(value)) === 'pass') answer = value;
    else nextCheaper = value;
  }
  return { goal, answer, nextCheaper: answer === null ? null : nextCheaper };
}

/** Interpolation can creep, so this many steps include a bisection. */
const GUESSES_PER_HALVING = 3;

/**
 * A value next to the crossing, on the side of the farther end. A value right at the crossing would need the most runs,
 * whereas two values on either side of it are decided quickly and end the search.
 */
function beside(
  { whole, precision }: Range,
  crossing: number,
  low: number,
  high: number,
): number | undefined {
  if (whole || precision === 0) return undefined;
  const width = 0.85 * precision * crossing;
  const aim =
    crossing - low < high - crossing
      ? Math.max(crossing + width / 2, low + width)
      : Math.min(crossing - width / 2, high - width);
  const value = roundest(aim, width / 12);
  return value > low && value < high ? value : undefined;
}

type Near = NonNullable<Range['near']>;

/** The search first tries the value with this predicted utilisation. A higher one would need much longer runs. */
const BUSY = 0.97;
/** The factor for the next step. It lands equally far above saturation, where a growing backlog is obvious. */
const ACROSS = 1.06;
/** A prediction is trusted only up to this factor, because another bottleneck may be reached first. */
const TRUSTED = 4;

/**
 * If the smallest value is overloaded, searches around the capacity that its load needs. Returns `undefined` if there
 * is no prediction or no value near it passes.
 */
function* fromOverload(range: Range, request: Probe): Generator<number, Found | undefined, SizeVerdict> {
  const { from, to, whole } = range;
  if ((yield* request(from)) !== 'fail') return undefined;
  const needed = request.saturation?.(from) ?? from;
  const value = whole ? Math.ceil(needed / BUSY) : roundest(needed / BUSY, needed / 200);
  if (needed <= from || value >= to) return undefined;
  const around = { ...range, to: Math.min(to, 2 * value) };
  const found = yield* fromEstimate(around, { value, stride: ACROSS }, request, 'smallest');
  if (found.answer === null) return undefined;
  return { ...found, distant: valueBetween(range, found.answer, Math.min(to, found.answer * WIDE)) };
}

/** Finds the largest load. It raises the load until the predicted saturation is within reach, and continues there. */
function* towardsSaturation(range: Range, near: Near, request: Probe): Generator<number, Found, SizeVerdict> {
  let passed: number | null = null;
  for (const value of strides(range, near, range.to)) {
    const verdict = yield* request(value);
    const saturation = request.saturation?.(value);
    if (saturation === undefined || verdict === 'inconclusive') break;
    const busy = roundest(BUSY * saturation, saturation / 200);
    const start = { value: busy, stride: ACROSS };
    if (verdict === 'fail') {
      if (saturation >= value || busy <= (passed ?? range.from)) break;
      return yield* fromEstimate({ ...range, to: value }, start, request, 'largest', passed);
    }
    passed = value;
    if (busy > TRUSTED * value || busy >= range.to) continue;
    const isThere = busy <= value * (1 + range.precision);
    return yield* fromEstimate(range, isThere ? { ...start, value } : start, request, 'largest', passed);
  }
  return yield* fromEstimate(range, near, request, 'largest');
}

/** @param answer a value on the safe side of the estimate that is known to pass */
function* fromEstimate(
  range: Range,
  near: Near,
  request: Probe,
  goal: Goal,
  answer: number | null = null,
): Generator<number, Found, SizeVerdict> {
  const [cheapest, safest] = goal === 'smallest' ? [range.from, range.to] : [range.to, range.from];
  let nextCheaper: number | null = null;
  // Continue past inconclusive values, because a light load may simply have too few operations for a verdict.
  for (const value of strides(range, near, cheapest)) {
    const verdict = yield* request(value);
    if (verdict === 'pass') [answer, nextCheaper] = [value, null];
    else nextCheaper ??= value;
    if (verdict === 'fail') break;
  }
  for (const value of strides(range, near, safest)) {
    if (answer !== null) break;
    if ((yield* request(value)) === 'pass') answer = value;
    else nextCheaper = value;
  }
  return yield* bisect(range, request, { goal, answer, nextCheaper });
}

/** Yields the estimate, and then values at increasing distances from it until one end of the range is reached. */
function* strides(
  { whole, precision }: Range,
  { value, stride }: Near,
  end: number,
): Generator<number, void, void> {
  const up = end > value;
  // Multiplying can neither leave zero nor reach it, so steps towards zero stop at this value.
  const least = end > 0 ? 0 : precision * value;
  for (; up ? value < end : value > end; stride = Math.min(2, stride * stride)) {
    yield value;
    if (value <= least) break;
    const step = up ? value * (stride - 1) : value - value / stride;
    if (whole) value += (up ? 1 : -1) * Math.max(1, Math.round(step));
    else value = roundest(up ? value + step : value - step, step / 10);
  }
  yield end;
}

function* largest(range: Range, request: Probe): Generator<number, Found, SizeVerdict> {
  let answer: number | null = null;
  let above: number | null = null;
  for (const value of ladder(range, request)) {
    const verdict = yield* request(value);
    if (verdict === 'pass') [answer, above] = [value, null];
    else if (answer !== null || (verdict === 'fail' && range.open)) {
      above = value;
      break;
    } else above = value;
  }
  // Even if no value has passed so far, a value between the lower end and the first failure may pass.
  let low = answer ?? ((yield* request(range.from)) === 'fail' ? null : range.from);
  while (low !== null && above !== null) {
    const middle = valueBetween(range, low, above);
    if (middle === undefined) break;
    const verdict = yield* request(middle);
    if (verdict === 'pass') [low, answer] = [middle, middle];
    else above = middle;
  }
  return { goal: 'largest', answer, nextCheaper: answer === null ? null : above };
}

/** Tries one value on each side, well away from the answer. Without an answer, tries the middle of a stated range. */
function* probeAround(
  range: Range,
  request: Probe,
  { goal, answer, nextCheaper }: Found,
): Generator<number, void, SizeVerdict> {
  const { from, to, open } = range;
  // A value on the safe side cannot change the answer.
  const safe = request.isCostly?.() ? null : answer;
  const [low, high] = goal === 'smallest' ? [nextCheaper, safe] : [safe, nextCheaper];
  const far = (value: number) => (open ? Math.min(to, value * WIDE) : to);
  const probes = [
    low === null ? undefined : valueBetween(range, from, low),
    high === null ? undefined : valueBetween(range, high, far(high)),
    answer === null && !open ? valueBetween(range, from, to) : undefined,
  ];
  for (const probe of probes) if (probe !== undefined) yield* request(probe);
}

/** An optimum must beat both ends by this factor, so that noise on a plateau does not count as one. */
const CLEARLY_BETTER = 1.1;
const OPTIMUM = { precision: 0.15, triesMax: 8 };

/** Bisects the wider gap beside the best value, as long as that value lies between two ends that do not pass. */
function* climb(
  { whole }: Range,
  request: Probe,
  known: ReadonlyMap<number, SizeVerdict>,
): Generator<number, void, SizeVerdict> {
  const { used } = request;
  for (let tries = 0; used !== undefined && tries < OPTIMUM.triesMax; tries++) {
    const values = [...known.keys()].sort((a, b) => a - b);
    const best = greatest(values, (value) => -used(value))!;
    const isWorse = (end: number) => known.get(end) !== 'pass' && used(end) > CLEARLY_BETTER * used(best);
    if (!isWorse(values[0]!) || !isWorse(values.at(-1)!)) return;
    const below = values[values.indexOf(best) - 1]!;
    const above = values[values.indexOf(best) + 1]!;
    const between = valueBetween.bind(null, { whole, precision: OPTIMUM.precision });
    const lower = between(below, best);
    const upper = between(best, above);
    const next = best * best > below * above ? (lower ?? upper) : (upper ?? lower);
    if (next === undefined) return;
    yield* request(next);
  }
}

/** Bisection never reaches a relative precision next to 0. */
const OPPOSITES_TRIES_MAX = 20;

/** Bisects between failures that have different reasons, until a value passes or the failing ranges meet. */
function* betweenOpposites(
  range: Range,
  request: Probe,
  known: ReadonlyMap<number, SizeVerdict>,
): Generator<number, void, SizeVerdict> {
  for (let tries = 0; tries < OPPOSITES_TRIES_MAX; tries++) {
    const all = cheapestFirst('smallest', verdictsIn(known));
    const fails = all.map(({ verdict }) => verdict === 'fail');
    const values = all.slice(fails.indexOf(true), fails.lastIndexOf(true) + 1).map(({ number }) => number);
    const [next] = values
      .slice(1)
      .flatMap((high, i) =>
        request.areOpposed?.(values[i]!, high) ? (valueBetween(range, values[i]!, high) ?? []) : [],
      );
    if (next === undefined || (yield* request(next)) === 'pass') return;
  }
}

/** If the ends differ by at least this factor, bisection uses their geometric mean instead of their arithmetic mean. */
const WIDE = 4;

/** A value strictly between two others, or `undefined` if they are neighbours. */
export function valueBetween(
  { whole, precision }: Pick<Range, 'whole' | 'precision'>,
  low: number,
  high: number,
): number | undefined {
  if (high - low <= precision * Math.abs(high)) return undefined;
  const middle = low > 0 && high / low > WIDE ? Math.sqrt(low * high) : (low + high) / 2;
  if (whole) return high - low <= 1 ? undefined : Math.min(high - 1, Math.max(low + 1, Math.round(middle)));
  return roundest(middle, (Math.min(middle - low, high - middle) * 2) / 3);
}

/** The number with the fewest digits within `slack` of a value. */
function roundest(value: number, slack: number): number {
  for (let digits = 1; digits <= 15; digits++) {
    const rounded = Number(value.toPrecision(digits));
    if (Math.abs(rounded - value) <= slack) return rounded;
  }
  return value;
}
