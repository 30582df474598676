/**
 * Simulates one run: builds a world from a scenario and a seed, and returns a run record.
 *
 * Pure and deterministic: the same scenario and seed give the same record, with any event queue.
 */

import type { ServedRead } from '../../analysis/history/version-order.js';
import { LiveMetrics } from '../../analysis/metrics/live-metrics.js';
import { emptyMetrics, type Metrics } from '../../analysis/metrics/metrics.js';
import { createStationRecorders } from '../../analysis/metrics/station/recorder.js';
import {
  auditProblems,
  type StationAudit,
  type StationMetrics,
  stationKey,
} from '../../analysis/metrics/station.js';
import type { RunRecord, ViolationRecord } from '../../analysis/run-record.js';
import { cached } from '../../kernel/cached.js';
import { greatest, groupedBy, mapped } from '../../kernel/collect.js';
import type { Json } from '../../kernel/json.js';
import type { Streams } from '../../kernel/random.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { EventWatch } from '../../kernel/watched.js';
import type { Classifier } from '../../language/keys/classes.js';
import { isOwnKey } from '../../language/keys/own.js';
import { forwards, pullsFrom, readsStoredValues } from '../../model/extensions.js';
import type { NodeId } from '../../model/message.js';
import { reachedFrom } from '../../scenario/called-groups.js';
import type { NodeGroup, Preparation, Scenario } from '../../scenario/scenario.js';
import type { Models } from '../../scenario/source.js';
import { Control } from '../../sim/deployments/control-plane.js';
import { type FaultPlan, scheduleFaults } from '../../sim/faults/schedule.js';
import type { Journal } from '../../sim/journal/world.js';
import { recordPods } from '../../sim/pods/attach-memory.js';
import { sampleConnections } from '../../sim/sessions/sampler.js';
import { sessionsOf } from '../../sim/sessions/sessions.js';
import type { ClientGroup } from '../../sim/workload/client-group.js';
import { addClients } from '../../sim/workload/clients.js';
import { ExcerptRecorder } from '../../sim/workload/excerpt-recorder.js';
import { createRecorder, StreamingRecorder, type Watch } from '../../sim/workload/recorder.js';
import { ScriptedClients } from '../../sim/workload/script.js';
import { keyspacesOf } from '../../sim/workload/transactions.js';
import type { WorldCore } from '../../sim/world/core.js';
import { FamilyObservers, type Wanted } from '../../sim/world/family-observers.js';
import type { Observer } from '../../sim/world/observer.js';
import type { WorldView } from '../../sim/world/options.js';
import type { WatchFor } from '../../sim/world/resource/watch.js';
import { StoredValues } from '../../sim/world/stored-values.js';
import { createTrace, type Trace } from '../../sim/world/trace.js';
import { trafficObserver } from '../../sim/world/wire/traffic.js';
import type { World } from '../../sim/world/world.js';
import { disturbedBounds } from './disturbed-bounds.js';
import { faultEvents } from './grid.js';
import type { Nodes } from './node-names.js';
import { seedAt } from './seeds.js';
import { buildWorld } from './simulate/build-world.js';
import { auditConservation } from './simulate/conservation.js';
import { billingOf } from './simulate/costs.js';
import { deployedIn, withChangingSize } from './simulate/deployments.js';
import { awaitErasure, type WatchedDeletes, watchDeletes, withDeletes } from './simulate/erasure.js';
import { missCounters } from './simulate/hopeless.js';
import { momentsOf } from './simulate/moments.js';
import { excerptOf, type Needs, needsHistory, needsOf } from './simulate/needs.js';
import { preparationOf } from './simulate/preparation.js';
import { awaitResponses, createRunDriver } from './simulate/run-to-end.js';
import { sampleMeasures } from './simulate/sampled-measures.js';
import { recordScheduledRuns } from './simulate/scheduled-runs.js';
import { type OnSend, watchMessages } from './simulate/sent-messages.js';
import { createSliceRecorder } from './simulate/slices.js';
import { lineageOf, unpushedIn } from './simulate/stages.js';
import { withUnseenWriters } from './simulate/unseen-writers.js';

