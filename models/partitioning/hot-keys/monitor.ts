/**
 * Measures the load of the shards behind a router, and checks that no read misses an acknowledged write. The check does
 * not apply to caches, coalesced reads and asynchronous copies.
 */
import type { Monitor, MonitoredGroup } from '../../../src/model/index.js';
import { type HotKeys, RULES, type State } from './state.js';

export function monitor({ name, check, measure }: MonitoredGroup<HotKeys>): Monitor<HotKeys> {
  const states = new Set<State>();
  const before = { strict: 0, missed: 0 };
  return {
    after(node, state) {
      states.add(state);
      const { strict, missed } = state.reads;
      if (strict === before.strict) return undefined;
      const holds = missed === before.missed;
      Object.assign(before, { strict, missed });
      return check(
        RULES[0],
        holds,
        () =>
          `${name(node)} served a read that missed an acknowledged write (hot keys: ${[...state.hot.keys()].join(', ') || 'none'})`,
      );
    },
    ended() {
      for (const { requests, sent } of states) {
        if (requests === 0) continue;
        const loads = [...sent.values()];
        const total = loads.reduce((sum, load) => sum + load, 0);
        if (total > 0) measure('busiest', (Math.max(...loads) * loads.length) / total);
        measure('work', total / requests);
      }
    },
  };
}
