/** What the heaps of one group share: their steady state, and the record of their live data and their pauses. */
import { windowCount, windowOf } from '../../analysis/metrics/windows.js';
import type { Gauge } from '../../analysis/record/gauge.js';
import type { PodUse } from '../../analysis/results/pods.js';
import type { GcPause } from '../../analysis/run-record.js';
import { put } from '../../kernel/collect.js';
import { type Duration, MILLISECOND, SECOND } from '../../kernel/time.js';
import type { Timing } from '../world/meters.js';
import { type HeapSpec, isExhausted } from './heap.js';
import { type HeapCycle, heapCycleOf, longestPauseIn } from './heap-cycle.js';

/** Shorter pauses hardly explain a failure, so they are only measured. */
const LISTED_PAUSE_MIN: Duration = 50 * MILLISECOND;
const LISTED_PAUSES_MAX = 10_000;

export class GroupHeaps {
  readonly pauses: GcPause[] = [];
  private cycle: HeapCycle | undefined = undefined;
  private readonly peaks: number[];
  private readonly gauges = new Map<string, Gauge>();
  private readonly working = new Set<string>();
  private count = 0;
  /** The sum of the live bytes at the end of each piece of work. */
  private liveSum = 0;

  /** @param limits those of each node, in cores and bytes, or `Infinity` */
  constructor(
    readonly spec: HeapSpec,
    readonly limits: { readonly cpu: number; readonly memory: number },
    private readonly timing: Timing,
    private readonly gaugeOf: (node: string) => Gauge,
  ) {
    this.peaks = Array.from({ length: windowCount(timing) }, () => 0);
  }

  /** The cycle for the live data of the first node that asks. */
  steadyCycle(live: number): HeapCycle {
    this.cycle ??= heapCycleOf(this.spec, live);
    return this.cycle;
  }

  started(node: string): void {
    this.working.add(node);
  }

  holds(node: string, live: number): void {
    (this.gauges.get(node) ?? put(this.gauges, node, this.gaugeOf(node))).set(live);
    const window = windowOf(this.timing, this.timing.clock.now);
    if (live > this.peaks[window]!) this.peaks[window] = live;
  }

  served(count: number, live: number): void {
    this.count += count;
    this.liveSum += count * live;
  }

  paused(pause: GcPause): void {
    if (pause.to - pause.from >= LISTED_PAUSE_MIN && this.pauses.length < LISTED_PAUSES_MAX)
      this.pauses.push(pause);
  }

  record(): NonNullable<NonNullable<PodUse['memory']>['heap']> {
    const { spec, count, working } = this;
    const common = { limit_bytes: spec.limit, peaks: this.peaks.map((each) => Math.ceil(each) || null) };
    const live = this.liveSum / count;
    if (count === 0 || isExhausted(spec, live)) return common;
    const { length, everyBytes } = longestPauseIn(heapCycleOf(spec, live), this.limits.cpu);
    const every = (this.timing.clock.now * everyBytes * working.size) / (count * spec.allocation);
    return {
      ...common,
      longestPause: { pause_s: length / SECOND, every_s: every / SECOND, nodes: working.size },
    };
  }
}
