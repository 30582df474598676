/** Samples the connections of nodes and the state of sessions. Its events do not depend on how many there are. */
import { sumOf } from '../../kernel/collect.js';
import { MILLISECOND, SECOND } from '../../kernel/time.js';
import type { Listener } from '../world/listener.js';
import { track } from '../world/track.js';
import type { World } from '../world/world.js';
import type { Sessions } from './sessions.js';
import { CONNECTIONS_SERIES, OPEN_CONNECTIONS } from './spec.js';

/** A run has about this many samples. The interval also limits how late a silent connection is seen. */
const SAMPLES = 3000;
const INTERVAL_MIN = 100 * MILLISECOND;
const INTERVAL_MAX = SECOND;
/** The series of all nodes together have at most this many points. */
const POINTS_MAX = 100_000;

/** Starts sampling, if the run has sessions or a group has the measure `open-connections`. */
export function sampleConnections(world: World): void {
  const { kernel, measures, nodes } = world;
  const measured = [...world.groups.values()]
    .filter(({ name, model }) => model !== undefined && measures.has(name, OPEN_CONNECTIONS))
    .map(({ name, members }) => ({ members, note: measures.inBulk(name, OPEN_CONNECTIONS) }));
  const groups = [...((world.work.sessions as Sessions | undefined)?.groups.values() ?? [])];
  if (measured.length + groups.length === 0) return;
  const steps = Math.ceil(measures.timing!.duration / SAMPLES / INTERVAL_MIN);
  const interval = Math.min(INTERVAL_MAX, steps * INTERVAL_MIN);
  const tracked = sumOf(measured, ({ members }) => members.length) * (measures.timing!.duration / interval);
  const trackEvery = Math.ceil(tracked / POINTS_MAX) * interval;
  const drawn = new Set<number>();
  const event = kernel.handler(() => {
    const from = kernel.now - interval;
    for (const group of groups) {
      group.sample(from);
      group.watch();
    }
    for (const { members, note } of measured)
      for (const id of members) {
        const { listener, mode } = nodes[id]!;
        const peak = (listener as Listener | undefined)?.takePeak() ?? 0;
        if (mode !== 'down' || peak > 0) note(from, peak, 1);
        // A node that is down gets one last point.
        if (from % trackEvery !== 0 || (mode === 'down' && !drawn.delete(id))) continue;
        if (mode !== 'down') drawn.add(id);
        track(world, id, CONNECTIONS_SERIES, mode === 'down' ? 0 : (listener?.count ?? 0));
      }
    kernel.post(kernel.now + interval, event, 0, 0, undefined);
  });
  kernel.describe(event, { describe: () => 'connections are counted' });
  kernel.post(interval, event, 0, 0, undefined);
}
