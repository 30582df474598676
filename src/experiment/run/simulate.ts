/**
 * Simulates one run: builds a world from a scenario and a seed, and returns a run record.
 *
 * Pure and deterministic: the same scenario and seed give the same record, with any event queue, and whether or not
 * the run was read on the way.
 */

import type { ServedRead } from '../../analysis/history/version-order.js';
import { hasCoarsePieces } from '../../analysis/metrics/busiest-node.js';
import { auditProblems, countersIn, metersIn, stationsIn } from '../../analysis/metrics/of-record.js';
import type { StationMetrics } from '../../analysis/metrics/station.js';
import { createGrid, type Grid, measuredPeriod, narrowed } from '../../analysis/record/grid.js';
import { thinningOf } from '../../analysis/record/scale.js';
import type { TimeSeries } from '../../analysis/record/time-series.js';
import type { DeploymentRecord, FaultRecord, RunRecord, ViolationRecord } from '../../analysis/run-record.js';
import { filtered, mapped } from '../../kernel/collect.js';
import type { Json } from '../../kernel/json.js';
import type { Streams } from '../../kernel/random.js';
import type { Instant } from '../../kernel/time.js';
import type { EventWatch } from '../../kernel/watched.js';
import { isOwnKey } from '../../language/keys/own.js';
import { forwards, pullsFrom, readsStoredValues } from '../../model/extensions.js';
import type { NodeId } from '../../model/message.js';
import { reachedFrom } from '../../scenario/called-groups.js';
import { evenlyLoadedIn } from '../../scenario/even-load.js';
import type { Windowed } from '../../scenario/expectations/windowed.js';
import type { NodeGroup, Preparation, Scenario } from '../../scenario/scenario.js';
import type { Models } from '../../scenario/source.js';
import { CompiledClients } from '../../sim/compiled/clients.js';
import { Tier, Unsupported } from '../../sim/compiled/tier.js';
import { Control } from '../../sim/deployments/control-plane.js';
import { isInstant } from '../../sim/faults/index.js';
import { BegunFaults, scheduleFaults } from '../../sim/faults/schedule.js';
import type { Journal } from '../../sim/journal/world.js';
import { sampleConnections } from '../../sim/sessions/sampler.js';
import { sessionsOf } from '../../sim/sessions/sessions.js';
import { addClients } from '../../sim/workload/clients.js';
import { ExcerptRecorder } from '../../sim/workload/excerpt-recorder.js';
import { createRecorder } from '../../sim/workload/recorder.js';
import { ScriptedClients } from '../../sim/workload/script.js';
import { keyspacesOf } from '../../sim/workload/transactions.js';
import type { WorldCore } from '../../sim/world/core.js';
import { FamilyObservers, type Wanted } from '../../sim/world/family-observers.js';
import type { Observer, SampledPeriod } from '../../sim/world/observer.js';
import type { WorldView } from '../../sim/world/options.js';
import { StoredValues } from '../../sim/world/stored-values.js';
import { createTrace, type Trace } from '../../sim/world/trace.js';
import { TRAFFIC_OF_NODES } from '../../sim/world/wire/sizes.js';
import { trafficObserver } from '../../sim/world/wire/traffic.js';
import type { World } from '../../sim/world/world.js';
import { scaledDown, scaleOf, wholeFaultRecords } from './cell.js';
import { bordersOf, faultEvents, gridOf } from './grid.js';
import type { Nodes } from './node-names.js';
import { asSimulated } from './other-times.js';
import { outagesOf } from './outage.js';
import { earlierRun, type PlannedScenario } from './run-plan.js';
import { seedAt } from './seeds.js';
import { buildWorld } from './simulate/build-world.js';
import { auditConservation } from './simulate/conservation.js';
import { billingOf } from './simulate/costs.js';
import { deployedIn, withChangingSize } from './simulate/deployments.js';
import { digestOfRun } from './simulate/digest.js';
import { engineOf, soleRefusalOf } from './simulate/engine.js';
import { awaitErasure, type WatchedDeletes, watchDeletes, withDeletes } from './simulate/erasure.js';
import { withFinalReads } from './simulate/final-reads.js';
import { stopIfHopeless } from './simulate/hopeless-runs.js';
import { impliedIn } from './simulate/implied.js';
import { momentsOf } from './simulate/moments.js';
import { excerptOf, type Needs, needsHistory, needsOf } from './simulate/needs.js';
import { preparationOf } from './simulate/preparation.js';
import { awaitResponses, createRunDriver, type RunDriver } from './simulate/run-to-end.js';
import { sampleMeasures } from './simulate/sampled-measures.js';
import { recordScheduledRuns } from './simulate/scheduled-runs.js';
import { type OnSend, watchMessages } from './simulate/sent-messages.js';
import { lineageOf, unpushedIn } from './simulate/stages.js';
import { BoundedSubjects } from './simulate/subjects.js';
import { withUnseenWriters } from './simulate/unseen-writers.js';

