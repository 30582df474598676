/** Records the size of a group over time, in bounded memory. */

import { pooledUsage, type VersionUsage } from '../../analysis/metrics/station.js';
import { type Grid, measuredPeriod, type Period, windowsIn } from '../../analysis/record/grid.js';
import { numbers, Track } from '../../analysis/record/track.js';
import type { DeploymentRecord, Sizes } from '../../analysis/run-record.js';
import type { Instant } from '../../kernel/time.js';
import type { World } from '../world/world.js';
import type { Pod } from './pod.js';

const KEYS = ['desired', 'ready', 'up', 'billed'] as const;
const CHANGES_MAX = 10_000;

const zeros = () => ({ desired: 0, ready: 0, up: 0, billed: 0 });

/** The time integrals of the sizes, their extremes, and the instant of their last change. */
const SIZES = numbers(() => ({ ...zeros(), readyMin: Infinity, readyMax: 0, peak: 0, changedAt: 0 }), {
  readyMin: Math.min,
  readyMax: Math.max,
  peak: Math.max,
  changedAt: Math.max,
});

export class SizeRecorder {
  private sizes: Sizes = zeros();
  /** The sizes before the instant of the last change. */
  private before: Sizes = zeros();
  private since: Instant = 0;
  private readonly track;
  readonly usage: UsageRecorder | undefined;
  private readonly changes: DeploymentRecord['changes'][number][] = [];
  private readonly readiness: DeploymentRecord['readiness'][number][] = [];

  constructor(
    private readonly world: World,
    private readonly group: string,
    hasVersions: boolean,
  ) {
    this.track = new Track(world.recorder, SIZES);
    this.usage = hasVersions ? new UsageRecorder(world) : undefined;
  }

  set(desired: number, pods: ReadonlyMap<unknown, Pod>, needsMachine: boolean): void {
    const sizes = sizesOf(desired, pods.values(), this.world, needsMachine);
    this.usage?.set(pods.values());
    const {
      recorder,
      kernel: { now },
    } = this.world;
    if (now > this.since) this.before = this.sizes;
    this.writeUntilNow();
    recorder.scaled(this.group, 'desired nodes', this.before.desired, desired);
    recorder.scaled(this.group, 'ready nodes', this.before.ready, sizes.ready);
    if (sizes.desired !== this.changes.at(-1)?.desired && this.changes.length < CHANGES_MAX)
      this.changes.push({ at: now, desired: sizes.desired });
    if (sizes.ready !== this.readiness.at(-1)?.ready && this.readiness.length < CHANGES_MAX)
      this.readiness.push({ at: now, ready: sizes.ready });
    if (KEYS.some((key) => sizes[key] !== this.sizes[key])) this.track.at(now).changedAt = now;
    this.since = now;
    this.sizes = sizes;
  }

  private writeUntilNow(): void {
    const { sizes } = this;
    this.track.spread(this.since, this.world.kernel.now, (cell, from, to) => {
      for (const key of KEYS) cell[key] += sizes[key] * (to - from);
      cell.readyMin = Math.min(cell.readyMin, sizes.ready);
      cell.readyMax = Math.max(cell.readyMax, sizes.ready);
      cell.peak = Math.max(cell.peak, sizes.billed);
    });
  }

  /** Call it once in each reading. */
  record(
    grid: Grid,
    { created, starts }: Pick<DeploymentRecord, 'created' | 'starts'>,
    keepsNodes: boolean,
  ): DeploymentRecord {
    this.writeUntilNow();
    const period = measuredPeriod(grid);
    const { readyMin, readyMax, peak, changedAt, ...measured } = this.track.total(period);
    const time = Math.min(this.world.kernel.now, period.to) - period.from;
    return {
      group: this.group,
      measured,
      windows: windowsIn(grid).map((window) => this.track.total(window)),
      changes: this.changes.filter(({ at }) => at < period.to),
      readiness: this.readiness.filter(({ at }) => at < period.to),
      readyMin: Math.min(readyMin, readyMax),
      readyMax,
      peak,
      created,
      starts,
      keepsNodes,
      hasChanged: changedAt > period.from,
      meanUp: time > 0 ? measured.up / time : this.sizes.up,
      ...(this.usage && { usage: this.usage.record(period) }),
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
  /** The ready pods, each with the busy times of its resources in the cell of `since`, up to that instant. */
  private ready: readonly { readonly pod: Pod; readonly before: readonly number[] }[] = [];
  private readonly track: Track<{ all: readonly VersionUsage[] }>;

  constructor(private readonly world: World) {
    this.track = new Track(world.recorder, { create: () => ({ all: [] }), merge: addUsage });
  }

  /** Must be called whenever the set of pods that callers know changes. */
  set(pods: Iterable<Pod>): void {
    for (const { pod } of this.ready) for (const station of this.stationsOf(pod)) station.settle();
    this.writeUntilNow();
    this.since = this.world.kernel.now;
    this.ready = [...pods]
      .filter(({ node }) => this.world.nodes[node]!.isListed)
      .map((pod) => ({
        pod,
        before: this.stationsOf(pod).map((station) => station.settle().current().busy),
      }));
  }

  record(period: Period): readonly VersionUsage[] {
    this.writeUntilNow();
    return this.track.total(period).all;
  }

  private writeUntilNow(): void {
    const { since, ready } = this;
    this.track.spread(since, this.world.kernel.now, (cell, from, to) => {
      const all = ready.flatMap(({ pod, before }) =>
        this.stationsOf(pod).map(({ name, gauge }, i) => ({
          version: pod.version,
          ready: ready.length,
          resource: name,
          busy: gauge.settle().at(from).busy - (from === since ? (before[i] ?? 0) : 0),
          capacity: gauge.capacity * (to - from),
        })),
      );
      addUsage(cell, { all });
    });
  }

  private stationsOf({ node }: Pod) {
    return this.world.nodes[node]!.stations?.filter(({ gauge }) => gauge.capacity < Infinity) ?? [];
  }
}

function addUsage(into: { all: readonly VersionUsage[] }, { all }: typeof into): void {
  into.all = pooledUsage([...into.all, ...all]);
}
