/** Fills the time series of a run. It schedules no event and draws no random number, so it does not affect the run. */

import { put } from '../../kernel/collect.js';
import type { Instant } from '../../kernel/time.js';
import { Allowance } from './allowance.js';
import { addBatch, addDurations, BATCH_MAX, durationCount } from './durations.js';
import { type Clock, Gauge } from './gauge.js';
import { cellAt, emptyCells, type Grid } from './grid.js';
import {
  type Flow,
  type FlowCell,
  groupOfNode,
  type Measure,
  type MeasureCell,
  type RecordedEvent,
  type ResourceSpec,
  type TimeSeries,
} from './time-series.js';

/** The number of events that are kept for each group and name. */
export const EVENTS_MAX = 100;
/** Errors are free text, so a cell counts further reasons together. */
const REASONS_MAX = 20;

export class SeriesRecorder {
  private readonly flows = new Map<string, FlowRecorder>();
  private readonly resources = new Map<string, ResourceSpec & { readonly gauges: Gauge[] }>();
  private readonly levels = new Map<string, Map<string, Gauge>>();
  private readonly allowances = new Map<string, Allowance>();
  private readonly measures: MeasureRecorder[] = [];
  private readonly undeclared = new Map<string, Map<string, MeasureRecorder>>();
  private readonly events = new Map<string, RecordedEvent[]>();

  constructor(
    readonly grid: Grid,
    readonly clock: Clock,
  ) {}

  /** Returns the flow with this identity, and creates it on first use. */
  flow(kind: Flow['kind'], group: string, part = '', isKeyClass = false): FlowRecorder {
    const key = `${kind} ${group} ${part} ${isKeyClass}`;
    return (
      this.flows.get(key) ??
      put(this.flows, key, new FlowRecorder(this.grid, this.clock, { kind, group, part, isKeyClass }))
    );
  }

  /** Adds a member to a resource. */
  gauge({ group, name, kind, queueLimit, isShare }: ResourceSpec, node: string, capacity = Infinity): Gauge {
    const key = `${kind} ${group} ${name}`;
    const { gauges } =
      this.resources.get(key) ??
      put(this.resources, key, { group, name, kind, queueLimit, isShare, gauges: [] });
    const gauge = new Gauge(this.grid, this.clock, node, capacity);
    gauges.push(gauge);
    return gauge;
  }

  /** Sets a quantity of a node or a group, such as its number of connections. */
  level(of: string, name: string, value: number): void {
    const own = this.levels.get(of) ?? put(this.levels, of, new Map<string, Gauge>());
    const gauge =
      own.get(name) ?? put(own, name, this.gauge({ group: groupOfNode(of), name, kind: 'level' }, of));
    gauge.set(value);
  }

  /** Returns a burst allowance of a node. `instance` distinguishes those with the same name. */
  allowance(node: string, name: string, instance = 0): Allowance {
    const key = `${node} ${name} ${instance}`;
    const createGauge = () => this.gauge({ group: groupOfNode(node), name, kind: 'burst' }, node, 1);
    return this.allowances.get(key) ?? put(this.allowances, key, new Allowance(this.clock, createGauge));
  }

  measure(identity: Omit<Measure, 'cells'>): MeasureRecorder {
    const measure = new MeasureRecorder(this.grid, identity);
    this.measures.push(measure);
    return measure;
  }

  /** Adds a value to a counter, or to another measure that no model declares. */
  add(group: string, name: string, unit: Measure['unit'], value: number): void {
    const own = this.undeclared.get(group) ?? put(this.undeclared, group, new Map<string, MeasureRecorder>());
    const measure = own.get(name) ?? put(own, name, this.measure({ group, name, description: name, unit }));
    measure.add(this.clock.now, value);
  }

  /** Records an event. What holds at time 0 is the initial state, and not an event. */
  event(kind: RecordedEvent['kind'], of: string, name: string, value: string): void {
    const at = this.clock.now;
    if (at === 0 || at >= this.grid.duration) return;
    const key = `${groupOfNode(of)} ${name}`;
    const own = this.events.get(key) ?? put(this.events, key, []);

    if (own.length < EVENTS_MAX) own.push({ at, kind, of, name, value });
    else own.at(-1)!.omitted = (own.at(-1)!.omitted ?? 0) + 1;
  }

