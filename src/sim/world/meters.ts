/** Implements `ctx.meter`: adds up what the nodes of a group report about one resource. */

import { emptyResource, type ResourceMetrics } from '../../analysis/metrics/resource.js';
import type { Windowed } from '../../analysis/metrics/windows.js';
import type { Allowance } from '../../analysis/record/allowance.js';
import { type Gauge, windowTotals } from '../../analysis/record/gauge.js';
import { cellAt, type Grid } from '../../analysis/record/grid.js';
import type { SeriesRecorder } from '../../analysis/record/recorder.js';
import { put, sumOf } from '../../kernel/collect.js';
import { Fifo } from '../../kernel/fifo.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import type { NodeId } from '../../model/message.js';
import type { Meter, MeterSpec } from '../../model/meter.js';

export interface Timing extends Windowed {
  readonly warmUp: Instant;
  readonly clock: { readonly now: Instant };
}

interface MeteredNode {
  readonly id: NodeId;
  readonly name: string;
  readonly group: {
    readonly name: string;
    readonly members: readonly NodeId[];
    readonly changes?: { meanSize(): number; keepsNodes(): boolean } | undefined;
  };
}

/** Maximum number of keys per resource. Beyond it, the less busy half of the keys is discarded. */
const KEYS_MAX = 20_000;
/**
 * After keys have been discarded, only one use in this many adds its key to the table. A busy key still enters soon
 * ("sample and hold", Estan and Varghese, 2002). The number is prime, so that it rarely matches a periodic load.
 */
const SAMPLE_INTERVAL = 31;

export const DISK: MeterSpec = { name: 'disk', capacity: 1 };

export class Meters {
  readonly timing: Timing;
  private readonly totals = new Map<string, Total>();
  private readonly byNode = new Map<NodeId, Map<string, NodeMeter>>();

  constructor(private readonly recorder: SeriesRecorder) {
    const { warmUp, duration, step } = recorder.grid;
    this.timing = { warmUp, duration, step, clock: recorder.clock };
  }

  /**
   * Returns a node's meter for a resource. The group's first `spec` with a given name applies to all its nodes.
   * `instance` distinguishes resources of one node that have the same name, such as its links to the members of a
   * group.
   */
  of(
    { id, name: node, group }: MeteredNode,
    spec: MeterSpec & { readonly isShare?: true },
    instance = 0,
  ): NodeMeter {
    const own = this.byNode.get(id) ?? put(this.byNode, id, new Map<string, NodeMeter>());
    const name = instance === 0 ? spec.name : `${spec.name}\n${instance}`;
    const known = own.get(name);
    if (known !== undefined) return known;
    const key = `${group.name}.${spec.name}`;
    const total =
      this.totals.get(key) ?? put(this.totals, key, new Total(group, spec, this.timing, this.recorder.grid));
    const { isRate, capacity } = total.metrics;
    const series = {
      group: group.name,
      name: spec.partOf ?? spec.name,
      kind: isRate ? 'rate' : 'units',
      queueLimit: spec.queueLimit,
      isShare: spec.isShare,
    } as const;
    const gauge = this.recorder.gauge(series, spec.partOf ? spec.name : node, capacity);
    const meter = new NodeMeter(total, gauge, () =>
      this.recorder.allowance(node, `${spec.name} burst`, instance),
    );
    total.nodes.push(meter);
    return put(own, name, meter);
  }

  /** The present queue length of a node's meter, by default of its first. */
  queueLength(node: NodeId, name?: string): number {
    const own = this.byNode.get(node);
    return (name === undefined ? own?.values().next().value : own?.get(name))?.length ?? 0;
  }

  /** The requests and messages that wait at a node's meters, or `undefined` if it has no meter. */
  backlog(node: NodeId): number | undefined {
    const own = this.byNode.get(node);
    return own && sumOf([...own.values()], ({ total, length }) => (total.isInternal ? 0 : length));
  }

  /** The present queue length of all meters together. */
  queued(): number {
    let sum = 0;
    for (const { nodes } of this.totals.values()) for (const { length } of nodes) sum += length;
    return sum;
  }

  crash(node: NodeId): void {
    for (const meter of this.byNode.get(node)?.values() ?? []) meter.crash();
  }

  /** Called once, after the run. */
  results(): readonly ResourceMetrics[] {
    return Array.from(this.totals.values(), (total) => total.result());
  }
}

