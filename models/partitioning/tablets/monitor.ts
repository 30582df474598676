/** Invariants of tablets across splits and merges. */
import type { Monitor, MonitoredGroup, NodeId } from '../../../src/model/index.js';
import { RULES, type Tablet, type Tablets } from './types.js';

export function monitor({ name, check }: MonitoredGroup<Tablets>): Monitor<Tablets> {
  const latest = new Map<NodeId, readonly Tablet[]>();
  return {
    after(node, { tablets }) {
      if (latest.get(node) === tablets) return undefined;
      latest.set(node, tablets);
      const wrong = tablets.findIndex(({ from }, i) =>
        i === 0 ? from !== '' : from <= tablets[i - 1]!.from,
      );
      return check(
        RULES[0],
        wrong < 0 && tablets.length > 0,
        () => `${name(node)} has a gap or an overlap at tablet ${wrong}`,
      );
    },
  };
}