export type { Models };

export interface SimulateOptions {
  readonly seed: string;
  /** Replaces the random streams that the seed would give. */
  readonly streams?: Streams;
  /** The implementation of the event queue. Both implementations give the same record. The default is `fast`. */
  readonly queue?: 'fast' | 'heap';
  readonly shuffleTies?: boolean;
  /** With `needed`, client groups keep a whole history only if an expectation needs it. The default is `all`. */
  readonly histories?: 'all' | 'needed';
  /** If false, a group without a whole history keeps no operations for a report either. */
  readonly isShown?: boolean;
  /** Records the whole run as one window. This is faster, for a caller that reads no time series. */
  readonly hasOneWindow?: boolean;
  /** Also measures the bounds during faults and bursts; see `disturbed-bounds.ts`. */
  readonly watchesDisturbances?: boolean;
  /** Freezes messages and disk records, to detect models that share state. */
  readonly freeze?: boolean;
  /** Records a trace of this window. */
  readonly trace?: { readonly from: Instant; readonly to: Instant; readonly max?: number };
  /** Receives the steps of the nodes. A run with a journal has no trace. */
  readonly journal?: Journal;
  /** Receives each operation as it happens. If a watcher is given, the run keeps no history. */
  readonly watcher?: Watcher;
  /** A callback before each event. It slows the run down. */
  readonly onEvent?: EventWatch;
  /** Called for every message that a node sends over the network. */
  readonly onSend?: OnSend;
  /** Creates the observer of calls, requests and jobs; see `follow.ts`. */
  readonly spans?: (world: WorldView) => Observer;
  /** Called before the run starts. Shrinking uses it to decide the fate of each message. */
  readonly steer?: (world: World) => void;
  /** Replaces the initial state that the families would prepare. Their pilot runs use it. */
  readonly preparation?: Preparation;
}

/** Receives operations as they happen. Instants in ns. */
export interface Watcher {
  /** Called with the intended start time of each operation. Returning true ends the run. */
  began(intendedAt: Instant): boolean;
  /** Called when an operation of that client group succeeds, or a customer of that station has been served. */
  ended(of: string, latency: Duration, endedAt: Instant): void;
}

export interface Simulated {
  readonly record: RunRecord;
  readonly trace: Trace | undefined;
  readonly nodes: Nodes;
}

