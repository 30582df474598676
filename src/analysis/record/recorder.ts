/**
 * Fills the record of a run with flows, gauges, counts and events. It is all that an engine writes to, and it knows no
 * warm-up and no duration until it is read. It schedules no event and draws no random number, so it does not affect the run.
 */

import { put } from '../../kernel/collect.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { Allowance } from './allowance.js';
import { flowChecksum, totalsChecksum, visitChecksum } from './checksum.js';
import { CounterRecorder } from './counter.js';
import { DeferredCounts } from './deferred.js';
import { FlowRecorder } from './flow.js';
import { Gauge, type LevelListener } from './gauge.js';
import { ALL_TIME, type Grid } from './grid.js';
import type { KeyUseRecorder } from './key-use.js';
import { MeasureRecorder } from './measure.js';
import { type OperationOptions, OperationRecorder } from './operations.js';
import type { Scale } from './scale.js';
import {
  groupOfNode,
  type Measure,
  type MeterSeries,
  type RecordedEvent,
  type ResourceSpec,
  type TimeSeries,
} from './time-series.js';
import { type Clock, COUNT, type Timeline, Track } from './track.js';
import { type VisitListener, VisitRecorder } from './visits.js';

/** The number of events that are kept for each group and name. */
export const EVENTS_MAX = 100;

/** Receives the observations of a resource, for what needs a finer resolution than the cells. */
export interface ResourceListeners {
  readonly levels: LevelListener[];
  readonly visits: VisitListener[];
}

/** The gauges and keys of one resource that a model reports. */
export interface MeterRecorder extends Omit<MeterSeries, 'members' | 'keys' | 'isBatched'> {
  isBatched: boolean;
  readonly gauges: Gauge[];
  readonly keys: KeyUseRecorder;
}

export class SeriesRecorder implements Timeline {
  readonly tracks: Timeline['tracks'] = [];
  /** If set, it is called for each operation of a client, and for each job that arrives at a station. */
  onArrival: ((at: 'client' | 'station') => void) | undefined = undefined;
  readonly clients = new Map<string, OperationRecorder>();
  readonly meters = new Map<string, MeterRecorder>();
  private readonly flows = new Map<string, FlowRecorder>();
  private readonly resources = new Map<
    string,
    { readonly spec: ResourceSpec; readonly gauges: Gauge[]; readonly visits: VisitRecorder[] }
  >();
  private readonly listeners = new Map<string, ResourceListeners>();
  private readonly levels = new Map<string, Map<string, Gauge>>();
  private readonly allowances = new Map<string, Allowance>();
  private readonly measures: MeasureRecorder[] = [];
  private readonly undeclared = new Map<string, Map<string, MeasureRecorder>>();
  readonly deferred: DeferredCounts;
  private readonly uses = new Map<string, Map<string, Gauge>>();
  private readonly counters: CounterRecorder[] = [];
  private readonly events = new Map<
    string,
    { readonly kept: RecordedEvent[]; omitted?: Track<{ sum: number }> }
  >();

  /** @param borders the start of each cell */
  constructor(
    public borders: readonly Instant[],
    readonly clock: Clock,
  ) {
    this.deferred = new DeferredCounts(clock);
  }

  operations(group: string, options: OperationOptions = {}): OperationRecorder {
    return this.clients.get(group) ?? put(this.clients, group, new OperationRecorder(this, group, options));
  }

  /** Returns the flow with this identity, and creates it on first use. */
  flow(kind: 'edge' | 'consumer', group: string, part = ''): FlowRecorder {
    const key = `${kind} ${group} ${part}`;
    return this.flows.get(key) ?? put(this.flows, key, new FlowRecorder(this, { kind, group, part }));
  }

  /** Adds a member to a resource. */
  gauge(spec: ResourceSpec, node: string, capacity = Infinity): Gauge {
    const { gauges } = this.resourceOf(spec);
    return gauges[
      gauges.push(new Gauge(this, node, capacity, this.listenersOf(spec).levels, gauges.length)) - 1
    ]!;
  }

