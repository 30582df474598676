/** Samples the connections of nodes and the state of sessions. Its events do not depend on how many there are. */
import { sumOf } from '../../kernel/collect.js';
import { MILLISECOND, SECOND } from '../../kernel/time.js';
import type { Listener } from '../world/listener.js';
import { track } from '../world/track.js';
import type { World } from '../world/world.js';
import type { Sessions } from './sessions.js';
import { CONNECTIONS_SERIES, OPEN_CONNECTIONS } from './spec.js';

/** The interval is about this part of the time so far. It also limits how late a silent connection is seen. */
const SAMPLES = 3000;
const INTERVAL_MIN = 100 * MILLISECOND;
const INTERVAL_MAX = SECOND;
/** The series of all nodes together get at most this many points while the time doubles. */
const POINTS_MAX = 10_000;

/** Starts sampling, if the run has sessions or a group has the measure `open-connections`. */
export function sampleConnections(world: World): void {
  const { kernel, measures, nodes } = world;
  const measured = [...world.groups.values()]
    .filter(({ name, model }) => model !== undefined && measures.has(name, OPEN_CONNECTIONS))
    .map(({ name, members }) => ({ members, series: measures.seriesOf(name, OPEN_CONNECTIONS)! }));
  const groups = [...((world.work.sessions as Sessions | undefined)?.groups ?? [])];
  if (measured.length + groups.length === 0) return;
  const tracked = sumOf(measured, ({ members }) => members.length);
  let interval = INTERVAL_MIN;
  let nextPoint = 0;
  const drawn = new Set<number>();
  const event = kernel.handler(() => {
    const from = kernel.now - interval;
    const hasPoint = from >= nextPoint;
    if (hasPoint) nextPoint = from * (1 + tracked / POINTS_MAX);
    for (const [name, group] of groups) {
      const share = group.takeConnected();
      if (share >= 0) measures.seriesOf(name, 'connected')!.addSince(from, share, INTERVAL_MIN);
      group.watch();
    }
    for (const { members, series } of measured)
      for (const id of members) {
        const { listener, mode } = nodes[id]!;
        const peak = (listener as Listener | undefined)?.takePeak() ?? 0;
        if (mode !== 'down' || peak > 0) series.addSince(from, peak, INTERVAL_MIN);
        // A node that is down gets one last point.
        if (!hasPoint || (mode === 'down' && !drawn.delete(id))) continue;
        if (mode !== 'down') drawn.add(id);
        track(world, id, CONNECTIONS_SERIES, mode === 'down' ? 0 : (listener?.count ?? 0));
      }
    interval = Math.min(INTERVAL_MAX, Math.ceil(kernel.now / SAMPLES / INTERVAL_MIN) * INTERVAL_MIN);
    kernel.post(kernel.now + interval, event, 0, 0, undefined);
  });
  kernel.describe(event, { describe: () => 'connections are counted' });
  kernel.post(interval, event, 0, 0, undefined);
}