export type { Models };

export interface SimulateOptions {
  readonly seed: string;
  /** Replaces the random streams that the seed would give. */
  readonly streams?: Streams;
  /** Replaces the seed for the addresses of nodes. */
  readonly addressSeed?: string;
  /** The implementation of the event queue. Both implementations give the same record. The default is `fast`. */
  readonly queue?: 'fast' | 'heap';
  /** With `auto`, the default, the compiled tier runs what it can. Both engines give the same record. */
  readonly engine?: 'auto' | 'general' | undefined;
  /** What has ended an attempt in the compiled tier; see {@link withFallback}. */
  readonly unsupported?: string;
  readonly shuffleTies?: boolean;
  /**
   * With `needed`, client groups keep a whole history only if an expectation needs it.
   * With `all`, observers also record what no expectation needs. By default, only the histories of clients are whole.
   */
  readonly histories?: 'all' | 'needed';
  /** If false, a group without a whole history keeps no operations for a report either. */
  readonly isShown?: boolean;
  /** Records the whole run as one window, and derives no metrics. This is faster, for a caller that reads none. */
  readonly hasOneWindow?: boolean;
  /** Also reads the run in each outage; see `outage.ts`. */
  readonly readsOutages?: boolean;
  /** Freezes messages and disk records, to detect models that share state. */
  readonly freeze?: boolean;
  /** Records a trace of this window. */
  readonly trace?: { readonly from: Instant; readonly to: Instant; readonly max?: number };
  /** Receives the steps of the nodes. A run with a journal has no trace. */
  readonly journal?: Journal;
  /** A callback before each event. It slows the run down. */
  readonly onEvent?: EventWatch;
  /** Called for every message that a node sends over the network. */
  readonly onSend?: OnSend;
  /** Creates the observer of calls, requests and jobs; see `span-tracing.ts`. */
  readonly spans?: (world: WorldView) => Observer;
  /** What the observer of a continued run traces. */
  readonly sampled?: readonly SampledPeriod[];
  /** Called before the run starts. Shrinking uses it to decide the fate of each message. */
  readonly steer?: (world: World) => void;
  /** Replaces the initial state that the families would prepare. Their pilot runs use it. */
  readonly preparation?: Preparation;
}

export interface Simulated {
  readonly record: RunRecord;
  readonly trace: Trace | undefined;
  readonly nodes: Nodes;
}

/** Simulates the scenario once. `models` must contain every model that it names. */
export const simulate = (scenario: PlannedScenario, models: Models, options: SimulateOptions): Simulated =>
  withFallback(options, (own) => new Run(scenario, models, own).conclude(scenario, own));

const simulateOnGeneral: typeof simulate = (scenario, models, options) =>
  simulate(scenario, models, { ...options, engine: 'general' });

/** The state in which the nodes begin. If the general engine is asked for, it also makes the pilot runs. */
export const preparationFor = (
  scenario: Scenario,
  models: Models,
  { engine }: Pick<SimulateOptions, 'engine'>,
) => preparationOf(scenario, models, engine === 'general' ? simulateOnGeneral : simulate);

