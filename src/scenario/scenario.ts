/**
 * A scenario: the validated content of a scenario file, with all defaults.
 *
 * It is plain, read-only data. Durations are in ns, rates per second, ratios from 0 to 1, and sizes in bytes.
 */

import type { ZodType } from 'zod';
import type { Explainer } from '../analysis/check/explainer.js';
import type { Metrics } from '../analysis/metrics/metrics.js';
import type { Recording } from '../analysis/observed.js';
import type { PreparedStart } from '../analysis/record/prepared-start.js';
import type { Chart } from '../analysis/results/chart.js';
import type { DataTable } from '../analysis/results/data-table.js';
import type { ReportData, Row } from '../analysis/results/result.js';
import type { SweepResult } from '../analysis/results/sweep.js';
import type { RunRecord } from '../analysis/run-record.js';
import type { Warning } from '../analysis/warnings.js';
import type { Duration, Instant } from '../kernel/time.js';
import type { KeyClass } from '../language/keys/classes.js';
import type { Link } from '../language/links/link.js';
import type { OwnKeyword } from '../language/outside.js';
import type { DataOf } from '../language/setting.js';
import type { Proposal } from '../model/change.js';
import type { AnyModel } from '../model/model.js';
import type { DeclaredOperations } from '../model/operations.js';
import type { Lowering } from '../sim/compiled/lowering.js';
import type { AnyFault, Fault } from '../sim/faults/index.js';
import type { Region } from '../sim/places/regions.js';
import type { ClientGroup } from '../sim/workload/client-group.js';
import type { FamilyObserver } from '../sim/world/observed-run.js';
import type { Unstated } from './defaults/unstated.js';
import type { Expectation } from './expectations/index.js';
import type { Doubt } from './expectations/keyword.js';
import type { WarmUpBy } from './expression/warm-up.js';
import type { LINK_RULE, NETWORK } from './keys/network.js';
import type { TOP } from './keys/top.js';
import type { NodeGroup } from './node-group.js';
import type { Timing } from './stated-times.js';
import type { Varied } from './vary.js';

/** The keys that a scenario holds in another form than the parser reads them. */
type Derived = 'name' | 'duration' | 'continue' | 'effort' | 'scaleDown' | 'warmUp' | 'network';

export interface Scenario extends DataOf<typeof TOP, Derived> {
  /** Paths of the user's modules, each of which exports a family or a keyword. */
  readonly plugins: readonly string[];
  /** The families that the scenario was parsed with: first the built-in families, then the families from `plugins`. */
  readonly families: readonly Family[];
  readonly name: string;
  /** End of the run. */
  readonly duration: Instant;
  /** Operations scheduled before this time are not measured. For an automatic warm-up, it is 0 until pilot runs set it. */
  readonly warmUp: Instant;
  readonly warmUpBy: WarmUpBy;
  /** If it is absent, as in a hunt, all times are final: runs are not continued, and faults are not moved. */
  readonly timing?: Timing | undefined;
  readonly seed: string;
  /** The operation names that are declared as reads or writes. */
  readonly operations: DeclaredOperations;
  /** Absent if the scenario has no classes of keys. */
  readonly keyClasses?: readonly KeyClass[];
  /** Absent if the scenario has no regions. */
  readonly regions?: readonly Region[];
  readonly nodes: readonly NodeGroup[];
  readonly network: Network;
  readonly clients: readonly ClientGroup[];
  readonly faults: readonly Fault[];
  readonly expect: readonly Expectation[];
  /** Expectations that are evaluated and reported, but not required. */
  readonly observe: readonly Expectation[];
  /** The paths under `unknown` that have no value yet. Absent if there are none. */
  readonly unknown?: readonly string[];
  /** The lower bounds of those paths that have one. */
  readonly unknownAtLeast?: Readonly<Record<string, number>>;
  /** The guesses under `unknown` whose settings still have the guessed value. Absent if there are none. */
  readonly guesses?: readonly { readonly setting: string; readonly reason: string }[];
  /** The values that the file leaves out, and that can decide an answer. If it is absent, all values count as stated. */
  readonly unstated?: readonly Unstated[];
  /** The names of the charts to draw. If the list is empty, all applicable charts are drawn. */
  readonly report: readonly string[];
}

