/** The result rows of costs: the total, each group, and the items of a group that has several prices. */
import { type CostRecord, costName, costUnit, WHOLE_SYSTEM } from '../../../analysis/cost.js';
import type { Row } from '../../../analysis/results/result.js';
import { costsIn, estimateCost } from '../../../scenario/expectations/cost.js';
import { currencyIn } from '../../../scenario/price.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { RunSummary } from '../../run/summary.js';

export function costRows({ nodes }: Scenario, runs: readonly Pick<RunSummary, 'costs'>[]): Row[] {
  const bills = runs.flatMap(({ costs }) => (costs === undefined ? [] : [costs]));
  if (bills.length === 0) return [];
  const unit = costUnit(currencyIn(nodes)!);
  const row = (of: string, item?: CostRecord['item']): Row => {
    const own = bills.map((bill) => bill.filter((each) => item === undefined || each.item === item));
    const { value, interval } = estimateCost(costsIn(own, of));
    const ends = { ciLow: interval ? Math.max(0, interval.low) : null, ciHigh: interval?.high ?? null };
    const metric = item === undefined ? costName(of) : `${costName(of)} of ${item}`;
    return { metric, of, operation: 'all', value, unit, ...ends, runs: bills.length };
  };
  const groups = [...Map.groupBy(bills[0]!, ({ group }) => group)].flatMap(([group, items]) => [
    row(group),
    ...(items.length > 1 ? items.map(({ item }) => row(group, item)) : []),
  ]);
  return [row(WHOLE_SYSTEM), ...groups];
}