/** Simulates the scenario once. `models` must contain every model that it names. */
export function simulate(scenario: Scenario, models: Models, options: SimulateOptions): Simulated {
  const trace = options.trace && createTrace(options.trace.from, options.trace.to, options.trace.max);
  const stations = createStationRecorders(scenario.duration);
  const sliced = createSliceRecorder(
    scenario,
    options.watchesDisturbances ? disturbedBounds(scenario) : [],
    scenario.stopsIfHopeless ? missCounters(scenario, (why) => world.giveUp(why)) : [],
  );
  const recorded = sliced?.stations(stations.watch) ?? stations.watch;
  const watch = scenario.clients.length === 0 ? watched(recorded, options.watcher, () => world) : recorded;
  const needs = needsOf(scenario);
  const preparation = options.preparation ?? preparationOf(scenario, models, simulate);
  const world: World = buildWorld(scenario, models, options, { trace, watch, needs, preparation });
  const control = deploy(world, scenario, models);
  const faultySince = scenario.faults.length === 0 ? undefined : (from: Instant) => faults.activeSince(from);
  const recording = { needs, sliced, faultySince, deletes: watchDeletes(world, scenario) };
  const { clients, live, byClass } = addClientGroups(world, scenario, options, recording);
  const endSampling = sampleMeasures(world, scenario, needs);
  sliced?.measures(world.measures);
  if (options.onSend !== undefined) watchMessages(world, options.onSend);
  const faults: FaultPlan = scheduleFaults(world, scenario.faults);
  options.steer?.(world);
  warmUpUntil(world, scenario.warmUp);
  const billing = observe(world, scenario, needs);
  const scheduledRuns = recordScheduledRuns(scenario, world);
  const { kernel } = world;
  const driver = createRunDriver(scenario, world, needs);
  driver.runTo(scenario.duration);
  endSampling?.();
  const { audits, counters, pods, resources, pauses, sessions, moving } = endMeasuring(world, options.seed);
  awaitResponses(scenario, { driver, clients, stations, sessions });
  const sampled = { ...awaitErasure(recording.deletes, scenario, driver), ...driver.finish() };
  const schedules = endWork(world, scheduledRuns);
  const deployments = control.records();

  const histories = mapped(clients, (group) => group.record());
  const observed = world.observers?.finish(faults.records(kernel.now)) ?? NOTHING_OBSERVED;
  const meters = [...world.meters.results(), ...resources];
  const timeSeries = world.recorder.finish(faultEvents(faults.records(kernel.now)));
  const metrics = stationMetricsOf(stations.metrics(timeSeries), audits, deployments);
  const misfits = [...control.misfits(), ...moving, ...(sessions?.pushes.unaddressed() ?? [])];
  const record: RunRecord = {
    seed: options.seed,
    digest: kernel.digest.hex(),
    events: kernel.events,
    endedAt: kernel.now,
    ...(world.programs && troubleOf(world.programs)),
    clients: mapped(histories, (each) => withUnseenWriters(each, scenario, models, world.kinds)),
    unrecorded: live.clients,
    ...(byClass && { unrecordedByClass: byClass.clients }),
    faults: faults.records(kernel.now),
    counters,
    ...recordedBy(world),
    violations: [...world.violations, ...audited(world, audits), ...auditConservation(world, clients)],
    ...sampled,
    observed,
    stations: metrics.length === 0 ? [] : withModelFacts(metrics, scenario, models),
    meters,
    timeSeries,
    ...(pods.length > 0 && { pods }),
    ...(pauses.length > 0 && { pauses }),
    audits,
    ...(deployments.length > 0 && { deployments }),
    ...(schedules && { schedules }),
    ...unpushedIn(scenario, world),
    ...(misfits.length > 0 && { misfits }),
    ...(preparation && { prepared: preparation.facts }),
    ...sliced?.finish(histories, faults.records(kernel.now), kernel.now, world.isAtGuard),
  };
  return { record: billing?.billed(record) ?? record, trace, nodes: world.nodes };
}

/** What the models and the call engine have reported during the run. */
const recordedBy = (world: World) => ({
  stopped: world.stopped,
  ...(world.isAtGuard && { isAtGuard: true as const }),
  series: world.series,
  measures: world.measures.records(),
  rules: rulesOf(world),
  conditions: world.conditions.records(),
  orders: [...world.orders.values()],
  failedCalls: world.callers.failedCalls,
});

/** What limits the conclusions from a run with programs. */
function troubleOf(
  programs: NonNullable<World['programs']>,
): Pick<RunRecord, 'aborted' | 'uncontrolled' | 'sqlErrors'> {
  const { aborted, uncontrolled } = programs;
  const sqlErrors = programs.sqlErrors();
  return {
    ...(aborted && { aborted }),
    ...(uncontrolled.size > 0 && { uncontrolled: [...uncontrolled] }),
    ...(sqlErrors.length > 0 && { sqlErrors }),
  };
}

/** Records the state at the end of the duration, before the run goes on to wait for responses. */
function endMeasuring(world: World, seed: string) {
  const audits = world.stations.audits();
  const counters = countersOf(world);
  const ofPods = recordPods(world, seed);
  world.stations.endMeasuring();
  const sessions = world.work.sessions && sessionsOf(world);
  return { audits, counters, ...ofPods, sessions, moving: sessions?.moving() ?? [] };
}

function deploy(world: World, scenario: Scenario, models: Models): Control {
  const control = new Control(world);
  world.control = control;
  control.deploy(deployedIn(scenario, models, world));
  return control;
}

