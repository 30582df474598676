/** Closed forms for stations with a fixed population of customers. */
import { finiteSource, mva } from '../../../analysis/stats/theory.js';
import type { TheoryStation } from '../../run/stated-stations.js';
import { exponentialMean, isPlain } from '../../run/stated-stations.js';
import type { ClosedFlow } from './flows.js';
import type { StationTheory } from './known.js';
import { visitsOf } from './visits.js';

const CUSTOMERS_MAX = 20_000;

export function closedTheories(
  stations: readonly TheoryStation[],
  { to, customers, think, operations }: ClosedFlow,
  quantiles: readonly number[],
): readonly StationTheory[] {
  if (customers > CUSTOMERS_MAX) return [];
  const each = stations.map((station) => {
    const { name, nodes, servers } = station;
    const service = exponentialMean(station, operations);
    return isPlain(station) && nodes === 1 && service !== undefined ? { name, service, servers } : undefined;
  });
  if (!each.every((station) => station !== undefined)) return [];
  const [only] = each;
  const thinking = meanThink(think);
  if (thinking === undefined) return [];
  if (
    each.length === 1 &&
    stations[0]!.next.length === 0 &&
    think.kind === 'exponential' &&
    only!.servers !== Infinity
  ) {
    const { name, service, servers } = only!;
    return [
      { of: name, theory: finiteSource({ customers, think: think.mean, service, servers }, quantiles) },
    ];
  }
  const visits = visitsOf(stations, to);
  if (visits === undefined) return [];
  const visited = each.map((station) => ({ ...station, visits: visits.get(station.name) ?? 0 }));
  const theory = mva({
    stations: visited.filter((station) => station.visits > 0),
    customers,
    think: thinking,
  });
  return [{ of: undefined, theory }];
}

/** Returns the mean think time. Mean-value analysis does not depend on the shape of its distribution. */
function meanThink(think: ClosedFlow['think']): number | undefined {
  if (think.kind === 'constant') return think.value;
  return think.kind === 'exponential' ? think.mean : undefined;
}
