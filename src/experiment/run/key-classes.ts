/**
 * Decides which resources matter to a scenario whose expectations select classes of keys.
 *
 * A design that isolates tenants may let the backlog of a broken tenant grow. That is no failure and no bottleneck if
 * the expectations are about other tenants only.
 */
import type { Metrics } from '../../analysis/metrics/metrics.js';
import { type ResourceMetrics, resourcesIn } from '../../analysis/metrics/resource.js';
import { reachedFrom } from '../../scenario/called-groups.js';
import { boundedBy } from '../../scenario/expectations/bounded.js';
import {
  type Expectation,
  groupOf,
  keywordAndDataOf,
  withoutWindow,
} from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';

/** The class of keys that an expectation selects, if any. */
export function keyClassOf(expectation: Expectation): string | undefined {
  const inner = withoutWindow(expectation);
  if (inner.kind === 'worst-key') return inner.inner.keyClass;
  if (inner.kind === 'measured' || inner.kind === 'bound') return inner.keyClass;
  const data: { readonly keyClass?: string } | undefined = keywordAndDataOf(inner)?.[1];
  return data?.keyClass;
}

/** Whether a resource serves only one class of keys, and the expectations select only other classes. */
export function isExempt(
  { expect, nodes }: Scenario,
  { group, keyClass }: Pick<ResourceMetrics, 'group' | 'keyClass'>,
): boolean {
  if (keyClass === undefined) return false;
  const related = expect.filter((each) => {
    const of = groupOf(withoutWindow(each));
    return of === group || (each.kind !== 'bound' && reachedFrom(nodes, group).has(of));
  });
  const selected = related.flatMap((each) => keyClassOf(each) ?? []);
  const boundsAll = related.some(
    (each) => keyClassOf(each) === undefined && boundedBy(each)?.unit === 'duration',
  );
  return selected.length > 0 && !selected.includes(keyClass) && !boundsAll;
}

/** All resources that are not exempt. */
export const relevantResources = (scenario: Scenario, metrics: Metrics): readonly ResourceMetrics[] =>
  resourcesIn(metrics)
    .filter((each) => !isExempt(scenario, each))
    .map((each) => forBoundedKeys(scenario, each));

/**
 * If every bound selects a key class, a per-key resource reports the utilisation of the busiest key in those classes.
 */
function forBoundedKeys({ expect, keyClasses = [] }: Scenario, resource: ResourceMetrics): ResourceMetrics {
  const { busiestByClass } = resource;
  if (busiestByClass === undefined) return resource;
  const bounds = expect
    .filter((each) => boundedBy(each) !== undefined)
    .map((each) => ('inner' in each ? each.inner : each));
  const selected = bounds.flatMap((each) =>
    keyClasses.filter(({ name }) => name === (each.kind === 'bound' ? each.operation : keyClassOf(each))),
  );
  if (selected.length === 0 || selected.length < bounds.length) return resource;
  const busy = Math.max(...selected.map(({ name }) => busiestByClass.get(name) ?? 0));
  return { ...resource, busy, busiest: busy };
}
