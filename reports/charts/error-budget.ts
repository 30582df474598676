/** Draws the minutes of error budget that each cause uses in one period. */

import { formatNines, trimZeros } from '../../src/analysis/format.js';
import type { Chart } from '../../src/analysis/results/chart.js';
import type { ErrorBudget } from '../../src/analysis/results/error-budget.js';
import { periodNoun } from '../../src/analysis/results/error-budget.js';
import type { Result } from '../../src/analysis/results/result.js';
import { greatest } from '../../src/kernel/collect.js';
import { formatNumber, formatRatio } from '../../src/kernel/format.js';
import { type BarCell, barMarks, barTable } from './bar-table.js';
import { frame } from './frame.js';

type Cause = ErrorBudget['causes'][number];

/** The objective that uses the largest share of its budget. */
export const leadBudget = ({ errorBudgets = [] }: Pick<Result, 'errorBudgets'>): ErrorBudget | undefined =>
  greatest(
    errorBudgets,
    ({ mean, inNineOfTen, target = 0 }) => (1 - Math.min(mean.value, inNineOfTen.value)) / (1 - target),
  );

/** The minutes of full outage that leave this share of a period. */
export const minutesAt = ({ period_s }: ErrorBudget, share: number): number => ((1 - share) * period_s) / 60;

export const minutesText = (minutes: number): string =>
  minutes > 0 && minutes < 0.01 ? '< 0.01' : trimZeros(formatNumber(minutes, minutes < 1 ? 2 : 3));

/** Combinations of failures are listed from this share of the loss on. */
const SHARE_MIN = 0.005;
const CAUSES_MAX = 12;
/** A budget beyond this multiple of the longest bar is not drawn, because the bars would vanish. */
const BOUND_DISTANCE_MAX = 4;

export const notableCauses = (budget: ErrorBudget): readonly Cause[] =>
  budget.causes.filter(
    ({ failures, minutes, neverRecovers }) =>
      failures <= 1 || neverRecovers || minutes.value > SHARE_MIN * minutesAt(budget, budget.mean.value),
  );

export const errorBudgetChart: Chart = {
  name: 'error-budget',
  title: 'Error budget by cause',
  question: 'Where does the error budget go?',
  howToRead: () =>
    'Each bar is the time of full outage that would cost as many operations. Losing a third of them for one minute counts as 20 s.',
  needs: 'faults with an mtbf',
  applies: ({ result }) => leadBudget(result) !== undefined,
  spec({ result }) {
    const budget = leadBudget(result)!;
    const { name, mean, inNineOfTen, target, period_s } = budget;
    const noun = periodNoun(period_s);
    const causes = notableCauses(budget).slice(0, CAUSES_MAX);
    const totalOf = ({ value, ciLow, ciHigh }: ErrorBudget['mean']): BarCell => ({
      value: minutesAt(budget, value),
      text: minutesText(minutesAt(budget, value)),
      ...(ciLow !== null && { low: minutesAt(budget, ciHigh!), high: minutesAt(budget, ciLow) }),
      ...(target !== undefined &&
        1 - target < BOUND_DISTANCE_MAX * (1 - Math.min(mean.value, inNineOfTen.value)) && {
          bound: {
            value: minutesAt(budget, target),
            text: minutesText(minutesAt(budget, target)),
            fails: value < target,
          },
        }),
    });
    const cells = [
      totalOf(inNineOfTen),
      totalOf(mean),
      ...causes.map(({ minutes: { value, ciLow, ciHigh } }) => ({
        value,
        text: minutesText(value),
        low: ciLow,
        high: ciHigh,
      })),
    ];
    const names = [
      `All causes, at most in 9 ${noun}s of 10`,
      'All causes, on average',
      ...causes.map((each) => each.name + (each.neverRecovers ? ' (never recovers)' : '')),
    ];
    const columns = [{ heading: `Minutes of full outage per ${noun}`, cells }];
    const most = causes[0]?.minutes.value ? `; ${causes[0].name} costs most` : '';
    return frame(
      result,
      {
        title: `The expected ${name} is ${formatNines(mean.value)}${most}`,
        subtitle: [missText(budget)],
        notes: [barMarks(columns)],
      },
      barTable(names, columns, { nameLength: 42 }),
    );
  },
};

/** The size of the budget, and the chance of exceeding it. It is empty without a target. */
export function missText(budget: ErrorBudget): string {
  const { target, missChance = 0, period_s } = budget;
  const chance =
    missChance < 0.001
      ? 'below 0.1 %'
      : missChance > 0.999
        ? 'above 99.9 %'
        : `of ${formatRatio(missChance, 2)}`;
  return target === undefined
    ? ''
    : `At these costs, a ${periodNoun(period_s)} exceeds its error budget of ${minutesText(minutesAt(budget, target))} minutes with a probability ${chance}.`;
}