/** Calls `run` again, with options for the general engine, if the compiled tier gives up on the way. */
export function withFallback<Options extends SimulateOptions, T>(
  options: Options,
  run: (options: Options) => T,
): T {
  try {
    return run(options);
  } catch (error) {
    if (!(error instanceof Unsupported)) throw error;
    return run({ ...options, unsupported: error.message });
  }
}

declare function structuredClone<T>(data: T): T;

/** A run that can be read, and then continued or asked about another period. */
export class Run {
  readonly world: World;
  readonly driver: RunDriver;
  private readonly engine: RunRecord['engine'];
  private readonly trace: Trace | undefined;
  private readonly oneWindow: Grid | undefined;
  private readonly parts: ReturnType<typeof assemble>;
  private readonly preparation: Preparation | undefined;
  /** The scenario that is being simulated or read. */
  private current: Scenario;
  /** The state at the latest horizon, before the run went on to wait for responses. */
  private reached: ReturnType<typeof stateAt> | undefined = undefined;
  private hopeless: string | undefined = undefined;
  /** The record for a report, which shares the results of observers with the run until that goes on. */
  private shown: RunRecord | undefined = undefined;
  private hasFinalReads = false;

  constructor(
    stated: PlannedScenario,
    private readonly models: Models,
    private readonly options: SimulateOptions,
  ) {
    const scenario = asSimulated(stated, options.seed);
    const needs = needsOf(scenario);
    const trace = options.trace && createTrace(options.trace.from, options.trace.to, options.trace.max);
    const preparation = options.preparation ?? preparationFor(scenario, models, options);
    [this.current, this.trace, this.preparation] = [scenario, trace, preparation];
    this.oneWindow = options.hasOneWindow ? createGrid(scenario, [], Number(scenario.duration)) : undefined;
    const borders = this.bordersOf(stated);
    this.engine = engineOf(scenario, models, options);
    const isCompiled = this.engine.name === 'compiled';
    this.world = buildWorld(scenario, models, options, { trace, borders, needs, preparation, isCompiled });
    this.parts = assemble(this.world, () => this.current, models, options);
    if (!options.hasOneWindow) this.parts.subjects.plan(windowedIn(stated), stated);
    this.driver = createRunDriver(
      () => this.current,
      this.world,
      needs,
      options.unsupported ?? soleRefusalOf(scenario, models),
    );
  }

  /** A run that was stopped only because it would miss a bound can still be completed. */
  get canGoOn(): boolean {
    return this.world.stopped === this.hopeless && !this.hasFinalReads;
  }

  /** Whether this run can give the record of a scenario that differs from its own only in its times. */
  canReach(stated: PlannedScenario, options: SimulateOptions): boolean {
    const { kernel, recorder } = this.world;
    const { faults, maxEvents } = asSimulated(stated, options.seed);
    const stopsIfHopeless = stated.plan?.stopsIfHopeless;
    const horizon = horizonOf(stated, options.seed);
    const past = (borders: readonly Instant[]) => borders.filter((at) => at <= kernel.now).join();
    return (
      (horizon > kernel.now ||
        (horizon === this.reached?.horizon &&
          (horizon === kernel.now || stated.duration === this.reached.duration))) &&
      kernel.events < maxEvents &&
      this.canGoOn &&
      !(stopsIfHopeless && this.hopeless) &&
      (!stopsIfHopeless || kernel.now <= resumedAt(stated, options.seed)) &&
      past(recorder.borders) === past(this.bordersOf(stated)) &&
      this.parts.faults.canExtend(faults) &&
      this.parts.subjects.canPlan(windowedIn(stated), stated)
    );
  }

  /** Ends the faults before their time. The run then no longer follows its scenario, so it must not be kept open. */
  endFaults(): void {
    this.parts.faults.endAll();
  }

