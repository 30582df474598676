/**
 * The results of an experiment. Field names end in their unit, such as `_ms` or `_s`.
 *
 * `Result` is what `--json` prints, and has a published schema. `ReportData` adds the data from which charts are drawn.
 */

import { adviceFields } from './advice.js';
import { assumed } from './assumed.js';
import type { BoundSubject } from './bound-subject.js';
import { cause } from './cause.js';
import type { Chain } from './chain.js';
import type { Dashboard } from './dashboard.js';
import type { DataTable } from './data-table.js';
import {
  count,
  digest,
  files,
  list,
  mark,
  number,
  numberOrNull,
  oneOf,
  provenance,
  record,
  type TypeOf,
  text,
  texts,
  verdict,
} from './definition.js';
import type { MessageRow, OperationRow } from './detail-rows.js';
import type { Diagram } from './diagram.js';
import { errorBudget } from './error-budget.js';
import { expectation, type metric, opensWith } from './expectation.js';
import { followUp, period } from './follow-up.js';
import { phases } from './phases.js';
import { podFields } from './pods.js';
import { type Reason, reasons } from './reason.js';
import { resource } from './resource.js';
import { headroom } from './sensitivity.js';
import { sizeFields } from './sizes.js';
import { sqlErrors } from './sql-errors.js';
import { circumstances, statistic } from './statistic.js';
import { steadiness } from './steadiness.js';
import { system } from './system.js';
import { uncertainty } from './uncertainty.js';
import { notRepeated, uncontrolled } from './uncontrolled.js';
import { warnings } from './warning.js';
export const row = record('One measurement. Its keys are the columns of rows.csv.', {
  ...statistic,
  value: numberOrNull('The measured value, or null if there was nothing to measure.'),
  unit: text('The unit, such as ms, 1/s, ratio or count.'),
  ciLow: numberOrNull(
    'Lower end of the 95 % confidence interval over the runs; null with fewer than two runs.',
  ),
  ciHigh: numberOrNull('Upper end of the confidence interval.'),
  runs: count('Number of runs with a value.'),
  theory: number('The theoretical value, where there is a closed form.').exactOptional(),
  theory_is: oneOf(
    'Whether the theoretical value is exact, the limit for infinitely many servers, or an approximation.',
    ['exact', 'limit', 'approximation'],
  ).exactOptional(),
  ...circumstances,
  after_ms: number(
    'The time since a reference event, such as a write. Present only for a measure that is plotted against that time.',
  ).exactOptional(),
  isKeyClass: mark('Present if the column operation holds a class of keys.'),
  measured: text('The name of the measure, if the row is a measure that a model defines.').exactOptional(),
  successful_ms: number(
    'The percentile computed over successful work only. Present if the overall percentile falls on failed or unfinished work.',
  ).exactOptional(),
  unfinished: count(
    'The number of measured items, such as messages, that never finished in any of the runs. Present only for a measure that a model defines.',
  ).exactOptional(),
});

export const evaluated = record(
  'The result of one condition under observe, over all runs. It does not affect the verdict.',
  {
    text: text('The condition as written in the scenario.'),
    finding: oneOf(
      'The result of the check. "not checked" means that no run had anything to check, so nothing is known about the condition.',
      ['pass', 'fail', 'inconclusive', 'not checked'],
    ),
    observed: text('What was observed, or why the check is inconclusive.'),
    opensWith,
    checked: count('Number of operations or checks on which the result is based, over all runs.'),
    seeds: texts('Seeds of the runs that fail the condition or are inconclusive. Empty if it passes.'),
    replay: text(
      'For a violation in a sweep, the command that replays the first failing run.',
    ).exactOptional(),
  },
);

