/** Measures how much data the busiest node of each group sends and receives. */
import { measuredPeriod } from '../../../analysis/record/grid.js';
import { SUMS, Track } from '../../../analysis/record/track.js';
import { SECOND } from '../../../kernel/time.js';
import { bytesOf } from '../network-of.js';
import { defineObserver, type FamilyObserver } from '../observed-run.js';
import type { World } from '../world.js';

/** For each group, the highest mean rates of any of its nodes, in bytes per second. */
type Traffic = ReadonlyMap<string, { readonly sent: number; readonly received: number }>;

/** Identifies the result in the record of a run. */
export const TRAFFIC: Omit<FamilyObserver<Traffic>, 'start'> = { kind: 'observer', name: 'traffic of nodes' };

export const trafficObserver = (world: World): FamilyObserver<Traffic> =>
  defineObserver(TRAFFIC.name, ({ now, groups, timing }) => {
    const { nodes } = world;
    const sent = new Track(world.recorder, SUMS);
    const received = new Track(world.recorder, SUMS);
    const add = (sums: number[], node: number, bytes: number) => {
      sums[node] = (sums[node] ?? 0) + bytes;
    };
    return {
      sent(from, to, message) {
        if (from === to || nodes[from]!.mode === 'down') return;
        const bytes = bytesOf(world, nodes[from]!, nodes[to]!, message);
        add(sent.at(now()), from, bytes);
        if (nodes[to]!.mode !== 'down') add(received.at(now()), to, bytes);
      },
      finish() {
        const seconds = Math.max(1, Math.min(now(), timing.duration) - timing.warmUp) / SECOND;
        const [out, into] = [sent, received].map((each) => each.total(measuredPeriod(timing)));
        const rates = new Map([...groups.keys()].map((name) => [name, { sent: 0, received: 0 }]));
        for (const { id, group } of nodes) {
          const most = rates.get(group.name)!;
          most.sent = Math.max(most.sent, (out![id] ?? 0) / seconds);
          most.received = Math.max(most.received, (into![id] ?? 0) / seconds);
        }
        return rates;
      },
    };
  });
