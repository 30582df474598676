/** The messages between the page and its web workers. */

import type { Block } from '../../../reports/pages/page.js';
import type { Spec } from '../../analysis/results/chart.js';
import type { ReportData, Result } from '../../analysis/results/result.js';
import type { Problem } from '../../language/problem.js';
import type { Override } from '../../scenario/settings.js';
import type { PackedFile } from '../../scenario/source.js';

/** Everything that decides the page's result. Undo, the address and a saved page all keep it whole. */
export interface Design extends PackedFile {
  /** The paths that controls have changed. The parser accepts settings that have no effect because of these changes. */
  readonly varied?: readonly string[];
}

/** The data that `foretell open` embeds in the page. */
export interface Opened extends Pick<Request, 'advice'> {
  /** The scenario that the page opens. */
  readonly original: Design;
  /** Whether that scenario is the user's, and not one of the examples. */
  readonly isOwn: boolean;
  /** The part `examples` has their files, in the same order. */
  readonly examples: readonly { readonly title: string; readonly section: string }[];
  /**
   * The replies to a preview of the first scenario, shown while the workers start. The first paint does not need the
   * outline's `parts`, so they are compressed in the part `outlined`.
   */
  readonly preview: readonly Reply[];
}

/** A request to a worker. It supersedes the previous request. */
export interface Sent {
  readonly id: number;
  readonly request: Request;
}

export interface Request extends Design {
  readonly task: 'preview' | 'runs';
  /** Whether the scenario came from a link. A large scenario from a link is not run automatically. */
  readonly fromLink: boolean;
  /** Whether to search for a remedy if the file's runs fail. */
  readonly advice?: boolean | undefined;
}

export type Reply =
  /** The only reply if the scenario has errors. */
  | { readonly kind: 'invalid'; readonly problems: readonly Problem[] }
  /** The first reply for a valid scenario. */
  | { readonly kind: 'read'; readonly outline: Outline }
  /** Sent before each run. `isOfFile` is false for the runs that the page adds to refine the result. */
  | { readonly kind: 'progress'; readonly done: number; readonly total: number; readonly isOfFile: boolean }
  /** Sent before each further run that the verdict needs, such as a continuation or a run with moved faults. */
  | { readonly kind: 'checking'; readonly done: number }
  /** Sent before each run of the search for a remedy. The `complete` metrics are then sent again, with its result. */
  | { readonly kind: 'searching'; readonly done: number }
  | Answer
  | Metrics
  | { readonly kind: 'ended'; readonly why: string };

/** The parts of a scenario that the user can select and edit. */
export interface Outline {
  readonly name: string;
  readonly question: string;
  readonly expectations: readonly string[];
  /** The client groups, the node groups, the calls between them, and the network. */
  readonly parts: readonly Part[];
  readonly faults: readonly PlannedFault[];
  readonly offers: FaultOffers;
  /** The settings that controls have left without effect. The command line refuses a file that has them. */
  readonly ineffective: readonly string[];
  /** The values that the load slider scales: all arrival rates or, if there are none, the numbers of clients. */
  readonly load: readonly Override[];
  /** With daily traffic, the combined rate at the daily peak divided by its mean. */
  readonly peakFactor?: number;
}

export interface PlannedFault extends ParameterGroup {
  readonly path: string;
}

/** The faults that can be added to the scenario. */
export interface FaultOffers {
  readonly kinds: readonly OfferedFault[];
  /** For each group, the selectors of its nodes by their labels, as in `the primary` for `primary(db)`. */
  readonly reaches: ReadonlyArray<readonly [group: string, selectors: Readonly<Record<string, string>>]>;
  /** The time of a new fault, unless the user chooses one. */
  readonly at_s: number;
  /** The time that the parser gives to the first fault, which matters if the file omits it. */
  readonly firstAt_s: number | undefined;
  /** A fault must begin before this time. It is set if the file states its duration. */
  readonly end_s: number | undefined;
}

export interface OfferedFault {
  readonly label: string;
  readonly target: 'node' | 'link';
  /** Its keys and values, with `$nodes` and `$caller` in place of the selectors. */
  readonly entry: string;
  /** The groups that it can affect. For a link, both ends must be among them. */
  readonly groups: readonly string[];
}

export interface Part {
  /** The name of a group, or of an edge such as `shop → payments`. */
  readonly name: string;
  /** The caller and the callee of an edge. */
  readonly ends?: readonly string[];
  /** What the part is: the name of its model, `clients` or `calls`. */
  readonly about: string;
  readonly groups: readonly ParameterGroup[];
}

export interface ParameterGroup {
  readonly title: string;
  readonly parameters: readonly Parameter[];
  readonly isFolded?: boolean;
}

/** A value in the notation of scenario files. It is empty if the model chooses the value. */
export interface Parameter extends Override {
  readonly label: string;
  readonly about: string;
  /** Whether the file omits the parameter. */
  readonly isDefault: boolean;
  /** All valid values, if the parameter is a choice. */
  readonly options?: readonly string[] | undefined;
  readonly examples?: readonly string[] | undefined;
  /** The least and the greatest valid number, in the unit of `value`. */
  readonly min?: number | undefined;
  readonly max?: number | undefined;
}

/** The provisional or the final verdict of the file's runs. It precedes their metrics, which need a trace, a cause and charts. */
export interface Answer {
  readonly kind: 'answer';
  readonly stage: 'partial' | 'complete';
  readonly report: { readonly result: Result };
  /** The answer and the expectations. */
  readonly blocks: readonly Block[];
}

export interface Metrics {
  readonly kind: 'metrics';
  /**
   * How far the runs have progressed. `preview` covers the start of one run. `partial` is provisional, and
   * `complete` is the result of `foretell run`. `refined` covers more runs.
   */
  readonly stage: 'preview' | 'partial' | 'complete' | 'refined';
  readonly report: ReportData;
  /** The result without its charts. A preview has only the table of phases. */
  readonly blocks: readonly Block[];
  readonly charts: readonly Picture[];
}

export interface Picture {
  readonly name: string;
  readonly title: string;
  readonly question: string;
  /** The title that is drawn in the chart. */
  readonly finding: string;
  readonly howToRead: string;
  readonly spec: Spec;
  readonly phoneSpec: Spec;
  /** Whether the file's runs are not complete yet. */
  readonly isProvisional: boolean;
}

export type Painted = { readonly svg: string } | { readonly error: string };