/** The parts of a family, as `defineFamily` returns them. Worker threads refer to a family by its name. */
export interface Family extends OwnKeyword {
  readonly models: readonly AnyModel[];
  /** The family's distributions, arrival processes, key distributions, steps, faults and expectations. */
  readonly keywords: readonly OwnKeyword[];
  readonly observers: readonly FamilyObserver[];
  /** How the compiled tier runs the family's models. Only built-in families have these. */
  readonly lowerings: readonly Lowering[];
  readonly preparations: readonly Preparer[];
  readonly predictions: readonly Predictor[];
  readonly explanations: readonly Explainer[];
  readonly doubts: readonly Doubt[];
  readonly ineffective: readonly EffectCheck[];
  readonly warnings: readonly WarningCheck[];
  readonly proposals: readonly Proposer[];
  /** Lists safety expectations as text. A remedy that breaks one of them says so, although the file does not state it. */
  readonly safeguards: readonly ((scenario: Scenario) => readonly string[])[];
  readonly charts: readonly FamilyChart[];
  readonly sweepCharts: readonly FamilyChart<SweepResult>[];
  readonly products: readonly Product[];
}

/** Finds settings that the rest of the scenario leaves without effect. Each is an input error, unless a change made it so. */
export type EffectCheck = (scenario: Scenario) => readonly IneffectiveSetting[];

export interface IneffectiveSetting {
  /** The error is reported at the first of these paths that the file states. If it states none, there is no error. */
  readonly paths: readonly string[];
  /** What the setting needs to take effect. It follows the word "expected". */
  readonly needs: string;
  readonly hint: string;
  /** The paths that could give it an effect. Those that decide which operations reach a group need not be listed. */
  readonly causes: readonly string[];
}

/** Proposes changes that the search for a remedy tries in addition to those that parameters declare. */
export type Proposer = (scenario: Scenario) => readonly Proposal[];

/** Finds mistakes in a scenario. Everything else is a measure, a counter or an event. */
export type WarningCheck = (scenario: Scenario, found: RunFindings) => readonly Warning[];

/** The data of all runs of a scenario. */
export interface RunFindings {
  /** `prepared` has the `facts` of the preparations, by node group. */
  readonly runs: readonly (Pick<RunRecord, 'measures' | 'faults'> & {
    readonly prepared?: Preparation['facts'] | undefined;
  })[];
}

/** One way to model a real product, which `model: redis`, hints and `foretell models redis` all read. */
export interface Product {
  /** Lower-case names under which users search for the product. */
  readonly names: readonly string[];
  readonly model: string;
  /**
   * The preset of the model that holds the product's defaults, without a version. If it is set, `model: NAME` in a scenario
   * means the model with this `like`. Of several uses of a product, only the main one sets it.
   */
  readonly like?: string;
  /** The role of the product that the model represents, as a sentence. */
  readonly about: string;
  /** How the model differs from the product. Omit it only if the snippet uses a measured `like` preset. */
  readonly approximation?: string;
  /**
   * YAML to paste under `nodes`, without indentation. It includes every group that it refers to. Its values are
   * examples, and not defaults. A `like` without a version is shown with the newest one.
   */
  readonly snippet: string;
}

/** A chart of a family. `dataset` is the family-specific data that the chart reads. */
export interface FamilyChart<Data = ReportData> extends Chart<Data> {
  readonly dataset?: Dataset;
}

/** The finished run from which a dataset is computed. */
export interface DatasetRun {
  readonly scenario: Scenario;
  readonly record: RunRecord;
}

/** Plain data that a family derives from runs for its charts. Define either `collect` and `merge`, or `detail`. */
export interface Dataset<Data = unknown, OfRun = unknown> {
  /** The dataset's key in the data of a report and in the points of a sweep. */
  readonly name: string;
  /** The recordings that the dataset reads. A run makes them only if a chart under `report` or an expectation needs them. */
  readonly needs?: readonly Recording[];
  /** Reduces a run to a small summary, in that run's thread. Returns `undefined` if the run has no relevant data. */
  collect?(run: DatasetRun & { readonly metrics: Metrics }): OfRun | undefined;
  /** Combines the data of the runs, in the order of seeds. `metrics` are merged over all runs. */
  merge?(runs: readonly OfRun[], scenario: Scenario, metrics: Metrics): Data | undefined;
  /** Describes only the run that the report shows. Sweeps have no such run. */
  detail?(run: DatasetRun & { readonly metrics: Metrics }): Data | undefined;
  /** Builds a table for the report and the terminal. `seed` identifies the run that the report shows. */
  table?(data: Data, seed: string): DataTable;
  /** Returns extra files about the displayed run, with paths relative to the result folder. Content may be in chunks. */
  files?(run: DatasetRun): Iterable<readonly [path: string, content: string | Iterable<string>]>;
  /** Like `files`, for histories. They are written only with `--history`, or if a correctness check has failed. */
  histories?(run: DatasetRun): Iterable<readonly [path: string, content: string | Iterable<string>]>;
  /** The zod definition of the data, for the published schema of sweeps. */
  readonly definition?: ZodType;
}