export const result = record('Output of foretell run and foretell replay.', {
  ...provenance,
  settings: texts(
    'Overrides from the command line, as path=value. Absent if there are none.',
  ).exactOptional(),
  verdict,
  reasons,
  engine: record('The engine that simulated the runs. Both give the same results.', {
    name: oneOf('`general` if any run needed that engine.', ['compiled', 'general']),
    reason: text('Why this engine ran.'),
  }).optional(),
  digest: digest('Digest of the client operations and recorded totals of all runs.'),
  expectations: list('The expectations, in scenario order.', expectation),
  informational: list('The results of the conditions listed under `observe`, in scenario order.', evaluated),
  rows: list('Measurements.', row),
  resources: list('The resources that were used, busiest first.', resource).exactOptional(),
  period: period.exactOptional(),
  followUp: followUp.exactOptional(),
  steadiness,
  warnings,
  assumed,

  traffic: text(
    'The time of day and the arrival rates that were simulated. Present only if the scenario has daily traffic.',
  ).exactOptional(),
  extended: text(
    'An explanation of how long and why the runs continued past their configured duration. Present only if they ran noticeably longer.',
  ).exactOptional(),
  faults: list(
    'The faults, in plan order.',
    record('One fault of the plan, over all runs.', {
      text: text('The fault as text, such as partition isolate(leader(db)) at 10s for 10s.'),
      affected: number('How many messages, nodes or other items the fault affected. See unit.'),
      unit: text('What was counted: messages dropped, nodes crashed, …'),
      idleSeeds: texts('Seeds of the runs in which the fault had no effect.'),
    }),
  ),
  uncontrolled,
  sqlErrors,
  notRepeated: notRepeated.exactOptional(),
  cause: cause.exactOptional(),
  ...adviceFields,
  ...sizeFields,
  ...podFields,
  uncertainty: uncertainty.exactOptional(),
  errorBudgets: list(
    'Present if faults have an mtbf. The rows then describe the system between failures.',
    errorBudget,
  ).exactOptional(),
  sensitivity: headroom.exactOptional(),
  phases: phases.exactOptional(),
  system: system.exactOptional(),
  files,
});

export type { MessageRow, OperationRow };
export type Result = TypeOf<typeof result>;
export type Row = TypeOf<typeof row>;
export type ExpectationResult = Result['expectations'][number];
export type ResourceResult = TypeOf<typeof resource>;
export type MetricResult = TypeOf<typeof metric>;
export type FaultResult = Result['faults'][number];
/** Result of a condition under `observe`, which does not affect the verdict. */
export type InformationalResult = TypeOf<typeof evaluated>;
export type Finding = InformationalResult['finding'];
/** Why a metric has no value, although there were operations. */
export type NoValue = NonNullable<Row['missing']>;
/** Why a percentile has no value: the operation timed out, was refused or failed, or the work never finished. */
export type NoResponse = Extract<NoValue, 'timeout' | 'failed' | 'not finished'>;

/** Data for the report. Detailed data comes from a single run. Model families add their datasets as further keys. */
export interface ReportData {
  readonly result: Result;
  readonly detail: RunDetail;
  /** The system diagram of the run in `detail`. */
  readonly diagram?: Diagram;
  /** The series of the run in `result.phases`. Absent if no report was requested. */
  readonly dashboard?: Dashboard;
  /** The expectations that bound a metric of a client group or of a resource. */
  readonly bounds?: readonly BoundSubject[];
  /** Tables contributed by model families. */
  readonly tables: readonly DataTable[];
  readonly measures: readonly MeasureRow[];
  /** The closed-form theory that applies to each resource. */
  readonly theories: readonly {
    readonly of: string;
    readonly name: string;
    readonly exact: boolean;
    /** The limiting case that the theory describes, if any. */
    readonly limit?: string;
    readonly source: string;
  }[];
  /** Latency by quantile of all runs, with confidence intervals. */
  readonly latencyPercentiles: readonly {
    readonly client: string;
    readonly operation: string;
    readonly quantile: number;
    /** The latency, or a lower bound on it if `missing` is set. */
    readonly latency_ms: number;
    readonly missing?: NoResponse;
    readonly ciLow_ms: number | null;
    readonly ciHigh_ms: number | null;
    readonly theory_ms?: number;
  }[];
}