/** Attaches the observers that the expectations, the sessions, the sizes and the prices need. Returns the billing, if there are prices. */
function observe(world: World, scenario: Scenario, needs: Needs) {
  recordOrders(world, scenario, needs);
  world.storedValues = storedValuesOf(scenario.nodes, world);
  sampleConnections(world);
  const billing = billingOf(scenario, world);
  const traffic = scenario.unstated?.some(({ watch }) => watch?.kind === 'traffic') && trafficObserver(world);
  const own = [billing?.observer, traffic].flatMap((observer) =>
    observer ? { observer, expectations: [] } : [],
  );
  const wanted = needs.recordings;
  const recordings =
    own.length === 0
      ? wanted
      : { channels: [], ...wanted, observers: [...(wanted?.observers ?? []), ...own] };
  world.observers = recordings && observersOf(world, recordings);
  world.lineage = lineageOf(scenario, world, needs);
  return billing;
}

/** Lets the schedules and monitors report the work that is unfinished at the end of the run. Returns the schedules' records. */
function endWork(
  { callers, groups, kernel, lineage, measures, work }: World,
  endSchedules: ReturnType<typeof recordScheduledRuns>,
) {
  const schedules = endSchedules?.();
  work.sessions?.finish();
  work.finish();
  callers.calls.ledger.recordUnfinished();
  measures.isOver = true;
  lineage?.end();
  for (const { monitor } of groups.values()) monitor?.ended?.(kernel.now);
  lineage?.countUnfinished();
  return schedules;
}

/** What the run provides for recording the operations of clients. */
interface Recording {
  readonly needs: ReturnType<typeof needsOf>;
  readonly sliced: ReturnType<typeof createSliceRecorder>;
  readonly faultySince: FaultPlan['activeSince'] | undefined;
  readonly deletes: readonly WatchedDeletes[];
}

/** Adds the client groups. Operations that no history keeps are counted in `live`, and by class of key in `byClass`. */
function addClientGroups(
  world: World,
  scenario: Scenario,
  options: SimulateOptions,
  { needs, sliced, faultySince, deletes }: Recording,
) {
  const positions = { next: 0 };
  let sessions = 0;
  const keyspaces = keyspacesOf(scenario.clients);
  const live = emptyMetrics(scenario);
  const byClass = scenario.keyClasses && emptyMetrics(scenario);
  const clients = mapped(scenario.clients, (group) => {
    const { name } = group;
    const { digest } = world.kernel;
    const { watcher } = options;
    const streaming = () => {
      const into = (metrics: Metrics) => new LiveMetrics(metrics, name, faultySince, group.until);
      const counted = byClass ? alsoByClass(into(live), into(byClass), world.keyClasses.of) : into(live);
      const all = sliced?.clients(name, counted, faultySince) ?? counted;
      return new StreamingRecorder(
        name,
        positions,
        digest,
        watchedClients(all, name, watcher, world),
        () => world.isAtGuard,
      );
    };
    const recorder =
      !group.history || watcher !== undefined
        ? streaming()
        : options.histories === 'needed' && !needsHistory(scenario, group)
          ? new ExcerptRecorder(
              name,
              positions,
              excerptOf(scenario, options.isShown ?? true),
              streaming(),
              world.kinds,
            )
          : createRecorder(name, positions, digest, world.kinds);
    if (group.script !== undefined) return new ScriptedClients(world, group, recorder, () => sessions++);
    const active = group.until >= scenario.duration ? endless(group) : group;
    return addClients(
      world,
      active,
      withDeletes(recorder, name, deletes),
      () => sessions++,
      keyspaces.get(group.target),
      needs.measures.get(name),
    );
  });
  return { clients, live, byClass };
}

const NOTHING_OBSERVED: RunRecord['observed'] = new Map();

function observersOf(world: World, wanted: Wanted): FamilyObservers {
  const { kernel, nodes, groups, kinds, callers, measures } = world;
  const timing = measures.timing!;
  const measure = measures.note.bind(measures);
  const now = () => kernel.now;
  const operationSeedOf = (sender: NodeId, id: number) =>
    callers.calls.attemptOf(sender, id)?.operation.outgoing.operationSeed;
  return new FamilyObservers(
    wanted,
    { nodes, groups, kinds, now, timing, measure, operationSeedOf },
    world.guard.bind(world),
  );
}

/**
 * Removes a client group's end time. It then keeps the load constant until the last measured operation has finished.
 */