/** One resource of all nodes of a group. */
class Total {
  readonly metrics: ResourceMetrics;
  readonly nodes: NodeMeter[] = [];
  readonly isInternal: boolean;
  /** The integral of the units in use over time, for each key. `busiestKey` is the largest of these integrals. */
  private keys = new Map<string | number, number>();
  private busiestKey = 0;
  /** The number of uses of keys that were not in the table. Counting starts when keys are first discarded. */
  private misses: number | undefined = undefined;
  /** The same integrals in each of the two latest cells of the grid. */
  private readonly keysByCell = new Map<number, Map<string | number, number>>();
  /** The largest integral among the keys of each class. */
  private readonly classes = new Map<string, number>();

  constructor(
    private readonly group: MeteredNode['group'],
    { name, capacity = Infinity, rate, isInternal, keyClass, queueLimit }: MeterSpec,
    readonly timing: Timing,
    private readonly grid: Grid,
  ) {
    this.isInternal = isInternal === true;
    this.metrics = emptyResource({
      group: group.name,
      name,
      capacity: rate ?? capacity,
      isRate: rate !== undefined,
      keyClass,
      queueLimit,
    });
  }

  isMeasured(at = this.timing.clock.now): boolean {
    return at >= this.timing.warmUp && at < this.timing.duration;
  }

  /** The part of an interval that is in the measured period. */
  measured(from: Instant, to: Instant): Duration {
    return Math.max(0, Math.min(to, this.timing.duration) - Math.max(from, this.timing.warmUp));
  }

  /** Adds `area` to the use of a key in the cell of the instant `at`. */
  creditCell(gauge: Gauge, at: Instant, area: number, key: string | number): void {
    const { keysByCell } = this;
    const index = cellAt(this.grid, at);
    if (!keysByCell.has(index))
      for (const each of keysByCell.keys()) if (each < index - 1) keysByCell.delete(each);
    const keys = keysByCell.get(index) ?? put(keysByCell, index, new Map<string | number, number>());
    const sum = (keys.get(key) ?? 0) + area;
    if (sum > area || keys.size < KEYS_MAX) keys.set(key, sum);
    const cell = gauge.at(at);
    if (sum > cell.busiestKey) cell.busiestKey = sum;
  }

  /** Adds `area`, the measured integral of the units in use, to the total of a key. Returns false if the key is not sampled. */
  credit(area: number, key: string | number, keyClass?: string): boolean {
    const known = this.keys.get(key);
    if (known === undefined && this.misses !== undefined && ++this.misses % SAMPLE_INTERVAL !== 0)
      return false;
    const sum = (known ?? 0) + area;
    this.keys.set(key, sum);
    if (sum > this.busiestKey) this.busiestKey = sum;
    if (keyClass !== undefined && sum > (this.classes.get(keyClass) ?? 0)) this.classes.set(keyClass, sum);
    if (this.keys.size <= KEYS_MAX) return true;
    const median = Float64Array.from(this.keys.values()).sort()[KEYS_MAX / 2]!;
    const kept = new Map<string | number, number>();
    for (const [each, busy] of this.keys) if (busy > median) kept.set(each, busy);
    this.keys = kept;
    this.misses ??= 0;
    return true;
  }

  result(): ResourceMetrics {
    const { metrics, nodes, busiestKey } = this;
    const { clock, warmUp, duration } = this.timing;
    const all = nodes.map((node) => node.busyArea());
    const size = this.group.changes?.meanSize();
    const mean = sumOf(all) / (size || Math.max(this.group.members.length, nodes.length));
    // In a group that changes size, the node with the largest total is merely the one that has existed longest.
    const isAveraged = this.group.changes?.keepsNodes() === false;
    const areas = size === undefined ? all : isAveraged ? [mean] : [mean, ...all];
    const gauges = nodes.map(({ gauge }) => gauge);
    const measured = windowTotals(this.grid, gauges, warmUp);
    const total = (field: 'offered' | 'completed' | 'rejected' | 'waiting') =>
      sumOf(measured, (window) => window[field]);
    return {
      ...metrics,
      offered: total('offered'),
      completed: total('completed'),
      rejected: total('rejected'),
      waiting: total('waiting'),
      windows: (warmUp === 0 ? measured : windowTotals(this.grid, gauges)).map(
        ({ waiting, busy, offered, completed }, i) => ({
          waiting,
          busy,
          offered,
          completed,
          dropped: measured[i]!.rejected,
        }),
      ),
      ...(isAveraged && busiestKey === 0 && { isAveraged }),
      ...(metrics.spare !== undefined && { spare: metrics.spare / nodes.length / metrics.capacity }),
      time: Math.max(0, Math.min(clock.now, duration) - warmUp),
      busy: Math.max(mean, busiestKey) / metrics.capacity,
      busiest: areas.reduce((most, each) => Math.max(most, each), busiestKey) / metrics.capacity,
      ...(this.classes.size > 0 && {
        busiestByClass: new Map(Array.from(this.classes, ([name, area]) => [name, area / metrics.capacity])),
      }),
    };
  }
}

