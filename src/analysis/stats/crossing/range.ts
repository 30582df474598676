/** The values among which a search chooses, and the scale on which it measures distances between them. */
import { exp, log } from '../../../kernel/math.js';

/** Which passing value to find. A value that lies further in the direction of the goal is called cheaper. */
export type Goal = 'smallest' | 'largest';

export interface Range {
  readonly from: number;
  readonly to: number;
  /** Whether only whole numbers are allowed. */
  readonly whole: boolean;
  /** The relative precision of the answer. With 0, a whole number is exact. */
  readonly precision: number;
  /** Whether the range is open-ended, so that `to` is only a safety limit and may be far above the answer. */
  readonly open: boolean;
  /** Set if the numbers only count the entries of a list, so that their ratios mean nothing. */
  readonly isOrdinal?: true;
  /** An estimate of the answer, and the factor of the first step from there. Steps grow up to a factor of two. */
  readonly near?: { readonly value: number; readonly stride: number };
}

/** Positions are logarithms, so that a distance is a relative difference. They grow towards the cheap end. */
export interface Scale {
  positionOf(value: number): number;
  /** The exact value, which may lie outside the range. */
  valueAt(position: number): number;
  /** The allowed value with the fewest digits within `slack` of a position, or else the nearest one. */
  roundAt(position: number, slack: number): number;
}

/** A logarithm has no place for 0, so a range that includes it is shifted by this share of its width. */
const SHIFT = 1 / 4096;

export function scaleOf({ from, to, whole, isOrdinal }: Range, goal: Goal): Scale {
  const sign = goal === 'largest' ? 1 : -1;
  const shift = from > 0 ? 0 : (whole ? 1 : SHIFT * (to - from)) - from;
  const valueAt = (position: number) => (isOrdinal ? sign * position : exp(sign * position) - shift);
  return {
    positionOf: (value) => sign * (isOrdinal ? value : log(value + shift)),
    valueAt,
    roundAt(position, slack) {
      const exact = valueAt(position);
      const round =
        isOrdinal || exact <= from || exact >= to ? exact : roundest(exact, slack * (exact + shift));
      return Math.min(to, Math.max(from, whole ? Math.round(round) : round));
    },
  };
}

/** If two values differ by more than this factor, their middle is the geometric mean. */
export const WIDE = 4;

/** A round value near the middle of two others, or `undefined` if they are neighbours. */
export function valueBetween(
  { whole, precision }: Pick<Range, 'whole' | 'precision'>,
  low: number,
  high: number,
): number | undefined {
  if (high - low <= precision * Math.abs(high)) return undefined;
  const middle = low > 0 && high / low > WIDE ? Math.sqrt(low * high) : (low + high) / 2;
  const round = roundest(middle, Math.min(middle - low, high - middle) / 8);
  if (!whole) return round;
  return high - low <= 1 ? undefined : Math.min(high - 1, Math.max(low + 1, Math.round(round)));
}

/** The number with the fewest digits within `slack` of a value. */
function roundest(value: number, slack: number): number {
  for (let digits = 1; digits <= 15; digits++) {
    const rounded = Number(value.toPrecision(digits));
    if (Math.abs(rounded - value) <= slack) return rounded;
  }
  return value;
}
