/** Adds up the memory of the nodes of one group over time. */
import { emptyResource, type ResourceMetrics } from '../../analysis/metrics/resource.js';
import { windowCount } from '../../analysis/metrics/windows.js';
import { type Instant, SECOND } from '../../kernel/time.js';
import type { Timing } from '../world/meters.js';

/** `area` is the time integral of the bytes, and `time` that of the number of running nodes. */
interface Period {
  area: number;
  time: number;
  peak: number;
}

const emptyPeriod = (): Period => ({ area: 0, time: 0, peak: 0 });

export class MemoryUsage {
  private readonly measured = emptyPeriod();
  private readonly windows: readonly Period[];

  constructor(private readonly timing: Timing) {
    this.windows = Array.from({ length: windowCount(timing) }, emptyPeriod);
  }

  /** Records that a node used `bytes` at `from`, and then `slope` more per ns until `to`. */
  add(from: Instant, to: Instant, bytes: number, slope: number): void {
    const { step, warmUp, duration } = this.timing;
    const end = Math.min(to, duration);
    for (let at = from; at < end; ) {
      const index = Math.floor(at / step);
      const until = Math.min(end, (index + 1) * step, at < warmUp ? warmUp : end);
      const peak = bytes + slope * (until - from);
      const mean = peak - (slope * (until - at)) / 2;
      addTo(this.windows[index]!, until - at, mean, peak);
      if (at >= warmUp) addTo(this.measured, until - at, mean, peak);
      at = until;
    }
  }

  course() {
    const { measured, windows, timing } = this;
    return {
      peak_bytes: Math.ceil(measured.peak),
      step_s: timing.step / SECOND,
      peaks: windows.map(({ peak, time }) => (time === 0 ? null : Math.ceil(peak))),
    };
  }

  /** The memory as a resource. Its utilisation is the mean share of the limit that a running node uses. */
  resource(group: string, limit: number): ResourceMetrics {
    const { clock, warmUp, duration, step } = this.timing;
    const meanIn = ({ area, time }: Period) => (time === 0 ? 0 : area / time);
    const time = Math.max(0, Math.min(clock.now, duration) - warmUp);
    const busy = (time * meanIn(this.measured)) / limit;
    return {
      ...emptyResource({ group, name: 'memory', capacity: limit, isRate: false, isMemory: true }),
      time,
      busy,
      busiest: busy,
      windows: this.windows.map((each) => ({ waiting: 0, busy: step * meanIn(each) })),
    };
  }
}

function addTo(period: Period, time: number, mean: number, peak: number): void {
  period.area += mean * time;
  period.time += time;
  if (peak > period.peak) period.peak = peak;
}