/** One quantile of a model-defined measure over all runs. A measure that is a share has one row without a quantile. */
export interface MeasureRow extends Pick<Row, 'missing' | 'at_least_ms' | 'successful_ms' | 'unfinished'> {
  readonly of: string;
  /** Key in the model's `measures`. */
  readonly key: string;
  /** A description of the measure. */
  readonly measure: string;
  readonly unit: 'ms' | 'ratio' | 'count';
  readonly quantile: number | null;
  /** The value, or `null` if the quantile falls on work that never finished. A mean covers only finished work. */
  readonly value: number | null;
  readonly ciLow: number | null;
  readonly ciHigh: number | null;
  /** Number of values. */
  readonly samples: number;
  /** The mean according to a closed form, if there is one. */
  readonly theory?: number;
  /** For a point of a curve over time: the time since the event. */
  readonly after_ms?: number;
}

export interface RunDetail {
  readonly seed: string;
  /** Why this run was chosen for display, such as `the one with the longest outage`. It completes "this run is …". */
  readonly why: string;
  readonly duration_s: number;
  /** The command that repeats the whole experiment. */
  readonly rerun: string;
  /** Faults by their index in the plan: when they were active, and what they hit in this run. */
  readonly faults: readonly {
    readonly text: string;
    readonly kind: string;
    readonly from_s: number;
    readonly to_s: number;
    readonly nodes: readonly string[];
    readonly affected: number;
    readonly unit: string;
  }[];
  /** The operations, sorted by invocation time. For a long history, only the failing operations and a sample are kept. */
  readonly operations: readonly OperationRow[];
  /** True if `operations` is not the whole history. */
  readonly sampled: boolean;
  /** The time series of the nodes. Each value holds from `from_s` to `to_s`. */
  readonly series: readonly {
    readonly node: string;
    readonly series: string;
    readonly value: number | string;
    readonly from_s: number;
    readonly to_s: number;
  }[];
  /** Number of nodes that have time series. If there are too many, `series` contains only the most relevant nodes. */
  readonly nodesTracked: number;
  /** The changes of each series on all nodes, including the nodes and intervals that `series` omits. */
  readonly changes?: readonly { readonly count: number; readonly first: RunDetail['series'][number] }[];
  /** Messages and node events in a short time window, for the space-time diagram. */
  readonly window:
    | {
        readonly from_s: number;
        readonly to_s: number;
        readonly why: string;
        readonly nodes: readonly string[];
        /** The number of server nodes that the diagram does not show. */
        readonly nodesLeftOut: number;
        readonly messages: readonly MessageRow[];
        readonly marks: readonly {
          readonly node: string;
          readonly time_s: number;
          /** `crash`, `restart`, `leader`, `term 3`, … */
          readonly text: string;
        }[];
      }
    | undefined;
  /** The explanation of the failure, if any. It refers to the operations that are marked as `failing`. */
  readonly failure: Failure | undefined;
  /** Further expectations that this run violates, each with its own operations. */
  readonly violated?: readonly (Failure & { readonly rows: readonly OperationRow[] })[];
}

export interface Failure {
  readonly title: string;
  /** The text of the expectation that this failure violates, if any. */
  readonly expectation?: string;
  readonly anomaly?: 'stale read' | 'lost update';
  /** The reason for the verdict that this failure belongs to, unless it is about an expectation or a fault. */
  readonly reason?: Reason | undefined;
  /** The cause, in one paragraph. It is empty if there is nothing to add to `reason`. */
  readonly explanation: string;
  /** Context: which node responded, which node was leader, which faults were active. May be empty. */
  readonly context: string;
  /** Ids of the operations in the smallest failing window. */
  readonly operations: readonly number[];
  /** The events of the messages involved in the failure, in time order. */
  readonly steps?: readonly { readonly time_s: number; readonly text: string }[];
  /** The steps of the nodes that led to the violation. */
  readonly chain?: Chain;
  /** The command that reproduces the failure, or `undefined` if the run did not repeat. */
  readonly replay: string | undefined;
}