  /** Records a scaling step. `before` is the number before this instant, because all changes at one instant are one step. */
  scaled(group: string, name: string, before: number, count: number): void {
    const own = this.events.get(`${group} ${name}`);
    if (own?.at(-1)?.at === this.clock.now && !own.at(-1)!.omitted) own.pop();
    if (count !== before) this.event('scaling', group, name, `${before} to ${count}`);
    this.level(group, name, count);
  }

  /** Returns the flows without changing them. The latest successes may be missing. */
  flowsSoFar(): Pick<TimeSeries, 'flows' | 'grid'> {
    return {
      grid: this.grid,
      flows: Array.from(this.flows.values(), ({ identity, cells }) => ({ ...identity, cells })),
    };
  }

  /** Returns the record up to now. The periods of faults are known only after the run. */
  finish(faults: readonly RecordedEvent[] = []): TimeSeries {
    for (const flow of this.flows.values()) flow.flush();
    for (const allowance of this.allowances.values()) allowance.flush();
    const resources = Array.from(this.resources.values(), ({ gauges, ...spec }) => {
      for (const gauge of gauges) gauge.shift(0, 0, 0);
      return { ...spec, members: gauges.map(({ node, capacity, cells }) => ({ node, capacity, cells })) };
    });
    return {
      ...this.flowsSoFar(),
      end: Math.min(this.clock.now, this.grid.duration),

      resources,
      measures: this.measures.map(({ identity, cells }) => ({ ...identity, cells })),
      events: faults.concat(...this.events.values()).sort((a, b) => a.at - b.at),
    };
  }
}

/** Records one flow. `due` is the instant at which the work was due. */
export class FlowRecorder {
  readonly cells: (FlowCell | undefined)[];
  /** The latest cell and its period. */
  private cell: FlowCell | undefined = undefined;
  private from: Instant = Number.NEGATIVE_INFINITY;
  private to: Instant = Number.NEGATIVE_INFINITY;
  /** Most work begins and succeeds within the latest cell. For speed, it is counted here until {@link flush}. */
  private started = 0;
  private sentCount = 0;
  private readonly latencies = [Number.NaN];
  private size = 0;

  constructor(
    private readonly grid: Grid,
    private readonly clock: Clock,
    readonly identity: Omit<Flow, 'cells'>,
  ) {
    this.cells = emptyCells(grid);
  }

  /** Work is due now, and makes its first attempt. */
  start(): void {
    if (this.clock.now >= this.to) this.find(this.clock.now);
    this.started++;
  }

  /** Like {@link succeeded}. It takes an object, because passing an instant would allocate memory. */
  end({ dueAt }: { readonly dueAt: Instant }, isDegraded: boolean): void {
    const { now } = this.clock;
    if (isDegraded || dueAt < this.from || now >= this.to) this.succeeded(dueAt, isDegraded);
    else {
      this.latencies[this.size] = now - dueAt;
      if (++this.size === BATCH_MAX) this.flush();
    }
  }

  flush(): void {
    const { cell, started, size } = this;
    if (cell === undefined) return;
    cell.due += started;
    cell.attempts += started;
    cell.sent += this.sentCount;
    cell.completed += size;
    if (size > 0) addBatch(cell, this.latencies, size);
    this.started = 0;
    this.sentCount = 0;
    this.size = 0;
  }

  began(due: Instant, count = 1): void {
    this.at(due).due += count;
  }

  attempted(due: Instant, count = 1): void {
    this.at(due).attempts += count;
  }

  /** An attempt leaves its caller now. One that a breaker or a limit refuses never does. */
  sent(): void {
    if (this.clock.now >= this.to) this.find(this.clock.now);
    this.sentCount++;
  }

  count(due: Instant, what: 'hedges' | 'fallbacks' | 'repeated'): void {
    this.at(due)[what]++;
  }

  sentOneWay(): void {
    this.start();
    this.sent();
    this.cell!.oneWay++;
  }

  attemptFailed(due: Instant, reason: string): void {
    this.at(due).failedAttempts++;
    addReason(this.at(due), reason, 1);
  }

