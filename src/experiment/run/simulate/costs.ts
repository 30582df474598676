/** Computes the bill of a run from the prices of its node groups. A run without prices meters nothing. */

import { type CostRecord, SECONDS_PER_MONTH } from '../../../analysis/cost.js';
import { resultOf } from '../../../analysis/observed.js';
import { measuredPeriod, type Period } from '../../../analysis/record/grid.js';
import { factorOf } from '../../../analysis/record/scale.js';
import type { RunRecord } from '../../../analysis/run-record.js';
import { SECOND } from '../../../kernel/time.js';
import type { Money } from '../../../scenario/money.js';
import { billedAmountsOf, currencyIn, transferPriceOf } from '../../../scenario/price.js';
import type { NodeGroup, Scenario } from '../../../scenario/scenario.js';
import type { FamilyObserver } from '../../../sim/world/observed-run.js';
import { type Usage, usageObserver } from '../../../sim/world/usage.js';
import type { World } from '../../../sim/world/world.js';
import { billedJobsOf } from '../billed-jobs.js';
import { changeOf } from '../constant-load.js';
import { coverageOf, cycleOf, loading, settledAt } from '../schedules.js';

export interface Billing {
  /** Meters the usage, if a price depends on it. */
  readonly observer: FamilyObserver | false;
  /** Adds the costs to the record, unless the run ended during its warm-up. */
  billed(record: RunRecord): RunRecord;
}

/** Returns `undefined` if the scenario has no prices. `current` returns the scenario that is being read. */
export function billingOf(current: () => Scenario, world: World): Billing | undefined {
  const { nodes } = current();
  if (currencyIn(nodes) === undefined) return undefined;
  const metered = nodes.flatMap(({ name: group, price }) => {
    const { request, execution } = price ?? {};
    const transfer = transferPriceOf(price);
    const has = { hasExecution: execution !== undefined, hasTransfer: transfer !== undefined };
    return (request ?? execution ?? transfer) ? { group, ...has } : [];
  });
  const observer =
    metered.length > 0 && usageObserver(world, metered, (group) => meteredPeriod(group, current()));
  return {
    observer,
    billed(record) {
      const scenario = current();
      const { warmUp, duration } = scenario;
      const to = Math.min(record.endedAt, duration);
      const period = to - warmUp;
      if (period <= 0) return record;
      const usage = observer ? resultOf(record, observer) : undefined;
      const factor = factorOf(record.timeSeries.scale);
      const costs = scenario.nodes.flatMap((group) => {
        const sizes = record.deployments?.find((each) => each.group === group.name)?.measured;
        const size = sizes === undefined ? group.count : sizes.billed / period;
        const from = usage?.has(group.name) ? meteredPeriod(group.name, scenario).from : warmUp;
        const jobs = loading(group.name, billedJobsOf(scenario, record.schedules), scenario);
        return itemsOf(group, size, usage?.get(group.name), Math.max(1, to - from) / SECOND / factor).map(
          (cost) => {
            const isOfSize = OF_SIZE.includes(cost.item);
            if (isOfSize && group.lifecycle === undefined) return cost;
            const covers = coverageOf(jobs, { from: isOfSize || to <= from ? warmUp : from, to });
            return covers.least < 1 || covers.most > 1 ? { ...cost, covers } : cost;
          },
        );
      });
      return { ...record, costs };
    },
  };
}

export const OF_SIZE: readonly CostRecord['item'][] = ['nodes', 'cores', 'memory'];

/**
 * The usage of a group that does scheduled work is metered over the last whole cycles of the schedules, which contain
 * the right share of all work that the operations cause. If the load changes, no part of it may be left out.
 */
export function meteredPeriod(group: string, scenario: Scenario): Period {
  const { warmUp, duration } = scenario;
  const jobs = loading(group, billedJobsOf(scenario), scenario);
  if (jobs.length === 0 || (changeOf(scenario)?.last ?? 0) > warmUp) return measuredPeriod(scenario);
  const cycle = cycleOf(jobs);
  const cycles = Math.floor((duration - Math.max(warmUp, ...jobs.map(settledAt))) / cycle);
  return { from: cycles < 1 ? warmUp : duration - cycles * cycle, to: duration };
}

/** The costs that are known without a run: the prices of nodes, cores and memory in groups of a fixed size. */
export const fixedCostsOf = ({ nodes }: Scenario): readonly CostRecord[] =>
  nodes.flatMap((group) => (group.lifecycle === undefined ? itemsOf(group, group.count) : []));

const GIB = 1024 * 1024 * 1024;
const UNUSED: Usage = { requests: 0, execution: 0, bytes: 0, betweenZones: 0, betweenRegions: 0 };

/** `size` is the mean number of nodes, and `usage` was measured over `seconds`. */
export function itemsOf(stated: NodeGroup, size: number, usage = UNUSED, seconds = 1) {
  const { name: group, price } = stated;
  const { cpu = 0, memory = 0 } = billedAmountsOf(stated);
  const item = (item: CostRecord['item'], money: Money | undefined, perSecond: number): CostRecord[] =>
    money === undefined ? [] : [{ group, item, perMonth: money.each * perSecond * SECONDS_PER_MONTH }];
  return [
    ...item('nodes', price?.node, size),
    ...item('cores', price?.core, size * cpu),
    ...item('memory', price?.memory, (size * memory) / GIB),
    ...item('requests', price?.request, usage.requests / seconds),
    ...item('execution', price?.execution, usage.execution / SECOND / seconds),
    ...item('transfer', price?.transfer, usage.bytes / seconds),
    ...item('transfer between zones', price?.betweenZones, usage.betweenZones / seconds),
    ...item('transfer between regions', price?.betweenRegions, usage.betweenRegions / seconds),
  ];
}