  /** Runs to the duration of the scenario, and then until the work of that time has ended. */
  private advance(stated: PlannedScenario, options: SimulateOptions): void {
    const { world, driver, parts } = this;
    // The record of a pilot run is replaced by that of its continuation, so it needs no copy.
    const shown = stated.plan?.isChosen && options.isShown !== false ? undefined : this.shown;
    const hasBegun = world.kernel.events > 0 || this.reached !== undefined;
    const scenario = hasBegun ? asSimulated(stated, options.seed) : this.current;
    const horizon = horizonOf(stated, options.seed);
    const isReached = horizon === this.reached?.horizon && stated.duration === this.reached.duration;
    if (isReached && this.hopeless === undefined) return;
    if (this.hopeless !== undefined) world.stopped = this.hopeless = undefined;
    const shared = shown && { observed: shown.observed, contents: shown.contents, orders: shown.orders };
    if (shown) Object.assign(shown, structuredClone(shared));
    if (hasBegun) {
      world.spans?.resume(options.sampled);
      world.recorder.replan(this.bordersOf(stated));
      parts.subjects.plan(windowedIn(stated), stated);
      parts.faults.extend(scenario.faults);
    }
    [this.current, this.shown] = [scenario, undefined];
    let countsAfter = resumedAt(stated, options.seed);
    const stop = (reason: string) => {
      if (world.kernel.now < horizon) this.hopeless ??= reason;
      world.giveUp(reason);
    };
    stopIfHopeless(world, scaledDown(stated), () => world.kernel.now > countsAfter, stop);
    driver.runTo(horizon);
    this.reached = stateAt(horizon, stated.duration, world, options.seed);
    awaitResponses(scenario, stated.duration, world, driver);
    for (const each of parts.deletes) awaitErasure(each, stated, driver);
    countsAfter = Infinity;
  }

  /** Returns the record of the scenario's measured period. The scenario is the run's own, or one that it {@link canReach}. */
  read(stated: PlannedScenario, options: SimulateOptions): Simulated {
    const { world, trace } = this;
    this.advance(stated, options);
    world.meters.catchUp();
    if (this.oneWindow)
      return { record: this.recordOf(stated, this.oneWindow, []), trace, nodes: world.nodes };
    const grid = gridOf(stated, undefined, options.seed);
    const outages =
      world.stopped === undefined && (options.readsOutages || stated.plan?.outage) ? outagesOf(stated) : [];
    const recordOf: Run['recordOf'] = (...query) =>
      world.recorder.provisionally(() => this.recordOf(...query));
    const whole = recordOf(stated, grid, windowedIn(stated));
    const duringOutages = outages.map(({ scenario }) => recordOf(scenario, narrowed(grid, scenario), []));
    const record = outages.length > 0 ? { ...whole, duringOutages } : whole;
    if (options.isShown !== false) this.shown = record;
    return { record, trace, nodes: world.nodes };
  }

  /** Like {@link read}, and then makes the final reads that the checks of the scenario need. After these, the run cannot go on. */
  conclude(stated: PlannedScenario, options: SimulateOptions): Simulated {
    const { world, driver, parts } = this;
    const simulated = this.read(stated, options);
    const recordNow = () =>
      world.recorder.provisionally(() =>
        this.recordOf(stated, this.oneWindow ?? gridOf(stated, undefined, options.seed), []),
      );
    const { faults, clients } = parts;
    const record = withFinalReads(stated, simulated.record, {
      world,
      driver,
      faults,
      clients,
      record: recordNow,
    });
    this.hasFinalReads = record.afterFinalReads !== undefined;
    if (this.shown !== undefined) this.shown = record;
    return { ...simulated, record };
  }

  private bordersOf(stated: PlannedScenario): readonly Instant[] {
    return this.oneWindow?.borders ?? bordersOf(stated, this.options.seed);
  }