  succeeded(due: Instant, isDegraded = false, count = 1): void {
    const { now } = this.clock;
    const cell = this.at(due);
    addDurations(cell, Math.round(now - due), count);
    if (isDegraded) cell.degraded += count;
    this.at(now).completed += count;
  }

  /** An edge gives no reason here, because its attempts have one. */
  failed(due: Instant, reason?: string, count = 1): void {
    this.at(due).failed += count;
    if (reason !== undefined) addReason(this.at(due), reason, count);
  }

  /** Records the age of work that is in progress at the end of the run. */
  unfinished(due: Instant, count = 1): void {
    this.at(due).unfinished += count;
    addDurations(this.at(due), Math.round(this.clock.now - due), count);
  }

  /** Counts all work without an outcome as failed. It suits clients, for which the run waits as long as it can. */
  failRemaining(reason: string): void {
    this.flush();
    for (const cell of this.cells) {
      const open = cell === undefined ? 0 : cell.due - cell.failed - durationCount(cell);
      if (open === 0) continue;
      cell!.failed += open;
      addReason(cell!, reason, open);
    }
  }

  /** Records all work without an outcome as in progress, with the least age that it can have. */
  leaveRemaining(): void {
    this.flush();
    for (const [i, cell] of this.cells.entries()) {
      const open = cell === undefined ? 0 : cell.due - cell.failed - durationCount(cell);
      if (open > 0)
        this.unfinished(Math.min(this.clock.now, (this.grid.borders[i + 1] ?? Infinity) - 1), open);
    }
  }

  private at(instant: Instant): FlowCell {
    return instant >= this.from && instant < this.to ? this.cell! : this.find(instant);
  }

  private find(instant: Instant): FlowCell {
    const { grid, cells } = this;
    const index = cellAt(grid, instant);
    cells[index] ??= {
      histogram: undefined,
      batch: [],
      unfinished: 0,
      due: 0,
      failed: 0,
      degraded: 0,
      attempts: 0,
      failedAttempts: 0,
      hedges: 0,
      fallbacks: 0,
      repeated: 0,
      oneWay: 0,
      reasons: undefined,
      sent: 0,
      completed: 0,
    };
    if (instant >= this.to) {
      this.flush();
      this.cell = cells[index];
      this.from = grid.borders[index]!;
      this.to = instant < grid.duration ? grid.borders[index + 1]! : Infinity;
    }
    return cells[index];
  }
}

function addReason(cell: FlowCell, reason: string, count: number): void {
  cell.reasons ??= new Map();
  const key = cell.reasons.size < REASONS_MAX || cell.reasons.has(reason) ? reason : 'other errors';
  cell.reasons.set(key, (cell.reasons.get(key) ?? 0) + count);
}

export class MeasureRecorder {
  readonly cells: (MeasureCell | undefined)[];
  /** The cell of the last value, and its period. */
  private cell: MeasureCell | undefined = undefined;
  private from: Instant = Number.NEGATIVE_INFINITY;
  private to: Instant = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly grid: Grid,
    readonly identity: Omit<Measure, 'cells'>,
  ) {
    this.cells = emptyCells(grid);
  }

  /** Records `count` equal values. With `isUnfinished`, a duration is the time so far. */
  add(at: Instant, value: number, count = 1, isUnfinished = false): void {
    const cell = at >= this.from && at < this.to ? this.cell! : this.find(at);
    if (value === Infinity) {
      cell.lost += count;
      return;
    }
    cell.count += count;
    cell.sum += count * value;
    if (value > cell.max) cell.max = value;
    if (this.identity.unit !== 'duration') return;
    if (isUnfinished) cell.unfinished += count;
    // A model may report any number, such as a negative offset of a clock, but a histogram takes only safe integers from 0.
    addDurations(cell, value > 0 ? Math.min(Math.round(value), Number.MAX_SAFE_INTEGER) : 0, count);
  }

  private find(at: Instant): MeasureCell {
    const { grid, cells } = this;
    const index = cellAt(grid, at);
    cells[index] ??= {
      histogram: undefined,
      batch: [],
      unfinished: 0,
      count: 0,
      sum: 0,
      max: -Infinity,
      lost: 0,
    };
    this.cell = cells[index];
    this.from = grid.borders[index]!;
    this.to = at < grid.duration ? grid.borders[index + 1]! : Infinity;
    return this.cell;
  }
}
