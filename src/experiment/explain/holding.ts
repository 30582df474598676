/** Describes what requests wait for while they hold a resource such as a connection, from the metrics of all runs. */
import { formatDuration } from '../../analysis/format.js';
import { holdingText } from '../../analysis/metrics/holding.js';
import type { Metrics } from '../../analysis/metrics/metrics.js';
import type { ResourceMetrics } from '../../analysis/metrics/resource.js';
import { isWithin, stationKey } from '../../analysis/metrics/station.js';
import { quantile } from '../../language/distributions/index.js';
import { oneOf } from '../../language/suggest.js';
import { modelOf } from '../../scenario/model-of.js';
import type { Scenario } from '../../scenario/scenario.js';

/** Returns `undefined` if requests do not hold this resource while they wait. The times follow from Little's law. */
export function holdingOf(
  { group, name }: ResourceMetrics,
  scenario: Scenario,
  { stations }: Metrics,
): { readonly holding: string } | undefined {
  const held = stations.get(stationKey(group, name));
  if (held?.isHeld !== true || held.served === 0) return undefined;
  const all = [...stations.values()];
  const inner = all.find((each) => isWithin(each, held, all));
  const owner = scenario.nodes.find((each) => each.name === group)!;
  const { count, disk } = owner;
  const { kind = 'service' } = modelOf(scenario, owner) ?? {};
  const sync = kind === 'service' || kind === 'balancer' ? 0 : quantile(disk.sync)(0.5);
  const waits = [
    ...(sync > 0 ? [`the disk (a sync takes ${formatDuration(sync)})`] : []),
    ...(count > 1 ? ['other nodes'] : []),
    'other requests',
  ];
  const within = inner && { name: inner.resource, time: inner.areas.present / held.served };
  return { holding: holdingText(held.areas.busy / held.served, within, oneOf(waits)) };
}