  private recordOf(scenario: PlannedScenario, grid: Grid, windowed: readonly Windowed[]): RunRecord {
    const { world, parts, models, preparation } = this;
    const { kernel, recorder } = world;
    const reached = this.reached!;
    const digest = digestOfRun(world);
    const period = measuredPeriod(grid);
    this.current = scenario;
    const faults = wholeFaultRecords(parts.faults.records(kernel.now, scenario.faults), scenario);
    const sampled = this.driver.finish();
    let reported!: ReturnType<typeof reportUnfinished>;
    const query = { isPast: period.to < reached.horizon, lastingFaultAt: lastingFaultAt(scenario) };
    const measures = world.measures.read(grid, query, () => {
      reported = reportUnfinished(world, parts, scenario, faults);
    });
    const deployments = parts.control.records(grid);
    const timeSeries = recorder.read(grid, faultEvents(faults), scaleOf(scenario));
    const pods = reached.pods.map((read) => read(timeSeries));
    const pauses = pods.flatMap((each) => each.pauses ?? []);
    const deferred = recorder.deferred.read(timeSeries, period);
    const misfits = [
      ...parts.control.misfits(reached.horizon),
      ...reached.moving,
      ...(parts.sessions?.pushes.unaddressed() ?? []),
    ];
    const stations = this.oneWindow ? [] : withModelFacts(timeSeries, deployments, scenario, models);
    const meters = this.oneWindow
      ? []
      : metersIn(timeSeries, period, deployments).map((meter) => ({
          ...meter,
          ...loadFactsOf(meter, scenario),
        }));
    meters.push(...pods.flatMap((each) => each.resource ?? []));
    const implied = this.oneWindow ? [] : impliedIn(world, timeSeries, period);
    const record: RunRecord = {
      seed: this.options.seed,
      engine: this.engine,
      digest,
      // Budgets need the cost of a run of this duration.
      events: Math.round(kernel.events * (reached.duration / reached.horizon)),
      endedAt: kernel.now,
      ...(query.isPast && { isPast: true }),
      ...(world.programs && troubleOf(world.programs)),
      clients: mapped(parts.clients, (group) =>
        withUnseenWriters(group.record(), scenario, models, world.kinds),
      ),
      outages: [...recorder.clients.values()].flatMap((each) => each.outagesIn(period, faults)),
      faults,
      measures,
      counters: countersIn(timeSeries, period),
      violations: [
        ...world.violations,
        ...audited(world, timeSeries),
        ...auditConservation(world, parts.clients),
      ],
      ...recordedBy(world, reached.duration < reached.horizon ? period.to : Infinity),
      failedCalls: world.callers.failedCalls.sentBefore(period.to),
      ...sampled,
      ...reported,
      stations,
      meters,
      timeSeries,
      ...(parts.deletes.length > 0 && {
        erasures: parts.deletes.map(({ watch }) => watch.record(period.to)),
      }),
      ...(pods.length > 0 && { pods: pods.map(({ use }) => use) }),
      ...(pauses.length > 0 && { pauses }),
      ...(implied.length > 0 && { implied }),
      ...(deployments.length > 0 && { deployments }),
      ...(deferred.length > 0 && { deferred }),
      ...(misfits.length > 0 && { misfits }),
      ...(preparation?.initial && { prepared: preparation.facts }),
      ...(preparation?.starts?.length && { starts: preparation.starts }),
      ...parts.subjects.read(windowed, scenario, { stations, meters }),
    };
    return parts.billing?.billed(record) ?? record;
  }
}

const windowedIn = ({ expect, observe }: Scenario): Windowed[] =>
  [...expect, ...observe].filter((each) => each.kind === 'in every');

/** The start of the last fault that outlasts the run. */
const lastingFaultAt = ({ faults, duration }: Scenario): Instant =>
  faults
    .filter(
      (each) =>
        each.at < duration && each.at + (each.duration ?? Infinity) >= duration && !isInstant(each.action),
    )
    .reduce((last, { at }) => Math.max(last, at), 0);

