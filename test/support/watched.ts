/** A node group for a monitor that a test drives by hand, and the samples that the monitor records. */
import type { AnyModel } from '../../src/model/index.js';
import { type AnyMonitoredGroup, watchedBy } from '../../src/sim/world/watched.js';

export function watched(model: AnyModel): {
  readonly group: AnyMonitoredGroup;
  readonly metrics: (readonly [measure: string, value: number | boolean])[];
} {
  const metrics: [string, number | boolean][] = [];
  const measure: AnyMonitoredGroup['measure'] = (name, value) => void metrics.push([name, value]);
  return {
    group: watchedBy(model, { members: [0], name: (node) => `node ${node}`, measure }),
    metrics,
  };
}
