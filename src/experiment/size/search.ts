/**
 * Searches a range for the smallest or largest value that meets the bounds.
 *
 * The search first tries both ends of the range, or doubles the value if the range is open-ended. It then bisects
 * until the answer and the next cheaper value are consecutive whole numbers, or within the precision. An inconclusive
 * value counts as not meeting the bounds. Finally, the search tries one distant value on each side of the answer, to
 * detect results that are not monotonic.
 *
 * If an estimate of the answer is given (`near`), the search starts there and tries no distant values.
 */
import { invariant } from '../../kernel/invariant.js';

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
): Generator<number, Found, SizeVerdict> {
  const known = new Map<number, SizeVerdict>();
  function* request(value: number): Generator<number, SizeVerdict, SizeVerdict> {
    invariant(known.size < MOST_TRIES, 'halving a range comes to an end');
    const verdict = known.get(value) ?? (yield value);
    known.set(value, verdict);
    return verdict;
  }
  const wanted = goal ?? (yield* goalOf(range, request, byDefault));
  if (range.near !== undefined) return yield* fromEstimate(range, range.near, request, wanted);
  const found = wanted === 'smallest' ? yield* smallest(range, request) : yield* largest(range, request);
  if (found.answer !== null) yield* probeAround(range, request, found);
  return found;
}

type Probe = (value: number) => Generator<number, SizeVerdict, SizeVerdict>;

/** The first values to try: both ends, or successive doublings in an open range. */
function* ladder({ from, to, open }: Range): Generator<number, void, void> {
  for (let value = from; value < to; value = open ? value * 2 : to) yield value;
  yield to;
}

/** Determines whether larger values are better, using the first two values that have different verdicts. */
function* goalOf(range: Range, request: Probe, byDefault: Goal): Generator<number, Goal, SizeVerdict> {
  let first: SizeVerdict = 'inconclusive';
  for (const value of ladder(range)) {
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
  for (const value of ladder(range)) {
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
  while (answer !== null && nextCheaper !== null) {
    const middle = between(range, Math.min(answer, nextCheaper), Math.max(answer, nextCheaper));
    if (middle === undefined) break;
    if ((yield* request(middle)) === 'pass') answer = middle;
    else nextCheaper = middle;
  }
  return { goal, answer, nextCheaper: answer === null ? null : nextCheaper };
}

type Near = NonNullable<Range['near']>;

function* fromEstimate(
  range: Range,
  near: Near,
  request: Probe,
  goal: Goal,
): Generator<number, Found, SizeVerdict> {
  const [cheapest, safest] = goal === 'smallest' ? [range.from, range.to] : [range.to, range.from];
  let answer: number | null = null;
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
  for (const value of ladder(range)) {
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
    const middle = between(range, low, above);
    if (middle === undefined) break;
    const verdict = yield* request(middle);
    if (verdict === 'pass') [low, answer] = [middle, middle];
    else above = middle;
  }
  return { goal: 'largest', answer, nextCheaper: answer === null ? null : above };
}

/** Tries one value on each side, well away from the answer. */
function* probeAround(
  range: Range,
  request: Probe,
  { goal, answer, nextCheaper }: Found,
): Generator<number, void, SizeVerdict> {
  const { from, to, open } = range;
  const [low, high] = goal === 'smallest' ? [nextCheaper, answer] : [answer, nextCheaper];
  const far = (value: number) => (open ? Math.min(to, value * WIDE) : to);
  const probes = [
    low === null ? undefined : between(range, from, low),
    high === null ? undefined : between(range, high, far(high)),
  ];
  for (const probe of probes) if (probe !== undefined) yield* request(probe);
}

/** If the ends differ by at least this factor, bisection uses their geometric mean instead of their arithmetic mean. */
const WIDE = 4;

/** A value strictly between two others, or `undefined` if they are neighbours. */
function between({ whole, precision }: Range, low: number, high: number): number | undefined {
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

/**
 * Finds the closest pair of values in which the cheaper one passes and the more expensive one fails.
 */
export function contradiction(
  goal: Goal,
  tried: readonly { readonly number: number; readonly verdict: SizeVerdict }[],
): { readonly meets: number; readonly fails: number } | undefined {
  const cheapestFirst = tried.toSorted((a, b) =>
    goal === 'smallest' ? a.number - b.number : b.number - a.number,
  );
  for (const [i, { number: fails, verdict }] of cheapestFirst.entries()) {
    if (verdict !== 'fail') continue;
    const meeting = cheapestFirst.slice(0, i).findLast((each) => each.verdict === 'pass');
    if (meeting !== undefined) return { meets: meeting.number, fails };
  }
  return undefined;
}
