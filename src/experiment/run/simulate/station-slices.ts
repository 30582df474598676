/** Records the time slices for a bound on a resource, and forwards every event to the resource's usual observer. */

import type { Slices } from '../../../analysis/metrics/slices.js';
import type { Visit } from '../../../analysis/metrics/station/recorder.js';
import type { Bound } from '../../../scenario/expectations/bound.js';
import { isOfMeasure } from '../../../scenario/expectations/metrics.js';
import type { StationWatch, TimeSource } from '../../../sim/world/resource/watch.js';

export interface StationFeed extends StationWatch {
  /** Called at the end of the run. */
  finish(): void;
}

export function stationFeed(
  watch: StationWatch,
  clock: TimeSource,
  bound: Bound,
  slices: Slices,
): StationFeed {
  const { metric, operation, station } = bound;
  const { kind } = metric;
  const isLevel = kind === 'utilisation' || kind === 'queue';
  /** The number of requests that have not left yet, indexed by the slice in which they arrived. */
  const open = new Float64Array(slices.length);
  let [servers, level, since] = [0, 0, 0];
  const count = (at: number, change: number) => {
    const slice = slices.sliceOf(at);
    if (slice >= 0) open[slice]! += change;
  };
  const integrate = () => {
    slices.addLevel(since, clock.now, level);
    since = clock.now;
  };
  const add = ({ arrivedAt, served, delayed }: Visit, isServed: boolean) => {
    if (kind === 'dropped') slices.add(arrivedAt, Number(!isServed));
    else if (kind === 'delayed') slices.add(arrivedAt, Number(delayed));
    else if (isServed && kind === 'throughput') slices.add(clock.now, 1);
    else if (isServed && !isLevel)
      slices.add(arrivedAt, clock.now - arrivedAt - (station!.statistic === 'wait' ? served : 0));
  };
  return {
    get window() {
      return watch.window;
    },
    join(more) {
      watch.join(more);
      servers += more;
    },
    begin: () => watch.begin(),
    end: () => watch.end(),
    foundFull: () => watch.foundFull(),
    shift(waiting, busy, present) {
      watch.shift(waiting, busy, present);
      if (!isLevel) return;
      integrate();
      level += kind === 'queue' ? waiting : busy;
    },
    arrived() {
      watch.arrived();
      count(clock.now, 1);
    },
    refused(why) {
      watch.refused(why);
      count(clock.now, -1);
      if (kind === 'dropped') slices.add(clock.now, 1);
    },
    left(visit, why) {
      watch.left(visit, why);
      if (visit.counted) count(visit.arrivedAt, -1);
      if (operation === undefined || visit.class === operation) add(visit, why === undefined);
      // A level, such as utilisation, has no individual samples, so the requests are counted as its checks.
      const slice = isLevel ? slices.sliceOf(visit.arrivedAt) : -1;
      if (slice >= 0) slices.count[slice]!++;
    },
    finish() {
      if (isLevel) integrate();
      if (kind === 'utilisation') for (let i = 0; i < slices.length; i++) slices.sum[i]! /= servers;
      // The utilisation of unlimited servers is undefined.
      if (kind === 'utilisation' && servers === Infinity) slices.count.fill(0);
      // The class of a request is not known before it leaves.
      if (!isOfMeasure(metric) || operation !== undefined) return;
      open.forEach((left, slice) => {
        for (let i = 0; i < left; i++) slices.add(slices.startOf(slice) + 1, Infinity);
      });
    },
  };
}
