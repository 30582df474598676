/** The utilisation of the hardware that has no servers: CPU limits, and the bandwidth of nodes, zones and regions. */
import type { Metrics } from '../../analysis/metrics/metrics.js';
import { utilisationOf } from '../../analysis/metrics/resource.js';
import type { Row } from '../../analysis/results/result.js';
import type { Scenario } from '../../scenario/scenario.js';
import { linksIn } from '../../scenario/sizes.js';
import { CPU_LIMIT } from '../../sim/pods/resources.js';
import { NETWORK } from '../../sim/world/wire/sizes.js';

export function meterRows(scenario: Scenario, metrics: Metrics): readonly Row[] {
  const names = [
    CPU_LIMIT,
    NETWORK.in,
    NETWORK.out,
    ...linksIn(scenario, 'zone'),
    ...linksIn(scenario, 'region'),
  ];
  return [...metrics.meters.values()]
    .filter(({ name }) => names.includes(name))
    .map((meter) => ({
      metric: 'utilisation',
      of: `${meter.group} ${meter.name}`,
      operation: 'all',
      value: utilisationOf(meter) ?? 0,
      unit: 'ratio',
      ciLow: null,
      ciHigh: null,
      runs: metrics.runs,
    }));
}
