/** Measures how much data the busiest node of each group sends and receives. */

import { createGrid, windowsIn } from '../../../analysis/record/grid.js';
import { SUMS, Track } from '../../../analysis/record/track.js';
import { bytesOf } from '../network-of.js';
import { defineObserver, type FamilyObserver } from '../observed-run.js';
import type { World } from '../world.js';
import { TRAFFIC_OF_NODES } from './sizes.js';

/** For each group, the most bytes that any of its nodes has sent or received in one window. */
type Traffic = ReadonlyMap<string, number>;

/** Identifies the result in the record of a run. */
export const TRAFFIC: Omit<FamilyObserver<Traffic>, 'start'> = { kind: 'observer', name: TRAFFIC_OF_NODES };

export const trafficObserver = (world: World): FamilyObserver<Traffic> =>
  defineObserver(TRAFFIC.name, ({ now, timing }) => {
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
        const most = new Map<string, number>();
        for (const window of windowsIn(createGrid(timing)))
          for (const sums of [sent.total(window), received.total(window)])
            for (const { id, group } of nodes)
              most.set(group.name, Math.max(most.get(group.name) ?? 0, sums[id] ?? 0));
        return most;
      },
    };
  });