  visits(spec: ResourceSpec, jobClass?: string): VisitRecorder {
    const { visits } = this.resourceOf(spec);
    return (
      visits.find((each) => each.jobClass === jobClass) ??
      visits[visits.push(new VisitRecorder(this, jobClass, this.listenersOf(spec).visits)) - 1]!
    );
  }

  listenersOf(spec: ResourceSpec): ResourceListeners {
    return this.listeners.get(keyOf(spec)) ?? put(this.listeners, keyOf(spec), { levels: [], visits: [] });
  }

  private resourceOf(spec: ResourceSpec) {
    return (
      this.resources.get(keyOf(spec)) ?? put(this.resources, keyOf(spec), { spec, gauges: [], visits: [] })
    );
  }

  /** Sets a quantity of a node or a group, such as its number of connections. */
  level(of: string, name: string, value: number): void {
    const own = this.levels.get(of) ?? put(this.levels, of, new Map<string, Gauge>());
    const gauge =
      own.get(name) ?? put(own, name, this.gauge({ group: groupOfNode(of), name, kind: 'level' }, of));
    gauge.set(value);
  }

  /** Counts work of a group that only the check of unstated facts reads. */
  countUse(group: string, name: string, by: number): void {
    const own = this.uses.get(group) ?? put(this.uses, group, new Map<string, Gauge>());
    const gauge = own.get(name) ?? put(own, name, this.gauge({ group, name, kind: 'unlisted' }, group));
    gauge.current().offered += by;
  }

  /** Returns a burst allowance of a node. `instance` distinguishes those with the same name. */
  allowance(node: string, name: string, instance = 0): Allowance {
    const key = `${node} ${name} ${instance}`;
    const createGauge = () => this.gauge({ group: groupOfNode(node), name, kind: 'burst' }, node, 1);
    return this.allowances.get(key) ?? put(this.allowances, key, new Allowance(this.clock, createGauge));
  }

  measure(identity: Omit<Measure, 'cells'>): MeasureRecorder {
    return this.measures[this.measures.push(new MeasureRecorder(this, identity)) - 1]!;
  }

  /** Records a duration that no model declares. */
  duration(group: string, name: string, value: Duration): void {
    this.durations(group, name).add(this.clock.now, value);
  }

  /** Returns the series of such durations, and creates it on first use. */
  durations(group: string, name: string): MeasureRecorder {
    const own = this.undeclared.get(group) ?? put(this.undeclared, group, new Map<string, MeasureRecorder>());
    return (
      own.get(name) ?? put(own, name, this.measure({ group, name, description: name, unit: 'duration' }))
    );
  }

  counter(node: string, name: string): CounterRecorder {
    return this.counters[this.counters.push(new CounterRecorder(this, node, name)) - 1]!;
  }

  /** Records an event. What holds at time 0 is the initial state, and not an event. */
  event(kind: RecordedEvent['kind'], of: string, name: string, value: string): void {
    const at = this.clock.now;
    if (at === 0) return;
    const key = `${groupOfNode(of)} ${name}`;
    const own = this.events.get(key) ?? put(this.events, key, { kept: [] });
    if (own.kept.length < EVENTS_MAX) own.kept.push({ at, kind, of, name, value });
    else own.omitted ??= new Track(this, COUNT);
    if (own.omitted) own.omitted.at(at).sum++;
  }

  /** Records the new state of a group. All changes at one instant are one change, so a state that lasts no time leaves no event. */
  changed(group: string, name: string, state: string, initial: string): void {
    const own = this.events.get(`${group} ${name}`);
    if (own?.kept.at(-1)?.at === this.clock.now && !own.omitted) own.kept.pop();
    if (own?.omitted || state !== (own?.kept.at(-1)?.value ?? initial))
      this.event('state', group, name, state);
  }

