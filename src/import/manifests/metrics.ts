/** Converts the metrics of a HorizontalPodAutoscaler to those that the simulation has, which are of the service's CPU. */
import type { Json } from '../../kernel/json.js';
import { printCpu } from '../../language/pod-quantity.js';
import type { Container, Metric } from './read.js';
import { cpuRequestOf } from './resources.js';

/** Returns `undefined` if the metric is left out. `main` is the container whose work is simulated. */
export function cpuMetricOf({ resource, containerResource }: Metric, main: Container): Json | undefined {
  const { name, target } = resource ?? containerResource ?? {};
  if (name !== 'cpu' || target === undefined) return undefined;
  const withTarget = (own: object): Json => ({ type: 'Resource', resource: { name, target: own as Json } });
  if (resource !== undefined) return withTarget(target);
  if (containerResource?.container !== main.name) return undefined;
  if (target.type !== 'Utilization') return withTarget(target);
  // The group has the request of the whole pod, so a share of one container's request becomes an amount.
  const request = cpuRequestOf(main);
  if (!request || target.averageUtilization === undefined) return undefined;
  const cores = Math.max(0.001, (request * target.averageUtilization) / 100);
  return withTarget({ type: 'AverageValue', averageValue: printCpu(cores) });
}

export function metricText({ resource, containerResource, type = 'unknown' }: Metric): string {
  if (containerResource === undefined) return resource?.name ?? `a metric of the type ${type}`;
  return `the ${containerResource.name} of the container ${containerResource.container}`;
}