/** Adds the clients, the faults and the observers to a world. `current` returns the scenario whose times apply now. */
function assemble(world: World, current: () => Scenario, models: Models, options: SimulateOptions) {
  const scenario = current();
  const needs = needsOf(scenario);
  const control = new Control(world);
  world.control = control;
  control.deploy(deployedIn(scenario, models, world));
  const begun = scenario.faults.length === 0 || options.hasOneWindow ? undefined : new BegunFaults();
  const deletes = watchDeletes(world, scenario);
  const clients = addClientGroups(world, scenario, options, { needs, begun, deletes });
  const sample = sampleMeasures(world, scenario, needs);
  const subjects = new BoundedSubjects(world, scenario);
  if (options.onSend !== undefined) watchMessages(world, options.onSend);
  const faults = scheduleFaults(world, scenario.faults, begun);
  options.steer?.(world);
  const billing = observe(world, current, needs, options);
  const schedulesIn = recordScheduledRuns(scenario, world);
  const sessions = world.work.sessions && sessionsOf(world);
  return { control, deletes, clients, sample, subjects, faults, billing, schedulesIn, sessions };
}

const resumedAt = (scenario: PlannedScenario, seed: string): Instant =>
  (earlierRun(scenario, seed)?.endedAt ?? -2) + 1;

/** Where a run stops, apart from waiting for the work of its period. */
const horizonOf = (scenario: PlannedScenario, seed: string): Instant =>
  earlierRun(scenario, seed)?.isPast ? resumedAt(scenario, seed) : scenario.duration;

const stateAt = (horizon: Instant, duration: Instant, world: World, seed: string) => ({
  horizon,
  duration,
  pods: world.podRecorders.map((note) => note(seed)),
  moving: world.work.sessions ? sessionsOf(world).moving() : [],
});

/** Lets all parts of a run report the work that is in progress. None of them changes its own state. */
function reportUnfinished(
  world: World,
  parts: ReturnType<typeof assemble>,
  scenario: Scenario,
  faults: readonly FaultRecord[],
) {
  const { callers, groups, kernel, lineage, recorder, work } = world;
  const resumeLineage = lineage?.end();
  const schedules = parts.schedulesIn?.(measuredPeriod(scenario));
  parts.sample?.();
  work.sessions?.finish(scenario.duration);
  for (const each of [work, callers.calls.ledger, world.stations]) each.recordUnfinished();
  for (const each of recorder.clients.values()) each.recordUnfinished(world.isAtGuard);
  for (const { memory } of world.nodes) memory?.writeUntilNow();
  for (const { monitor } of groups.values()) monitor?.ended?.(kernel.now);
  lineage?.countUnfinished();
  const observed = world.observers?.finish(faults, scenario) ?? NOTHING_OBSERVED;
  const reported = { observed, ...(schedules && { schedules }), ...unpushedIn(scenario, world) };
  resumeLineage?.();
  return reported;
}

