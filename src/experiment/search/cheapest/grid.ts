/** The designs of a search with several `--vary`: every combination of their values for which the scenario is valid. */
import { type CostRecord, costOf, WHOLE_SYSTEM } from '../../../analysis/cost.js';
import { formatCount } from '../../../analysis/format.js';
import { UsageError } from '../../../kernel/thrown.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Override } from '../../../scenario/settings.js';
import { ifMistake, type ScenarioFile } from '../../../scenario/source.js';
import { ROUND_AMOUNTS } from '../../../scenario/swept-amount.js';
import type { Varied } from '../../../scenario/vary.js';
import { fixedCostsOf } from '../../run/simulate/costs.js';
import type { Axis } from '../size/axis.js';
import type { Design } from './search.js';

/** An axis with the numbers to try, in ascending order. */
export interface GridAxis extends Axis {
  readonly numbers: readonly number[];
}

/** Each design is parsed before the search begins. */
const DESIGNS_MAX = 2000;
/** A range of whole numbers with more values than this is divided into steps, like any other range. */
const WHOLE_MAX = 64;
const STEPS_MAX = 10;

/** The numbers of a range: all whole numbers, or else both ends and the round numbers between them. */
export function numbersIn({
  from,
  to,
  whole,
  amount,
}: Pick<Varied, 'from' | 'to' | 'whole' | 'amount'>): readonly number[] {
  if (amount !== undefined)
    return [from, ...ROUND_AMOUNTS[amount].filter((each) => each > from && each < to), to];
  const [digits, exponent] = ((to - from) / STEPS_MAX).toExponential(6).split('e');
  const round = Number(`${[1, 2, 5, 10].find((each) => each >= Number(digits))}e${exponent}`);
  const step = whole && to - from < WHOLE_MAX ? 1 : round;
  const first = Math.floor(from / step);
  const between = Array.from({ length: Math.ceil(to / step) - first }, (_, i) =>
    Number(((first + i) * step).toPrecision(12)),
  );
  return [from, ...between.filter((number) => number > from && number < to), to];
}

export const settingsOf = (axes: readonly GridAxis[], at: Design['at']): readonly Override[] =>
  axes.flatMap(({ settingsAt, numbers }, i) => settingsAt(numbers[at[i]!]!));

interface GridOptions {
  /** Returns false for a combination that is not worth testing. */
  readonly admits?: (at: Design['at']) => boolean;
  /** Returns the costs that are known without a run. */
  readonly costsOf?: (scenario: Scenario) => readonly CostRecord[];
}

/** Throws {@link UsageError} if there are too many combinations, or if none is valid. */
export function designsOf(
  source: ScenarioFile,
  fixed: readonly Override[],
  axes: readonly GridAxis[],
  { admits = () => true, costsOf = fixedCostsOf }: GridOptions = {},
): readonly Design[] {
  const count = axes.reduce((product, { numbers }) => product * numbers.length, 1);
  if (count > DESIGNS_MAX)
    throw new UsageError(
      `the values of --vary give ${formatCount(count, 'design')}, but at most ${formatCount(DESIGNS_MAX)} are allowed; narrow the ranges, or list values as in ${axes[0]!.parameter.path}=1,2,4,8`,
    );
  const all = axes
    .reduce<readonly Design['at'][]>(
      (before, { numbers }) => before.flatMap((at) => numbers.map((_, i) => [...at, i])),
      [[]],
    )
    .filter(admits);
  const designAt = (at: Design['at']): Design => {
    const { scenario } = source.loadAgain([...fixed, ...settingsOf(axes, at)]);
    return { at, costMin: Number(costOf(costsOf(scenario), WHOLE_SYSTEM).toPrecision(12)) };
  };
  const valid = all.flatMap((at) => {
    try {
      return designAt(at);
    } catch (error) {
      return ifMistake([])(error);
    }
  });
  // If no design is valid, this throws the error of the first one.
  return valid.length > 0 ? valid : all.map(designAt);
}