export class NodeMeter implements Meter {
  length = 0;
  private units = 0;
  /** The integral of the units in use over the measured time, up to `since`. */
  private area = 0;
  private since: Instant = 0;
  private allowance: Allowance | undefined = undefined;
  /** When each piece of scheduled work ends. */
  private ends: Fifo<Instant> | undefined = undefined;

  constructor(
    readonly total: Total,
    readonly gauge: Gauge,
    private readonly createAllowance: () => Allowance,
  ) {}

  offered(count = 1): void {
    this.gauge.current().offered += count;
  }

  completed(count = 1, key: string | number = ''): void {
    const { total, gauge } = this;
    const cell = gauge.current();
    cell.completed += count;
    if (!total.metrics.isRate) return;
    cell.busy += count * SECOND;
    cell.present += count * SECOND;
    if (!total.isMeasured() || total.credit(count * SECOND, key))
      total.creditCell(gauge, total.timing.clock.now, count * SECOND, key);
  }

  rejected(count = 1): void {
    this.gauge.current().rejected += count;
  }

  spent(share: number, restoredIn: Duration): void {
    this.allowance ??= this.createAllowance();
    this.allowance.spent(share, restoredIn);
  }

  queued(length: number): void {
    if (length !== this.length) this.change(this.total.timing.clock.now, length, this.units);
  }

  inUse(units: number): void {
    if (units !== this.units) this.change(this.total.timing.clock.now, this.length, units);
  }

  held(duration: Duration, key: string | number, keyClass?: string): void {
    const { total } = this;
    const { now } = total.timing.clock;
    const measured = total.measured(now - duration, now);
    this.gauge.add(now - duration, now, 1);
    if (measured > 0 && !total.credit(measured, key, keyClass)) return;
    for (let at = Math.max(0, now - duration); at < now; ) {
      const until = Math.min(now, this.gauge.borderAfter(at));
      total.creditCell(this.gauge, at, until - at, key);
      at = until;
    }
  }

  /** Records that a share of one unit was occupied but empty during the last `duration`. */
  spare(duration: Duration, share: number): void {
    const { metrics, timing } = this.total;
    const { now } = timing.clock;
    metrics.spare = (metrics.spare ?? 0) + this.total.measured(now - duration, now) * share;
  }

  /** Adds the use of one unit for `duration` to this node's utilisation. */
  charge(duration: Duration): void {
    const { now } = this.total.timing.clock;
    this.gauge.add(now - duration, now, 1);
    this.area += this.total.measured(now - duration, now);
  }

  /**
   * Records work that arrives now at a single FIFO server and ends at `end`. Use this instead of the meter's other
   * methods.
   */
  scheduled(end: Instant): void {
    this.ends ??= new Fifo();
    this.catchUp();
    this.offered();
    this.ends.push(end);
    this.change(this.total.timing.clock.now, this.ends.length - 1, 1);
  }

  crash(): void {
    this.catchUp();
    this.ends?.clear();
    this.allowance?.reset();
    this.change(this.total.timing.clock.now, 0, 0);
  }

  busyArea(): number {
    this.catchUp();
    this.change(this.total.timing.clock.now, this.length, this.units);
    return this.area;
  }

  /** Completes the scheduled work that has ended by now. */
  private catchUp(): void {
    const { ends, total } = this;
    while (ends?.first !== undefined && ends.first <= total.timing.clock.now) {
      const end = ends.shift()!;
      this.gauge.at(end).completed++;
      this.change(end, Math.max(0, ends.length - 1), Math.min(1, ends.length));
    }
  }

  private change(at: Instant, length: number, units: number): void {
    if (this.units > 0) this.area += this.units * this.total.measured(this.since, at);
    this.gauge.set(units, length, at);
    this.since = at;
    this.length = length;
    this.units = units;
  }
}