/** What the models have reported during the run. */
const recordedBy = (world: World, until: Instant) => ({
  stopped: world.stopped,
  ...(world.isAtGuard && { isAtGuard: true as const }),
  series: filtered(world.series, ({ at }) => at < until),
  rules: rulesOf(world),
  conditions: world.conditions.records(),
  orders: [...world.orders.values()],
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

/** Attaches the observers that the expectations, the sessions, the sizes and the prices need. Returns the billing, if there are prices. */
function observe(world: World, current: () => Scenario, needs: Needs, { histories }: SimulateOptions) {
  const scenario = current();
  recordOrders(world, scenario, needs);
  world.storedValues = storedValuesOf(scenario.nodes, world);
  sampleConnections(world);
  const billing = billingOf(current, world);
  const traffic =
    scenario.unstated?.some(({ watch }) => watch?.kind === 'fact' && watch.seenIn === TRAFFIC_OF_NODES) &&
    trafficObserver(world);
  const own = [billing?.observer, traffic].flatMap((observer) =>
    observer ? { observer, expectations: [], needsAll: false } : [],
  );
  const wanted = needs.recordings;
  const observers = (wanted?.observers ?? []).map((each) =>
    histories === 'all' ? { ...each, needsAll: true } : each,
  );
  const recordings = (wanted ?? own[0]) && { channels: [], ...wanted, observers: [...observers, ...own] };
  world.observers = recordings && observersOf(world, recordings, scenario);
  world.lineage = lineageOf(scenario, world, needs);
  return billing;
}

/** What the run provides for recording the operations of clients. */
interface Recording {
  readonly needs: ReturnType<typeof needsOf>;
  readonly begun: BegunFaults | undefined;
  readonly deletes: readonly WatchedDeletes[];
}

function addClientGroups(
  world: World,
  scenario: Scenario,
  options: SimulateOptions,
  { needs, begun, deletes }: Recording,
) {
  const positions = { next: 0 };
  let sessions = 0;
  const keyspaces = keyspacesOf(scenario.clients);
  const byClass = scenario.faults.length > 0 ? 'by name and class' : 'by name';
  return mapped(scenario.clients, (group) => {
    const { name } = group;
    const { digest } = world.kernel;
    const isExcerpt = group.history && options.histories === 'needed' && !needsHistory(scenario, group);
    world.recorder.operations(name, {
      faults: begun,
      outages: group.history && !options.hasOneWindow ? byClass : undefined,
    });
    const excerpt = isExcerpt
      ? excerptOf(scenario, options.isShown ?? true)
      : { around: undefined, hasTimings: false };
    const recorder =
      group.history && !isExcerpt
        ? createRecorder(name, positions, digest, world.kinds)
        : new ExcerptRecorder(name, positions, excerpt, digest, world.kinds);
    const { carrier } = world.callers.calls;
    if (carrier instanceof Tier)
      return new CompiledClients(carrier, group, recorder, () => sessions++, needs.measures.get(name));
    if (group.script !== undefined) return new ScriptedClients(world, group, recorder, () => sessions++);
    return addClients(
      world,
      group,
      withDeletes(recorder, name, deletes),
      () => sessions++,
      keyspaces.get(group.target),
      needs.measures.get(name),
    );
  });
}

const NOTHING_OBSERVED: RunRecord['observed'] = new Map();

function observersOf(world: World, wanted: Wanted, scenario: Scenario): FamilyObservers {
  const { kernel, nodes, groups, kinds, callers, measures } = world;
  const { warmUp, duration } = scenario;
  const timing = { warmUp, duration };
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

/** The seeds of `runs` runs, by {@link seedAt}. */
export const seedsOf = (seed: string, runs: number): readonly string[] =>
  Array.from({ length: runs }, (_, i) => seedAt(seed, i));

/** The stations, each with its size, which moments (mean, variance, …) of its times are finite, and whether its load is even. */
function withModelFacts(
  record: TimeSeries,
  deployments: readonly DeploymentRecord[],
  scenario: PlannedScenario,
  models: Models,
): readonly StationMetrics[] {
  const resources = record.resources.filter(({ station }) => station);
  if (resources.length === 0) return [];
  const known = momentsOf(scenario, models);
  const pulls = ({ group }: StationMetrics) =>
    scenario.nodes.some(({ name, model }) => name === group && pullsFrom.of(models.get(model)) !== undefined);
  return stationsIn(record, measuredPeriod(record.grid)).map((station, i) => ({
    ...withChangingSize(station, resources[i]!.members.length, deployments),
    moments: known.get(station.group) ?? station.moments,
    ...loadFactsOf(station, scenario),
    ...(scenario.plan?.isBrief &&
      hasCoarsePieces(station.time, station.areas.busy / station.served) && { isCoarse: true }),
    ...(pulls(station) && { isPartitioned: true }),
  }));
}

/** What the scenario says about the load on the nodes of a group. */
const loadFactsOf = ({ group, loads }: Pick<StationMetrics, 'group' | 'loads'>, scenario: Scenario) => ({
  ...(loads.length > 0 && evenlyLoadedIn(scenario).has(group) && ({ isEven: true } as const)),
  ...(scaleOf(scenario) && { thinning: thinningOf(scaleOf(scenario), group) }),
});

/** Reports inconsistent records of stations as violations. They indicate a bug in Foretell. */
const audited = ({ stations, kernel }: World, record: TimeSeries): readonly ViolationRecord[] =>
  record.resources.flatMap((each) =>
    (each.station && !stations.isInconsistent ? auditProblems(record, each) : []).map((explanation) => ({
      group: each.group,
      rule: 'station-audit',
      at: kernel.now,
      node: each.members[0]!.node,
      explanation,
    })),
  );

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
