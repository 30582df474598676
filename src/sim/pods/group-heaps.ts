/** What the heaps of one group share: their steady state, and the record of their live data and their pauses. */

import type { Gauge } from '../../analysis/record/gauge.js';
import type { Clock } from '../../analysis/record/track.js';
import type { PodUse } from '../../analysis/results/pods.js';
import type { GcPause } from '../../analysis/run-record.js';
import { put } from '../../kernel/collect.js';
import { type Duration, MILLISECOND, SECOND } from '../../kernel/time.js';
import { type HeapSpec, isExhausted } from './heap.js';
import { type HeapCycle, heapCycleOf, longestPauseIn } from './heap-cycle.js';

/** Shorter pauses hardly explain a failure, so they are only measured. */
const LISTED_PAUSE_MIN: Duration = 50 * MILLISECOND;
const LISTED_PAUSES_MAX = 10_000;

export class GroupHeaps {
  readonly pauses: GcPause[] = [];
  private cycle: HeapCycle | undefined = undefined;
  private readonly gauges = new Map<string, Gauge>();
  private readonly working = new Set<string>();
  private count = 0;
  /** The sum of the live bytes at the end of each piece of work. */
  private liveSum = 0;

  /** @param limits those of each node, in cores and bytes, or `Infinity` */
  constructor(
    readonly spec: HeapSpec,
    readonly limits: { readonly cpu: number; readonly memory: number },
    private readonly clock: Clock,
    private readonly gaugeOf: (node: string) => Gauge,
  ) {}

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
  }

  served(count: number, live: number): void {
    this.count += count;
    this.liveSum += count * live;
  }

  /** Adds the pauses that are long enough to a list, and returns it. */
  paused(pauses: readonly GcPause[], list = this.pauses): GcPause[] {
    for (const pause of pauses)
      if (pause.to - pause.from >= LISTED_PAUSE_MIN && list.length < LISTED_PAUSES_MAX) list.push(pause);
    return list;
  }

  record(): Omit<NonNullable<NonNullable<PodUse['memory']>['heap']>, 'peaks'> {
    const { spec, count, working } = this;
    const common = { limit_bytes: spec.limit };
    const live = this.liveSum / count;
    if (count === 0 || isExhausted(spec, live)) return common;
    const { length, everyBytes } = longestPauseIn(heapCycleOf(spec, live), this.limits.cpu);
    const every = (this.clock.now * everyBytes * working.size) / (count * spec.allocation);
    return {
      ...common,
      longestPause: { pause_s: length / SECOND, every_s: every / SECOND, nodes: working.size },
    };
  }
}
