/** Measures how much data the busiest node of each group sends and receives. */
import { SECOND } from '../../../kernel/time.js';
import { bytesOf } from '../network-of.js';
import { defineObserver, type FamilyObserver } from '../observed-run.js';
import type { World } from '../world.js';

/** For each group, the highest mean rates of any of its nodes, in bytes per second. */
type Traffic = ReadonlyMap<string, { readonly sent: number; readonly received: number }>;

/** Identifies the result in the record of a run. */
export const TRAFFIC: Omit<FamilyObserver<Traffic>, 'start'> = { kind: 'observer', name: 'traffic of nodes' };

export const trafficObserver = (world: World): FamilyObserver<Traffic> =>
  defineObserver(TRAFFIC.name, ({ now, groups, timing: { warmUp, duration } }) => {
    const { nodes } = world;
    const sent = new Float64Array(nodes.length);
    const received = new Float64Array(nodes.length);
    return {
      sent(from, to, message) {
        if (from === to || now() < warmUp || now() >= duration || nodes[from]!.mode === 'down') return;
        const bytes = bytesOf(world, nodes[from]!, nodes[to]!, message);
        sent[from]! += bytes;
        if (nodes[to]!.mode !== 'down') received[to]! += bytes;
      },
      finish() {
        const seconds = Math.max(1, Math.min(now(), duration) - warmUp) / SECOND;
        const rates = new Map([...groups.keys()].map((name) => [name, { sent: 0, received: 0 }]));
        for (const { id, group } of nodes) {
          const most = rates.get(group.name)!;
          most.sent = Math.max(most.sent, sent[id]! / seconds);
          most.received = Math.max(most.received, received[id]! / seconds);
        }
        return rates;
      },
    };
  });
