/**
 * Measures whether the replicas of each key are equal at the end of a run. This works even if each node stores only
 * some of the keys.
 */
import type { MonitoredGroup, NodeId } from '../../../../src/model/index.js';
import type { Leaderless, State } from '../types.js';
import { idOf } from '../versions.js';

export function measureAgreement(measure: MonitoredGroup<Leaderless>['measure']) {
  const states = new Map<NodeId, State>();
  return {
    saw: (node: NodeId, state: State) => void states.set(node, state),
    ended(): void {
      const copies = new Map<string, Set<string>>();
      const holders = new Map<string, number>();
      let replicas = 0;
      for (const { entries, replicas: n } of states.values()) {
        replicas = n;
        for (const [slot, versions] of entries) {
          const copy = versions.map(idOf).join(' ');
          copies.set(slot, (copies.get(slot) ?? new Set()).add(copy));
          holders.set(slot, (holders.get(slot) ?? 0) + 1);
        }
      }
      for (const [slot, different] of copies)
        measure('divergent-keys', different.size > 1 || holders.get(slot)! < replicas);
    },
  };
}