  /** Records a scaling step. `before` is the number before this instant, because all changes at one instant are one step. */
  scaled(group: string, name: string, before: number, count: number): void {
    const own = this.events.get(`${group} ${name}`);
    if (own?.kept.at(-1)?.at === this.clock.now && !own.omitted) own.kept.pop();
    if (count !== before) this.event('scaling', group, name, `${before} to ${count}`);
    this.level(group, name, count);
  }

  /** A 32-bit hash of the totals of the edges, consumers, stations and counters, in whatever order they were created. */
  checksum(): number {
    let all = 0;
    for (const [key, flow] of this.flows) all ^= flowChecksum(key, flow);
    for (const [key, { visits }] of this.resources) if (visits.length > 0) all ^= visitChecksum(key, visits);
    for (const { node, name, sum } of this.counters) all ^= totalsChecksum(`${node} ${name}`, [sum]);
    return all;
  }

  /** Changes the cells of the future. */
  replan(borders: readonly Instant[]): void {
    this.provisionally(() => (this.borders = borders));
  }

  /** Calls `reading`, which may record work in progress and read the result. Afterwards the record is as it was before. */
  provisionally<T>(reading: () => T): T {
    const restorers = this.tracks.map((track) => track.save());
    const result = reading();
    for (const restore of restorers) restore();
    return result;
  }

  /**
   * Returns the record up to now on a grid. The periods of faults are known only afterwards. If the run is to go on, call
   * it within {@link provisionally}.
   */
  read(grid: Grid, faults: readonly RecordedEvent[] = [], scale?: Scale): TimeSeries {
    for (const allowance of this.allowances.values()) allowance.flush();
    const memberOf = memberOn.bind(undefined, grid);
    const flows = [...[...this.clients.values()].flatMap((each) => each.flows()), ...this.flows.values()];
    const events = Array.from(this.events.values(), ({ kept, omitted: track }) => {
      const omitted = track?.total({ from: 0, to: grid.duration }).sum;
      return omitted
        ? kept.with(-1, { ...kept.at(-1)!, omitted })
        : kept.filter(({ at }) => at < grid.duration);
    });
    const resources = Array.from(this.resources.values(), ({ spec, gauges, visits }) => ({
      ...spec,
      members: gauges.map(memberOf),
      visits: visits.map((each) => ({ jobClass: each.jobClass, cells: each.on(grid) })),
    }));
    return {
      grid,
      ...(scale && { scale }),
      end: Math.min(this.clock.now, grid.duration),
      flows: flows.map((each) => withCells(each, grid)),
      resources: resources.filter(({ kind }) => kind !== 'unlisted'),
      unlisted: resources.filter(({ kind }) => kind === 'unlisted'),
      meters: Array.from(this.meters.values(), ({ gauges, keys, ...spec }) => ({
        ...spec,
        members: gauges.map(memberOf),
        keys: keys.read(),
      })),
      measures: this.measures
        .filter((each) => each.in(ALL_TIME).length > 0)
        .map((each) => withCells(each, grid))
        .sort((a, b) => a.cells.findIndex(Boolean) - b.cells.findIndex(Boolean)),
      counters: this.counters.map((each) => ({ node: each.node, name: each.name, cells: each.on(grid) })),
      events: faults.concat(...events).sort((a, b) => a.at - b.at),
    };
  }
}

const withCells = <Identity, Cell>(track: Track<Cell> & { readonly identity: Identity }, grid: Grid) =>
  Object.assign({ cells: track.on(grid) }, track.identity);

const keyOf = ({ kind, group, name }: ResourceSpec): string => `${kind} ${group} ${name}`;

const memberOn = (grid: Grid, gauge: Gauge) => ({
  node: gauge.node,
  capacity: gauge.capacity,
  cells: gauge.settle().on(grid),
});