const endless = cached((group: ClientGroup): ClientGroup => ({ ...group, until: Infinity }));

/** The seeds of `runs` runs, by {@link seedAt}. */
export const seedsOf = (seed: string, runs: number): readonly string[] =>
  Array.from({ length: runs }, (_, i) => seedAt(seed, i));

/** Records for each station which moments (mean, variance, …) of its times are finite, and whether its nodes own partitions. */
function withModelFacts(
  stations: readonly StationMetrics[],
  scenario: Scenario,
  models: Models,
): readonly StationMetrics[] {
  const known = momentsOf(scenario, models);
  const pulls = ({ group }: StationMetrics) =>
    scenario.nodes.some(({ name, model }) => name === group && pullsFrom.of(models.get(model)) !== undefined);
  return stations.map((station) => ({
    ...station,
    moments: known.get(station.group) ?? station.moments,
    ...(pulls(station) && { isPartitioned: true }),
  }));
}

const stationMetricsOf = (
  stations: readonly StationMetrics[],
  audits: readonly StationAudit[],
  deployments: ReturnType<Control['records']>,
) => withBusiest(stations, audits).map((each) => withChangingSize(each, audits, deployments));

/** Adds to each station the load of its busiest node, and the highest number of arrivals at one node. */
function withBusiest(
  stations: readonly StationMetrics[],
  audits: readonly StationAudit[],
): readonly StationMetrics[] {
  const byStation = groupedBy(audits, ({ node, resource }) =>
    stationKey(node.slice(0, node.lastIndexOf('/')), resource),
  );
  return stations.map((station): StationMetrics => {
    const nodes = byStation.get(stationKey(station.group, station.resource));
    if (nodes === undefined) return station;
    const busiest = greatest(nodes, ({ present }) => present)!;
    return {
      ...station,
      busiest: busiest.present * station.time,
      busiestBusy: busiest.busy * station.time,
      busiestNodes: new Map([[busiest.node, 1]]),
      idleNodes: nodes.filter(({ arrivals, busy }) => arrivals + busy === 0).length,
      hottest: nodes.reduce((most, { arrivals }) => Math.max(most, arrivals), 0),
    };
  });
}

/** Reports inconsistent station counters as violations. They indicate a bug in Foretell. */
function audited(world: World, audits: readonly StationAudit[]): readonly ViolationRecord[] {
  return audits.flatMap((audit) =>
    auditProblems(audit).map((explanation): ViolationRecord => {
      const group = world.nodes.find(({ name }) => name === audit.node)!.group.name;
      return { group, rule: 'station-audit', at: audit.to, node: audit.node, explanation };
    }),
  );
}

/** Schedules the start of measurement, for stations and counters, at the end of the warm-up. */
function warmUpUntil(world: World, warmUp: Instant): void {
  const { kernel } = world;
  if (warmUp === 0) {
    world.stations.beginMeasuring();
    return;
  }
  const over = kernel.handler(() => {
    world.stations.beginMeasuring();
    for (const { counters } of world.nodes) counters.clear();
  });
  kernel.describe(over, { describe: () => 'the warm-up is over' });
  kernel.schedule(warmUp, over, 0, 0, undefined);
}

/** If the scenario has no clients, reports the customers of all stations to the watcher. */
function watched(watchFor: WatchFor, watcher: Watcher | undefined, world: () => World): WatchFor {
  if (watcher === undefined) return watchFor;
  return (clock, group, members, resource) => {
    const watch = watchFor(clock, group, members, resource);
    const name = `${group}.${resource}`;
    return {
      get window() {
        return watch.window;
      },
      join: (...node) => watch.join(...node),
      begin: () => watch.begin(),
      end: () => watch.end(),
      shift: (waiting, busy, present) => watch.shift(waiting, busy, present),
      foundFull: () => watch.foundFull(),
      refused: (why) => watch.refused(why),
      arrived() {
        watch.arrived();
        if (watcher.began(clock.now)) world().giveUp(ENOUGH);
      },
      left(visit, why) {
        watch.left(visit, why);
        if (why === undefined) watcher.ended(name, clock.now - visit.arrivedAt, clock.now);
      },
    };
  };
}

