/** The availability over a long period in which faults recur at random, and what each cause costs. */

import { formatNumber } from '../../kernel/format.js';
import { formatNines, trimZeros } from '../format.js';
import { list, mark, number, numberOrNull, record, type TypeOf, text } from './definition.js';

const estimate = (about: string) =>
  record(about, {
    value: number('The estimate.'),
    ciLow: numberOrNull('Lower end of the 95 % confidence interval; null with one run.'),
    ciHigh: numberOrNull('Upper end of the confidence interval.'),
  });

const cause = record('A failure, a combination of failures, or the errors without any failure.', {
  name: text('The cause, such as crash db (primary).'),
  failures: number('The number of failures that overlap in it.'),
  groups: list('The groups that its last failure hits.', text('A node group.')),
  episodes: number(
    'How often it happens in one period, on average. It is 0 for the errors without a failure.',
  ),
  minutes: estimate(
    'The minutes of full outage per period that would cost as many operations. A combination has only what it adds to its earlier failures.',
  ),
  neverRecovers: mark(
    'Present if errors remained after the repair. They then count until the end of the period.',
  ),
  isUnsettled: mark('Present if the system had not settled at the end of the budget of work.'),
  seed: text('The seed in which it cost most.'),
  settings: list('The settings with which that seed shows it as an ordinary run.', text('A setting.')),
});

export const errorBudget = record('One objective over the period of a file whose faults have an mtbf.', {
  name: text('The share of good operations, such as availability(users).'),
  expectation: text('The bound that sets the target.').exactOptional(),
  target: number('The share of good operations that the bound requires.').exactOptional(),
  period_s: number('The length of the period.'),
  mean: estimate(
    'The expected share of good operations. The interval allows for all that was not simulated.',
  ),
  inNineOfTen: estimate('The share that nine periods of ten reach.'),
  missChance: number('The probability that one period misses the target.').exactOptional(),
  leftOut: number('The share of the time in combinations of failures that were not simulated.'),
  withoutRates: list(
    'The node groups that never fail, because the file states no rate for them.',
    text('A node group.'),
  ),
  causes: list('The causes, the most costly first.', cause),
});

export type ErrorBudget = TypeOf<typeof errorBudget>;

const NAMED_DAYS: Readonly<Record<number, string>> = {
  1: 'day',
  7: 'week',
  30: 'month',
  90: 'quarter',
  365: 'year',
};

/** The noun for a period: `month`, or `28d period`. */
export function periodNoun(period_s: number): string {
  const days = period_s / 86_400;
  return (
    NAMED_DAYS[days] ??
    `${Number.isInteger(days) ? `${days}d` : `${trimZeros(formatNumber(period_s / 3600))}h`} period`
  );
}

/** Both values that decide an objective. */
export function budgetText({ mean: { value, ciLow, ciHigh }, inNineOfTen, period_s }: ErrorBudget): string {
  const interval =
    ciLow === null || ciHigh === null
      ? ''
      : ` (${formatNines(ciLow).slice(0, -2)} to ${formatNines(ciHigh)})`;
  return `${formatNines(value)}${interval} on average, and ${formatNines(inNineOfTen.value)}${inNineOfTen.value < 1 ? ' or more' : ''} in 9 ${periodNoun(period_s)}s of 10`;
}
