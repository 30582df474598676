/** Records the size of a group over time, in constant memory. */

import type { VersionUsage } from '../../analysis/metrics/station.js';
import { windowCount } from '../../analysis/metrics/windows.js';
import type { DeploymentRecord, Sizes } from '../../analysis/run-record.js';
import type { Instant } from '../../kernel/time.js';
import type { Timing } from '../world/meters.js';
import type { World } from '../world/world.js';
import type { Pod } from './pod.js';

const KEYS = ['desired', 'ready', 'up', 'billed'] as const;
const CHANGES_MAX = 10_000;

const zeros = () => ({ desired: 0, ready: 0, up: 0, billed: 0 });

export class SizeRecorder {
  private sizes: Sizes = zeros();
  /** The sizes before the instant of the last change. */
  private before: Sizes = zeros();
  private changedAt: Instant = 0;
  private since: Instant = 0;
  private readonly measured = zeros();
  private readonly windows;
  private readonly timing: Timing;
  readonly usage: UsageRecorder | undefined;
  private readonly changes: DeploymentRecord['changes'][number][] = [];
  private readonly readiness: DeploymentRecord['readiness'][number][] = [];
  private peak = 0;
  private readyMin = Infinity;
  private readyMax = 0;
  private hasChanged = false;

  constructor(
    private readonly world: World,
    private readonly group: string,
    hasVersions: boolean,
  ) {
    this.timing = world.measures.timing!;
    this.usage = hasVersions ? new UsageRecorder(world) : undefined;
    this.windows = Array.from({ length: windowCount(this.timing) }, zeros);
  }

  set(desired: number, pods: ReadonlyMap<unknown, Pod>, needsMachine: boolean): void {
    const sizes = sizesOf(desired, pods.values(), this.world, needsMachine);
    this.usage?.set(pods.values());
    const { now } = this.timing.clock;
    if (now > this.changedAt) this.before = this.sizes;
    this.changedAt = now;
    this.advance();
    const { recorder } = this.world;
    recorder.scaled(this.group, 'desired nodes', this.before.desired, desired);
    recorder.scaled(this.group, 'ready nodes', this.before.ready, sizes.ready);
    const isDuring = now < this.timing.duration;
    if (isDuring && sizes.desired !== this.changes.at(-1)?.desired && this.changes.length < CHANGES_MAX)
      this.changes.push({ at: now, desired: sizes.desired });
    if (isDuring && sizes.ready !== this.readiness.at(-1)?.ready && this.readiness.length < CHANGES_MAX)
      this.readiness.push({ at: now, ready: sizes.ready });
    if (isDuring) this.peak = Math.max(now <= this.timing.warmUp ? 0 : this.peak, sizes.billed);
    if (isDuring && now > this.timing.warmUp)
      this.hasChanged ||= KEYS.some((key) => sizes[key] !== this.sizes[key]);
    this.sizes = sizes;
  }

  private advance(): void {
    const { step, warmUp, duration, clock } = this.timing;
    for (const end = Math.min(clock.now, duration); this.since < end; ) {
      const index = Math.floor(this.since / step);
      const until = Math.min(end, (index + 1) * step);
      for (const key of KEYS) {
        this.windows[index]![key] += this.sizes[key] * (until - this.since);
        this.measured[key] += this.sizes[key] * Math.max(0, until - Math.max(warmUp, this.since));
      }
      if (until > warmUp) {
        this.readyMin = Math.min(this.readyMin, this.sizes.ready);
        this.readyMax = Math.max(this.readyMax, this.sizes.ready);
      }
      this.since = until;
    }
  }

  /** The mean number of nodes that were up after the warm-up. */
  meanUp(): number {
    this.advance();
    const time = this.since - this.timing.warmUp;
    return time > 0 ? this.measured.up / time : this.sizes.up;
  }

  record(group: string, created: number, keepsNodes: boolean): DeploymentRecord {
    const meanUp = this.meanUp();
    const { measured, windows, changes, readiness, readyMax, peak, hasChanged } = this;
    const readyMin = Math.min(this.readyMin, readyMax);
    const usage = this.usage && { usage: this.usage.record() };
    return {
      group,
      measured,
      windows,
      changes,
      readiness,
      readyMin,
      readyMax,
      peak,
      created,
      keepsNodes,
      hasChanged,
      meanUp,
      ...usage,
    };
  }
}

/** A pod that waits for a machine is not billed. */
function sizesOf(desired: number, pods: Iterable<Pod>, { nodes }: World, needsMachine: boolean): Sizes {
  const sizes = { desired, ready: 0, up: 0, billed: 0 };
  for (const pod of pods) {
    if (pod.phase === 'ready') sizes.ready++;
    if (nodes[pod.node]!.exists) sizes.up++;
    if (pod.host !== undefined || !needsMachine) sizes.billed++;
  }
  return sizes;
}

/** Records the utilisation of each version for each number of ready pods. A pod counts as ready while callers list it. */
class UsageRecorder {
  private since: Instant = 0;
  /** The ready pods, each with the busy times of its resources at `since`. */
  private ready: readonly { readonly pod: Pod; readonly before: readonly number[] }[] = [];
  private readonly sums = new Map<string, VersionUsage>();

  constructor(private readonly world: World) {}

  /** Must be called whenever the set of pods that callers know changes. */
  set(pods: Iterable<Pod>): void {
    const { clock, warmUp, duration } = this.world.measures.timing!;
    const now = Math.max(warmUp, Math.min(clock.now, duration));
    for (const { pod, before } of this.ready)
      for (const [i, station] of this.stationsOf(pod).entries()) {
        const of = { version: pod.version, ready: this.ready.length, resource: station.name };
        const key = JSON.stringify(of);
        const { busy = 0, capacity = 0 } = this.sums.get(key) ?? {};
        this.sums.set(key, {
          ...of,
          busy: busy + station.counters.busyTime() - (before[i] ?? 0),
          capacity: capacity + station.usage().servers * (now - this.since),
        });
      }
    this.since = now;
    this.ready = [...pods]
      .filter(({ node }) => this.world.nodes[node]!.isListed)
      .map((pod) => ({ pod, before: this.stationsOf(pod).map((station) => station.counters.busyTime()) }));
  }

  record(): readonly VersionUsage[] {
    this.set(this.ready.map(({ pod }) => pod));
    return [...this.sums.values()].filter(({ capacity }) => capacity > 0 && capacity < Infinity);
  }

  private stationsOf({ node }: Pod) {
    return this.world.nodes[node]!.stations ?? [];
  }
}