const ENOUGH = 'the watcher ended the run';

/** Reports the operations of a client group to the watcher too. */
function watchedClients(live: Watch, name: string, watcher: Watcher | undefined, world: World): Watch {
  if (watcher === undefined) return live;
  return {
    began(intendedAt) {
      if (watcher.began(intendedAt)) world.giveUp(ENOUGH);
    },
    ok(f, from, now, key) {
      live.ok(f, from, now, key);
      watcher.ended(name, now - from, now);
    },
    other: (operation, now) => live.other(operation, now),
    flush: () => live.flush(),
  };
}

/** Reports each operation to `watch`, and also to `byClass`, which receives the class as the name of the operation. */
function alsoByClass(watch: Watch, byClass: LiveMetrics, classOf: Classifier): Watch {
  return {
    ok(f, from, now, key) {
      watch.ok(f, from, now, key);
      const name = classOf(key);
      if (name !== undefined) byClass.ok(name, from, now);
    },
    other(operation, now) {
      watch.other(operation, now);
      const name = classOf(operation.key);
      if (name !== undefined) byClass.other({ ...operation, f: name }, now);
    },
    flush() {
      watch.flush();
      byClass.flush();
    },
  };
}

function countersOf({ nodes }: World): RunRecord['counters'] {
  const all = [];
  for (const node of nodes)
    for (const [name, value] of node.counters) all.push({ node: node.name, name, value });
  return all;
}

function rulesOf({ groups }: World): RunRecord['rules'] {
  const all = [];
  for (const { name, checked: evaluated } of groups.values())
    for (const rule in evaluated) all.push({ group: name, rule, checked: evaluated[rule]! });
  return all;
}

/** Starts the recordings from which checkers learn the order of versions and the source of a stale read. */
function recordOrders(world: World, { clients }: Scenario, { orders, ownKeysOnly }: Needs): void {
  for (const name of orders) {
    const group = world.groups.get(name);
    const isStore = group?.model?.operations?.read !== undefined && forwards.of(group.model) === undefined;
    // If clients call the store directly, their history already records which node served each read.
    if (!isStore || clients.every(({ target }) => target === name)) {
      world.orders.set(name, { group: name, reports: [] });
      continue;
    }
    const served: ServedRead[] = [];
    world.orders.set(name, { group: name, reports: [], served });
    const record = (node: string, key: Json, value: Json) => {
      if (!ownKeysOnly || isOwnKey(key)) served.push({ at: world.kernel.now, node, key, value });
    };
    group.onRead = record;
  }
}

/**
 * Returns the tracker of stored values, or `undefined` if no group needs it. A group reads from the stores that it can
 * reach. If it reaches none, it reads from the stores that its callers can reach.
 */
function storedValuesOf(
  nodes: readonly NodeGroup[],
  { groups, kinds }: Pick<WorldCore, 'groups' | 'kinds'>,
): StoredValues | undefined {
  const modelOf = (name: string) => groups.get(name)?.model;
  const readers = nodes.filter(({ name, params }) => readsStoredValues.of(modelOf(name))?.(params));
  if (readers.length === 0) return undefined;
  // A model that declares no kind counts as a store if it runs no steps and calls no other group.
  const isStore = ({ name, params }: NodeGroup) =>
    modelOf(name)?.kind === undefined
      ? reachedFrom(nodes, name).size === 1 &&
        !Object.values(params).some((each) => typeof each === 'object' && 'steps' in each)
      : modelOf(name)!.kind === 'store';
  const storesFrom = (starts: readonly NodeGroup[]) =>
    nodes.filter(
      (group) => isStore(group) && starts.some(({ name }) => reachedFrom(nodes, name).has(group.name)),
    );
  const values = new StoredValues(kinds);
  for (const reader of readers) {
    const own = storesFrom([reader]);
    const callers = nodes.filter(({ name }) => reachedFrom(nodes, name).has(reader.name));
    values.addReader(
      reader.name,
      (own.length > 0 ? own : storesFrom(callers)).map(({ name }) => name),
    );
  }
  return values;
}