/**
 * Computes theoretical values for rows of the result, in the units of those rows. It is called only for scenarios
 * without faults or message loss. `quantiles` lists the percentiles that rows may have.
 */
export type Predictor = (
  scenario: Scenario,
  models: ReadonlyMap<string, AnyModel>,
  quantiles: readonly number[],
) => readonly (readonly [row: Pick<Row, 'metric' | 'of' | 'operation' | 'quantile'>, value: number])[];

/**
 * Simulates a variant of the scenario with a given seed. All pilot runs share their hash rings, so they can be compared.
 * The runs of the scenario have other rings. A node for which `initial` has no value begins as earlier families have prepared it.
 */
export type Pilot = (variant: Scenario, seed: string, initial: InitialState) => RunRecord;

/**
 * Computes the state in which nodes begin a run, such as the contents of a cache. It is called once per scenario, and
 * returns `undefined` if no node needs such a state.
 * The lists `faults`, `expect`, `observe` and `report` of `scenario` are empty.
 */
export type Preparer = (scenario: Scenario, pilot: Pilot) => Preparation | undefined;

/** Returns the value that `init` receives at the first start of a node. `index` counts from 0 within the group. */
export type InitialState = (group: string, index: number, seed: string) => unknown;

export interface Preparation {
  readonly initial?: InitialState;
  /** Returns the value that `init` receives when a node restarts, or is added during the run. */
  readonly later?: (group: string) => unknown;
  /** Plain data about the initial state, by node group. The family's `warnings` receive it as `prepared`. */
  readonly facts: ReadonlyMap<string, unknown>;
  /** For the groups that should begin in their steady state, how far they do. A verdict allows for that. */
  readonly starts?: readonly PreparedStart[];
}

export type { WarmUpBy, WarmUpFound } from './expression/warm-up.js';
export type { NodeGroup, ParamSetting } from './node-group.js';

export interface Network extends DataOf<typeof NETWORK, 'price'> {
  /** Overrides for specific links. The first rule that matches both ends applies. */
  readonly links: readonly (Link & DataOf<typeof LINK_RULE, keyof Link>)[];
  /** Set in a replay file of 0.5 or earlier, which keeps the behaviour of that network. No key states it. */
  readonly isFormer?: boolean;
}

/** The settings under `hunt`, which define what a hunt randomises for each seed. Other commands ignore them. */
export interface Hunting {
  /** Number of random faults, in addition to those of the file. */
  readonly faults: { readonly min: number; readonly max: number };
  /** The kinds of fault to generate. Kinds that violate a model's assumptions are never generated. */
  readonly kinds: readonly string[];
  /** The kinds of fault that families define. */
  readonly ownFaults: readonly AnyFault[];
  /** The node groups that faults may affect. */
  readonly targets: readonly string[];
  /** Whether to randomise loss, duplication, reordering and latency of the network. */
  readonly network: boolean;
  /** Whether to randomise the number of clients, their arrivals, operations, keys, retries and balancing. */
  readonly workload: boolean;
  /** The paths whose values are varied, with the values in the notation of `--set`. A range is stored as its two ends. */
  readonly vary: readonly {
    readonly path: string;
    readonly values: readonly string[];
    readonly range?: Varied;
  }[];
  /**
   * The longest allowed time without a successful operation. It applies after the hunt has stopped injecting faults
   * and has healed a majority of the nodes.
   */
  readonly progress: Duration | undefined;
  /** Conditions that some seed must reach, such as `db: a snapshot is installed during partition`. */
  readonly sometimes: readonly string[];
  /** The bounds of the exhaustive search, if the file states them. */
  readonly exhaustive?: Readonly<
    Record<'operations' | 'crashes' | 'timeouts' | 'duplicates' | 'overtakes', number>
  >;
}
