/** Tracks the usage of one node's limited resource over time, such as its threads, cores or connection pool. */

import type { ResourceMetrics } from '../../analysis/results/system.js';
import { sumOf } from '../../kernel/collect.js';
import type { Instant } from '../../kernel/time.js';
import { addValue, createSeries, type Period, ratio, type Series, WINDOWS, windowAt } from './series.js';

const NOT_USED = new Float64Array(0);

export class Gauge {
  busy = 0;
  private waiting = 0;
  /** Integrals over the measured time, in ns. */
  busyTime = 0;
  waitingTime = 0;
  fullTime = 0;
  waitingMax = 0;
  /** Each window's sum is the time spent saturated, and its peak is the longest queue. */
  readonly full: Series;
  /**
   * The values of an adaptive limit over time. After the run, the gauge's `size` is the limit's mean over the measured
   * period.
   */
  sizes: Series | undefined = undefined;
  /** Whether the resource has no queue, and has rejected work. */
  blocks = false;
  /** The periods in which the node was down. */
  readonly downtimes: { readonly from: Instant; to: Instant }[] = [];
  /** The time integrals of the utilisation and of the queue length in each window of `full`. Empty until first use. */
  used = NOT_USED;
  queued = NOT_USED;
  private sizeTime = 0;
  private changedAt: Instant = 0;
  private fullSince: Instant | undefined = undefined;

  /** @param size 0 for a queue without servers, which counts as full while it is not empty */
  constructor(
    readonly node: string,
    readonly name: string,
    public size: number,
    private readonly period: Period,
    /** The name in `Result.resources`. */
    readonly resource = name,
  ) {
    this.full = createSeries(period);
  }

  shift(now: Instant, waiting: number, busy: number): void {
    if (now > this.changedAt) this.advance(Math.min(now, this.period.duration));
    this.waiting += waiting;
    this.busy += busy;
  }

  resize(now: Instant, size: number): void {
    this.shift(now, 0, 0);
    if (now < this.period.duration) this.size = size;
    this.sizes ??= createSeries(this.period);
    addValue(this.sizes, now, size);
  }

  /** For how long the node was down between two instants. */
  downtime(from: Instant, to: Instant): number {
    return sumOf(this.downtimes, (down) => Math.max(0, Math.min(to, down.to) - Math.max(from, down.from)));
  }

  /** Finishes the series at the end of the run. Each window is weighted by its duration. */
  close(end: Instant): void {
    this.advance(end);
    const { full, period } = this;
    if (this.sizes !== undefined && end > period.warmUp) this.size = this.sizeTime / (end - period.warmUp);
    if (full.windows.length === 0) return;
    for (let at = 0; at < end; at += full.width) windowAt(full, at)!.weight = Math.min(full.width, end - at);
  }

  private advance(to: Instant): void {
    const { changedAt: from, full, waiting, busy, size } = this;
    const measured = Math.max(0, to - Math.max(from, this.period.warmUp));
    this.changedAt = to;
    this.busyTime += measured * Math.min(busy, size);
    this.sizeTime += measured * size;
    this.waitingTime += measured * waiting;
    if (measured > 0) this.waitingMax = Math.max(this.waitingMax, waiting);
    this.fullSince = busy < size || busy + waiting === 0 ? undefined : (this.fullSince ?? from);
    if (busy + waiting === 0) return;
    if (this.fullSince !== undefined) this.fullTime += measured;
    if (this.used === NOT_USED)
      [this.used, this.queued] = [new Float64Array(WINDOWS), new Float64Array(WINDOWS)];
    const utilisation = ratio(Math.min(busy, size), size);
    for (let at = from; at < to; ) {
      const index = Math.floor(at / full.width);
      const next = Math.min(to, (index + 1) * full.width);
      this.used[index]! += (next - at) * utilisation;
      this.queued[index]! += (next - at) * waiting;
      if (this.fullSince !== undefined) {
        const window = windowAt(full, at)!;
        window.sum += next - at;
        window.peak = Math.max(window.peak, waiting);
        window.onset ??= this.fullSince;
      }
      at = next;
    }
  }
}

/**
 * The metrics of the same resource on one or more nodes. `time`: the measured time, ns. `meanSize`: the mean number of
 * nodes, if their group changes size.
 */
export function resourceMetrics(gauges: readonly Gauge[], time: number, meanSize?: number): ResourceMetrics {
  const count = gauges.length * (meanSize ? meanSize / new Set(gauges.map(({ node }) => node)).size : 1);
  const { name } = gauges[0]!;
  const mean = (of: (gauge: Gauge) => number) => ratio(sumOf(gauges, of), time);
  return {
    name,
    size: Math.round(sumOf(gauges, ({ size }) => size) / gauges.length),
    utilisation: mean((gauge) => ratio(gauge.busyTime, gauge.size)) / count,
    saturation: mean((gauge) => gauge.fullTime) / count,
    queue: mean((gauge) => gauge.waitingTime),
    queueMax: gauges.reduce((most, gauge) => Math.max(most, gauge.waitingMax), 0),
  };
}
