/** Implements `ctx.meter`: adds up what the nodes of a group report about one resource. */
import { emptyResource, type ResourceMetrics } from '../../analysis/metrics/resource.js';
import { type Windowed, windowCount, windowOf } from '../../analysis/metrics/windows.js';
import { put } from '../../kernel/collect.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import type { NodeId } from '../../model/message.js';
import type { Meter, MeterSpec } from '../../model/meter.js';

export interface Timing extends Windowed {
  readonly warmUp: Instant;
  readonly clock: { readonly now: Instant };
}

interface MeteredNode {
  readonly id: NodeId;
  readonly group: { readonly name: string; readonly members: readonly NodeId[] };
}

/** Maximum number of keys per resource. Beyond it, the less busy half is forgotten. */
const KEYS_MAX = 20_000;

export class Meters {
  /** Without it, nothing is measured. */
  timing: Timing | undefined = undefined;
  private readonly totals = new Map<string, Total>();
  private readonly byNode = new Map<NodeId, Map<string, NodeMeter>>();

  /** The first `spec` with that name in the group applies. */
  of({ id, group }: MeteredNode, spec: MeterSpec): Meter {
    const own = this.byNode.get(id) ?? put(this.byNode, id, new Map<string, NodeMeter>());
    const known = own.get(spec.name);
    if (known !== undefined) return known;
    const key = `${group.name}.${spec.name}`;
    const total = this.totals.get(key) ?? put(this.totals, key, new Total(group, spec, this.timing ?? NEVER));
    return put(own, spec.name, total.addNode());
  }

  crash(node: NodeId): void {
    for (const meter of this.byNode.get(node)?.values() ?? []) {
      meter.queued(0);
      meter.inUse(0);
    }
  }

  /** Called once, after the run. */
  results(): readonly ResourceMetrics[] {
    return Array.from(this.totals.values(), (total) => total.result());
  }
}

const NEVER: Timing = { duration: 0, warmUp: 0, step: 1, clock: { now: 0 } };

/** One resource of all nodes of a group. */
class Total {
  readonly metrics: ResourceMetrics;
  private readonly nodes: NodeMeter[] = [];
  /** Area of the units in use, by key. */
  private keys = new Map<string | number, number>();
  private waiting = 0;
  private busy = 0;
  private at: Instant = 0;

  constructor(
    private readonly group: MeteredNode['group'],
    { name, capacity = Infinity, rate }: MeterSpec,
    private readonly timing: Timing,
  ) {
    this.metrics = emptyResource({
      group: group.name,
      name,
      capacity: rate ?? capacity,
      isRate: rate !== undefined,
    });
    for (let i = 0; i < windowCount(timing); i++) this.metrics.windows.push({ waiting: 0, busy: 0 });
  }

  addNode(): NodeMeter {
    const meter = new NodeMeter(this);
    this.nodes.push(meter);
    return meter;
  }

  get isMeasuring(): boolean {
    const { clock, warmUp, duration } = this.timing;
    return clock.now >= warmUp && clock.now < duration;
  }

  /** The measured time so far. */
  get measured(): Duration {
    const { clock, warmUp, duration } = this.timing;
    return Math.max(0, Math.min(clock.now, duration) - warmUp);
  }

  /** Adds the areas up to now, and then changes the numbers. */
  shift(waiting: number, busy: number): void {
    const { clock, step, warmUp, duration } = this.timing;
    const now = Math.min(clock.now, duration);
    this.metrics.waiting += this.waiting * Math.max(0, now - Math.max(this.at, warmUp));
    while (this.at < now) {
      const index = Math.floor(this.at / step);
      const until = Math.min(now, (index + 1) * step);
      const window = this.metrics.windows[index]!;
      window.waiting += this.waiting * (until - this.at);
      window.busy += this.busy * (until - this.at);
      this.at = until;
    }
    this.waiting += waiting;
    this.busy += busy;
  }

  /** Adds an area that has ended now to a key. */
  credit(area: number, key: string | number): void {
    const { timing } = this;
    if (timing.clock.now < timing.duration)
      this.metrics.windows[windowOf(timing, timing.clock.now)]!.busy += area;
    if (!this.isMeasuring) return;
    this.keys.set(key, (this.keys.get(key) ?? 0) + area);
    if (this.keys.size > KEYS_MAX)
      this.keys = new Map([...this.keys].sort((a, b) => b[1] - a[1]).slice(0, KEYS_MAX / 2));
  }

  result(): ResourceMetrics {
    this.shift(0, 0);
    const { metrics } = this;
    const areas = this.nodes.map((node) => node.busyArea());
    const most = (all: Iterable<number>) => [...all].reduce((max, each) => Math.max(max, each), 0);
    const ofKeys = most(this.keys.values());
    const mean = areas.reduce((sum, each) => sum + each, 0) / this.group.members.length;
    const [busy, busiest] = [mean, most(areas)].map((area) => Math.max(area, ofKeys) / metrics.capacity);
    return { ...metrics, time: this.measured, busy: busy!, busiest: busiest! };
  }
}

class NodeMeter implements Meter {
  private length = 0;
  private units = 0;
  /** Area of the units in use up to `since`, which is a measured time. */
  private area = 0;
  private since: Duration = 0;

  constructor(private readonly total: Total) {}

  offered(count = 1): void {
    if (this.total.isMeasuring) this.total.metrics.offered += count;
  }

  completed(count = 1, key: string | number = ''): void {
    const { total } = this;
    if (total.isMeasuring) total.metrics.completed += count;
    if (total.metrics.isRate) total.credit(count * SECOND, key);
  }

  rejected(count = 1): void {
    if (this.total.isMeasuring) this.total.metrics.rejected += count;
  }

  queued(length: number): void {
    if (length === this.length) return;
    this.total.shift(length - this.length, 0);
    this.length = length;
  }

  inUse(units: number): void {
    if (units === this.units) return;
    this.total.shift(0, units - this.units);
    this.area = this.busyArea();
    this.since = this.total.measured;
    this.units = units;
  }

  held(duration: Duration, key: string | number): void {
    const { total } = this;
    total.credit(total.isMeasuring ? Math.min(duration, total.measured) : duration, key);
  }

  busyArea(): number {
    return this.area + this.units * (this.total.measured - this.since);
  }
}
