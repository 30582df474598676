/**
 * Estimates what more load would do. Utilisation grows in proportion, and any other metric like the response time of an M/M/1
 * queue. This only decides which further evidence a pass needs, and never fails a bound.
 */

import { resourcesIn, utilisationOf } from '../../../analysis/metrics/resource.js';
import { SATURATED } from '../../../analysis/results/subject.js';
import { usedBy } from '../bounds/strain.js';
import type { Trial } from '../trials.js';

/**
 * The largest share of the distance to a bound, or to the saturation of a resource, that the load could take.
 *
 * @param shareAt the added load of a node group, as a share of its present one
 */
export function distanceTakenBy(shareAt: (group: string) => number, { scenario, evaluator }: Trial): number {
  const added = Math.max(...scenario.nodes.map(({ name }) => shareAt(name)));
  if (added === Infinity) return Infinity;
  const ofIdleTime = Math.max(
    0,
    ...resourcesIn(evaluator.merged).map((each) => {
      const used = each.isMemory ? 0 : Math.min(SATURATED, utilisationOf(each) ?? 0);
      return (shareAt(each.group) * used) / (1 - used);
    }),
  );
  const utilisations = scenario.expect.flatMap((each) =>
    each.kind === 'bound' && each.metric.kind === 'utilisation' ? each.text : [],
  );
  const ofBounds = evaluator.expectations().map((result) => {
    const { verdict, metric } = result;
    // More load cannot lower a throughput without saturating a resource.
    if (verdict !== 'pass' || (metric?.better === 'higher' && metric.unit !== 'ratio')) return 0;
    const factor =
      (1 + added) / (utilisations.includes(result.text) ? 1 : 1 - Math.min(SATURATED, ofIdleTime));
    return ((factor - 1) * usedBy(result)) / (1 - usedBy(result)) || 0;
  });
  return Math.max(ofIdleTime, ...ofBounds);
}
