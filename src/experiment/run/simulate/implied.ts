/** Reads the episodes of a run. One that only timeouts could start gets the latencies of its calls, from which their share follows. */

import { histogramOf } from '../../../analysis/record/durations.js';
import { cellsIn, type Period } from '../../../analysis/record/grid.js';
import type { ImpliedEpisode } from '../../../analysis/record/implied-episodes.js';
import type { TimeSeries } from '../../../analysis/record/time-series.js';
import type { World } from '../../../sim/world/world.js';

export const impliedIn = (
  { episodes }: World,
  { flows, grid }: TimeSeries,
  period: Period,
): ImpliedEpisode[] =>
  episodes.read(period).map((episode) => {
    const { group, threshold, failures } = episode;
    if (failures > 0 || threshold?.timeout === undefined) return episode;
    const cells = flows
      .filter(
        (each) => each.kind === 'edge' && each.group === group && each.part === threshold.timeout!.callee,
      )
      .flatMap((each) => cellsIn(grid, each.cells, period));
    return { ...episode, latencies: histogramOf(cells) };
  });
