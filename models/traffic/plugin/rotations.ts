/** Adds a timeline entry whenever a load balancer takes servers out of rotation or brings them back. */
import type { Explainer } from '../../../src/plugin.js';

export const rotations: Explainer = {
  timeline(series) {
    const last = new Map<string, number>();
    return series.flatMap(({ series: name, node, value, from_s, to_s }) => {
      if (name !== 'servers in rotation' || typeof value !== 'number' || to_s === from_s) return [];
      const before = last.get(node) ?? value;
      last.set(node, value);
      const text = `The number of servers in rotation at ${node} changed from ${before} to ${value}.`;
      return value === before ? [] : [{ time_s: from_s, text }];
    });
  },
};
