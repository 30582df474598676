/** Implements `ctx.meter`: records what the nodes of a group report about one resource. */

import type { Allowance } from '../../analysis/record/allowance.js';
import type { Gauge } from '../../analysis/record/gauge.js';
import { KeyUseRecorder } from '../../analysis/record/key-use.js';
import type { MeterRecorder, SeriesRecorder } from '../../analysis/record/recorder.js';
import type { Clock } from '../../analysis/record/track.js';
import { put, sumOf } from '../../kernel/collect.js';
import { Fifo } from '../../kernel/fifo.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import type { NodeId } from '../../model/message.js';
import type { Meter, MeterSpec } from '../../model/meter.js';

interface MeteredNode {
  readonly id: NodeId;
  readonly name: string;
  readonly group: {
    readonly name: string;
    readonly members: readonly NodeId[];
  };
}

export const DISK: MeterSpec = { name: 'disk', capacity: 1 };

export class Meters {
  private readonly byNode = new Map<NodeId, Map<string, NodeMeter>>();

  constructor(private readonly recorder: SeriesRecorder) {}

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
    const { recorder } = this;
    const total =
      recorder.meters.get(key) ??
      put(recorder.meters, key, {
        group: group.name,
        name: spec.name,
        capacity: spec.rate ?? spec.capacity ?? Infinity,
        isRate: spec.rate !== undefined,
        keyClass: spec.keyClass,
        queueLimit: spec.queueLimit,
        nodes: group.members.length,
        isBatched: false,
        gauges: [],
        keys: new KeyUseRecorder(recorder),
      });
    const { isRate, capacity } = total;
    const series = {
      group: group.name,
      name: spec.partOf ?? spec.name,
      kind: isRate ? 'rate' : 'units',
      queueLimit: spec.queueLimit,
      isShare: spec.isShare,
    } as const;
    const gauge = this.recorder.gauge(series, spec.partOf ? spec.name : node, capacity);
    const meter = new NodeMeter(recorder.clock, total, gauge, spec.isInternal === true, () =>
      this.recorder.allowance(node, `${spec.name} burst`, instance),
    );
    total.gauges.push(gauge);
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
    return own && sumOf([...own.values()], ({ isInternal, length }) => (isInternal ? 0 : length));
  }

  /** The present queue length of all meters together. */
  queued(): number {
    let sum = 0;
    for (const own of this.byNode.values()) for (const { length } of own.values()) sum += length;
    return sum;
  }

  crash(node: NodeId): void {
    for (const meter of this.byNode.get(node)?.values() ?? []) meter.crash();
  }

  /** Completes the scheduled work that has ended by now. Call it before the record is read. */
  catchUp(): void {
    for (const own of this.byNode.values()) for (const meter of own.values()) meter.catchUp();
  }
}

export class NodeMeter implements Meter {
  length = 0;
  private units = 0;
  private allowance: Allowance | undefined = undefined;
  /** When each piece of scheduled work ends. */
  private ends: Fifo<Instant> | undefined = undefined;

  constructor(
    private readonly clock: Clock,
    private readonly total: MeterRecorder,
    private readonly gauge: Gauge,
    readonly isInternal: boolean,
    private readonly createAllowance: () => Allowance,
  ) {}

  offered(count = 1): void {
    this.gauge.current().offered += count;
  }

  completed(count = 1, key: string | number = ''): void {
    const { total, gauge } = this;
    const cell = gauge.current();
    cell.completed += count;
    if (!total.isRate) return;
    cell.busy += count * SECOND;
    cell.present += count * SECOND;
    total.keys.add(cell, this.clock.now, count * SECOND, key);
  }

  rejected(count = 1): void {
    this.gauge.current().rejected += count;
  }

  spent(share: number, restoredIn: Duration): void {
    this.allowance ??= this.createAllowance();
    this.allowance.spent(share, restoredIn);
  }

  queued(length: number): void {
    if (length !== this.length) this.change(this.clock.now, length, this.units);
  }

  inUse(units: number): void {
    if (units !== this.units) this.change(this.clock.now, this.length, units);
  }

  held(duration: Duration, key: string | number, keyClass?: string): void {
    const { now } = this.clock;
    const cell = this.gauge.addInCurrent(duration);
    if (cell !== undefined) this.total.keys.add(cell, now - duration, duration, key, keyClass);
    else this.heldAcrossCells(duration, key, keyClass);
  }

  private heldAcrossCells(duration: Duration, key: string | number, keyClass?: string): void {
    const { now } = this.clock;
    this.charge(duration);
    this.gauge.spread(now - duration, now, (cell, from, to) =>
      this.total.keys.add(cell, from, to - from, key, keyClass),
    );
  }

  /** Records that a share of one unit was occupied but empty during the last `duration`. */
  spare(duration: Duration, share: number): void {
    const { now } = this.clock;
    this.total.isBatched = true;
    this.gauge.spread(now - duration, now, (cell, from, to) => {
      cell.spare += (to - from) * share;
    });
  }

  /** Adds the use of one unit for `duration` to this node's utilisation. */
  charge(duration: Duration): void {
    const { now } = this.clock;
    this.gauge.add(now - duration, now, 1);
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
    this.change(this.clock.now, this.ends.length - 1, 1);
  }

  crash(): void {
    this.catchUp();
    this.ends?.clear();
    this.allowance?.reset();
    this.change(this.clock.now, 0, 0);
  }

  catchUp(): void {
    const { ends } = this;
    while (ends?.first !== undefined && ends.first <= this.clock.now) {
      const end = ends.shift()!;
      this.gauge.at(end).completed++;
      this.change(end, Math.max(0, ends.length - 1), Math.min(1, ends.length));
    }
  }

  private change(at: Instant, length: number, units: number): void {
    this.gauge.set(units, length, at);
    this.length = length;
    this.units = units;
  }
}
