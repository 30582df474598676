/** What the heaps of one group share: their steady state, and the record of their live data and their pauses. */

import type { Gauge } from '../../analysis/record/gauge.js';
import type { Clock } from '../../analysis/record/track.js';
import type { PodUse } from '../../analysis/results/pods.js';
import type { GcPause } from '../../analysis/run-record.js';
import { put } from '../../kernel/collect.js';
import { type Duration, MILLISECOND, SECOND } from '../../kernel/time.js';
import { type Collection, type HeapSpec, isExhausted } from './heap.js';
import {
  ALIKE,
  type HeapCycle,
  heapCycleOf,
  type LongestPause,
  lengthOf,
  longestPauseIn,
} from './heap-cycle.js';

/** Shorter pauses hardly explain a failure, so they are only measured. */
const LISTED_PAUSE_MIN: Duration = 50 * MILLISECOND;
const LISTED_PAUSES_MAX = 10_000;

/** All digits of a number. */
const EXACT = 17;

export class GroupHeaps {
  readonly pauses: GcPause[] = [];
  private cycle: HeapCycle | undefined = undefined;
  private readonly gauges = new Map<string, Gauge>();
  private readonly working = new Set<string>();
  private count = 0;
  /** The sum of the live bytes at the end of each piece of work. */
  private liveSum = 0;
  private readonly longestByLive = new Map<number, LongestPause | undefined>();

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

  /** The longest pause of a heap with the mean live data so far. Fewer digits of that mean need fewer cycles. */
  longest(digits = 2): LongestPause | undefined {
    const { spec, longestByLive: known } = this;
    if (this.count === 0) return undefined;
    const live = Number((this.liveSum / this.count).toPrecision(digits));
    if (!known.has(live)) {
      const cycle = isExhausted(spec, live) ? [] : heapCycleOf(spec, live);
      known.set(live, cycle.length > 0 ? longestPauseIn(cycle, this.limits.cpu) : undefined);
    }
    return known.get(live);
  }

  isLongest(collection: Collection): boolean {
    return lengthOf(collection, this.limits.cpu) >= ALIKE * (this.longest()?.length ?? Infinity);
  }

  /** The longest pauses of one node per ns. */
  longestRate(): number {
    const { spec, count, working, clock } = this;
    return (
      (count * spec.allocation) /
        (clock.now * (this.longest(EXACT)?.everyBytes ?? Infinity) * working.size) || 0
    );
  }

  record(): Omit<NonNullable<NonNullable<PodUse['memory']>['heap']>, 'peaks'> {
    const longest = this.longest(EXACT);
    const every_s = 1 / this.longestRate() / SECOND;
    return {
      limit_bytes: this.spec.limit,
      ...(longest && {
        longestPause: { pause_s: longest.length / SECOND, every_s, nodes: this.working.size },
      }),
    };
  }
}
