/** `cost < $5000/month` bounds the cost of the whole system, and `cost(api) < $100/day` that of one node group. */

import { type Evaluation, evaluation, nothingChecked } from '../../analysis/check/evaluation.js';
import {
  type CostRecord,
  type Currency,
  costName,
  costOf,
  costUnit,
  formatMoney,
  SECONDS_PER_MONTH,
  WHOLE_SYSTEM,
} from '../../analysis/cost.js';
import { formatBeside } from '../../analysis/format.js';
import { CONFIDENCE, type Interval, mean } from '../../analysis/stats/interval.js';
import { intervalAround } from '../../analysis/stats/skewness.js';
import { describe, fail, isSign, ok } from '../../language/expression.js';
import { type Money, moneyPer } from '../money.js';
import type { NodeGroup } from '../node-group.js';
import { currencyIn } from '../price.js';
import { type Compared, holds } from './holds.js';
import { type ExpectationData, type ExpectationKeyword, type Misuse, wholeGroup } from './keyword.js';
import { NOT_NEGATIVE, spreadText } from './spread.js';

/** A bound on cost. `bound` is an amount per month. */
export interface CostBound extends ExpectationData, Compared {
  readonly kind: 'cost';
  /** A node group, or `WHOLE_SYSTEM`. */
  readonly of: string;
  readonly written: Money;
}

const COMPARISONS = ['<', '<=', '>', '>='] as const;
const readAmount = moneyPer('time', '$5000/month');

export const cost: ExpectationKeyword<CostBound> = {
  name: 'cost',
  about:
    'The cost of a node group, from its price and its usage after the warm-up. Without a group, as in cost < $5000/month, it is the cost of the whole system. The bound applies to the mean of all runs.',
  example: 'cost(api) < $100/day',
  groups: 'nodes',
  isGroupOptional: true,
  read(subject) {
    const { rest, text, of } = subject;
    const partial = wholeGroup(subject, 'a node group');
    if (partial !== undefined) return partial;
    const sign = rest.next();
    const comparison = COMPARISONS.find((each) => isSign(sign, each));
    if (comparison === undefined)
      return fail(sign, 'a comparison: <, <=, > or >=', describe(sign), 'such as cost < $5000/month');
    const limit = rest.next();
    const read = readAmount(limit.text);
    if (!read.ok) {
      const hint = isSign(rest.peek(), ',') ? 'write the number without commas' : read.problem.hint;
      return fail(limit, read.problem.expected, limit.text || describe(limit), hint);
    }
    const written = read.value;
    return ok({ kind: 'cost', text, of, comparison, bound: tidy(written.each * SECONDS_PER_MONTH), written });
  },
  groupOf: ({ of }) => of,
  evaluate: (bound, { record }) => evaluateCost(bound, costsIn([record.costs], bound.of)),
  metric: ({ of, comparison, bound, written }) => ({
    name: costName(of),
    unit: costUnit(written.currency),
    comparison,
    bound,
    isMaximum: false,
  }),
  summary: 'one run',
  needs: [],
  isPerformance: true,
};

/** Removes the rounding errors of unit conversions, so that a cost can equal its bound. */
const tidy = (amount: number): number => Number(amount.toPrecision(12));

/** The monthly cost of a group in each run that has a bill. */
export const costsIn = (runs: readonly (readonly CostRecord[] | undefined)[], of: string): number[] =>
  runs.flatMap((costs) => (costs === undefined ? [] : tidy(costOf(costs, of))));

/** The mean of the runs' costs, and its confidence interval. */
export function estimateCost(values: readonly number[]) {
  const value = tidy(mean(values));
  const interval = intervalAround(value, values, CONFIDENCE);
  const isExact = values.every((each) => each === values[0]);
  return { value, interval: interval && (isExact ? { low: value, high: value } : interval) };
}

/** Checks the mean of the runs' monthly costs. The result text uses the same period as the bound, such as per day. */
export function evaluateCost(bound: CostBound, values: readonly number[], interval?: Interval): Evaluation {
  if (values.length === 0) return nothingChecked('the run ended during its warm-up');
  const { value } = estimateCost(values);
  const { currency, per } = bound.written;
  const format = formatterOf(currency, per.size / SECONDS_PER_MONTH);
  const observed = `${formatBeside(value, bound.bound, format)}${per.text}${spreadText(value, interval, NOT_NEGATIVE, format)}`;
  return holds(bound, value)
    ? evaluation('pass', observed, values.length, { value })
    : evaluation('fail', observed, values.length, { value, reason: `observed ${observed}` });
}

const formatterOf = (currency: Currency, months: number) => (perMonth: number, digits: number) =>
  formatMoney(perMonth * months, currency, digits);

/** Returns why the prices of the scenario do not fit the bound. */
export function misuseOfPrices({ of, written }: CostBound, nodes: readonly NodeGroup[]): Misuse | undefined {
  const isWhole = of === WHOLE_SYSTEM;
  const currency = currencyIn(nodes.filter(({ name }) => isWhole || name === of));
  if (currency === undefined)
    return {
      keyword: isWhole ? 'cost' : of,
      expected: isWhole ? 'a scenario with prices, but no node group has one' : 'a node group with a price',
      hint: `add a price to ${isWhole ? 'a node group' : of}, as in price: { node: ${written.currency}0.096/h }`,
    };
  if (currency === written.currency) return undefined;
  return { keyword: written.text, expected: `an amount in ${currency}, as in the prices`, hint: undefined };
}
