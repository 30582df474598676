/**
 * Results of experiments, as tidy data with units in the names.
 *
 * `--json` prints the first part, which has a published schema; charts are drawn from the second. Plain JSON. Times in
 * charts are seconds of virtual time, latencies are milliseconds.
 */

import type { Json } from '../../kernel/json.js';
import { cause } from './cause.js';
import type { DataTable } from './data-table.js';
import {
  count,
  digest,
  files,
  flag,
  list,
  number,
  numberOrNull,
  oneOf,
  provenance,
  reasons,
  record,
  type TypeOf,
  text,
  texts,
  verdict,
} from './definition.js';
import { sensitivity } from './sensitivity.js';
import { system } from './system.js';
import { yearly } from './yearly.js';

/** Columns that accompany a value in rows, comparisons and sizings. */
export const circumstances = {
  missing: oneOf(
    'Why there is no value although there were operations. too few: not enough operations. too short: the runs are too short for an estimate of the long-run value. growing: a backlog grows, and the figure with it. no mean: the distribution is so heavy-tailed that an average grows with the length of the run. timeout, not answered: the percentile is that of an operation without an answer. not finished: it is that of work that never finished, such as an expired message.',
    ['too few', 'too short', 'growing', 'no mean', 'timeout', 'not answered', 'not finished'],
  ).exactOptional(),
  at_least_ms: number('Lower bound of a percentile that falls on an unanswered operation.').exactOptional(),
  answered: number(
    'For a mean or maximum, which covers answered operations only: their share, if not all were answered.',
  ).exactOptional(),
};

/** Columns that identify a figure. */
export const statistic = {
  metric: text('What was measured.'),
  of: text('Client group, node group or node.'),
  operation: text('The name of an operation, or all.'),
  quantile: number('Of quantiles only.').min(0).max(1).exactOptional(),
};

export const row = record('One measurement. Its keys are the columns of rows.csv.', {
  ...statistic,
  value: numberOrNull('null if there was nothing to measure.'),
  unit: text('ms, 1/s, ratio, count, …'),
  ciLow: numberOrNull(
    'Lower end of the 95 % confidence interval over the runs; null with fewer than two runs.',
  ),
  ciHigh: numberOrNull('Upper end of it.'),
  runs: count('Number of runs with a value.'),
  theory: number('The theoretical value, where there is a closed form.').exactOptional(),
  theory_is: oneOf('Its exactness; a limit is that of infinitely many servers.', [
    'exact',
    'limit',
    'approximation',
  ]).exactOptional(),
  ...circumstances,
  after_ms: number('For a point of a curve over time: time since the event.').exactOptional(),
  measured: text('For a measure of a model: its name in the model.').exactOptional(),
  successful_ms: number(
    'For a percentile that falls on unanswered or unfinished work: the same percentile of the successful work only.',
  ).exactOptional(),
  unfinished: count('For a measure of a model: how much work never finished, over all runs.').exactOptional(),
});

const metric = record('The metric that an expectation bounds, over all runs.', {
  name: text('The expectation without its bound: lag(worker).'),
  unit: text('ms, 1/s, ratio or count.'),
  better: oneOf('Which values are better.', ['lower', 'higher']),
  bound: number('The bound, in that unit.'),
  value: numberOrNull('null if there is none, or if it is infinite.'),
  ciLow: numberOrNull('Lower end of the 95 % confidence interval; null if the runs give none.'),
  ciHigh: numberOrNull('Upper end of it.'),
  ...circumstances,
  maximum: flag(
    'Whether it is the worst case, which describes these runs only. The interval then covers the value and the mean worst case of a run.',
  ),
  population: count('Number of operations, messages or values that it is taken from.'),
  row: record('Identifies its row in rows.', statistic),
  chart: text('Name of a chart of run that shows it.').exactOptional(),
});

export const expectation = record('One expectation, over all runs.', {
  text: text('As the scenario states it.'),
  verdict,
  observed: text('What was observed, such as 31.2 ms or 4820 of 4821, or why there is no verdict.'),
  reason: text('Why it does not pass.').exactOptional(),
  checked: count('Number of operations or checks that the verdict rests on.'),
  seeds: texts('Seeds of the runs that do not pass.'),
  metric: metric.exactOptional(),
});

export const evaluated = record(
  'A condition under judge, which does not affect the verdict, over all runs.',
  {
    text: text('As the scenario states it.'),
    finding: oneOf(
      'not asked: in no run was there anything to judge, which is no reason to think that it holds.',
      ['holds', 'violated', 'unknown', 'not checked'],
    ),
    observed: text('What was seen, or why nobody knows.'),
    checked: count(
      'Operations or checks that it rests on, over all runs in which there was anything to judge.',
    ),
    seeds: texts('Seeds of the runs that violate it, or of which nobody knows; empty if it holds.'),
    replay: text('Of a violation in a sweep: the command that shows the first of them.').exactOptional(),
  },
);

export const steadiness = record('Whether the figures describe a steady state.', {
  kind: oneOf(
    'growing: a backlog grows. too short: the runs are too short. changing: load or faults change, so the figures describe only such runs.',
    ['steady', 'growing', 'too short', 'changing'],
  ),
  text: text('The reason, in one or two sentences; empty if steady.'),
  needs_s: number('If too short: the length that each run would need.').exactOptional(),
});

const resource = record(
  'Something that makes work wait or rejects it. Numbers are totals of the group, over all runs.',
  {
    group: text('The node group or client group that has it.'),
    resource: text('Its name: threads, connections to db, rate limit, queue, …'),
    isStation: flag('Whether rows has its waiting times too.'),
    offered_per_s: number('Work that arrived.'),
    completed_per_s: number('Work that passed.'),
    rejected_per_s: number('Work that was refused or dropped, or expired.'),
    queue: number('Mean amount of waiting work.'),
    utilisation: numberOrNull(
      'Busy share, 0 to 1, of the busiest node or key if they differ; null for a plain queue.',
    ),
  },
);

export const result = record('What foretell run and replay print.', {
  ...provenance,
  settings: texts(
    'What was set on the command line beside what the file says: path=value; left out if nothing was.',
  ).exactOptional(),
  verdict,
  reasons,
  digest: digest('Digest of the events and histories of all runs.'),
  expectations: list('In the order of the scenario.', expectation),
  informational: list('The conditions under judge, in the order of the scenario.', evaluated),
  rows: list('Measurements.', row),
  resources: list('Those that were used, the busiest first.', resource).exactOptional(),
  steadiness,
  extended: text(
    'Present if runs continued noticeably after their duration: how long, and why.',
  ).exactOptional(),
  faults: list(
    'In the order of the plan.',
    record('One fault of the plan, over all runs.', {
      text: text('As text: partition isolate(leader(db)) at 10s for 10s.'),
      affected: number('Number of things that it affected, in the unit below.'),
      unit: text('What was counted: messages dropped, nodes crashed, …'),
      idleSeeds: texts('Seeds of the runs in which it had no effect.'),
    }),
  ),
  cause: cause.exactOptional(),
  yearly: yearly.exactOptional(),
  sensitivity: sensitivity.exactOptional(),
  system: system.exactOptional(),
  files,
});

export type Result = TypeOf<typeof result>;
export type Row = TypeOf<typeof row>;
export type ExpectationResult = Result['expectations'][number];
export type ResourceResult = TypeOf<typeof resource>;
export type MetricResult = TypeOf<typeof metric>;
export type FaultResult = Result['faults'][number];
/** Result of a claim that was judged but not demanded. */
export type InformationalResult = TypeOf<typeof evaluated>;
export type Finding = InformationalResult['finding'];
/** Whether figures describe the steady state, and why not. */
export type SteadinessResult = TypeOf<typeof steadiness>;
/** Why a figure has no value, although there were operations. */
export type NoValue = NonNullable<Row['missing']>;
/** Why a percentile has no value: the operation timed out, was refused or failed, or the work never finished. */
export type Unanswered = Extract<NoValue, 'timeout' | 'not answered' | 'not finished'>;

/** Data for the report. Details are those of one run. The datasets of families are further keys. */
export interface ReportData {
  readonly result: Result;
  readonly detail: RunDetail;
  /** Latency over time, of all runs. */
  readonly latencyOverTime: readonly {
    readonly client: string;
    readonly operation: string;
    /** Start of the time window. */
    readonly time_s: number;
    readonly quantile: number;
    /** A lower bound if the value is `missing`. */
    readonly latency_ms: number;
    readonly missing?: Unanswered;
    readonly operations: number;
  }[];
  /** Outcomes over time of all runs, per second and run. */
  readonly throughputOverTime: readonly {
    readonly client: string;
    readonly time_s: number;
    readonly outcome: 'ok' | 'fail' | 'info';
    readonly rate_per_s: number;
  }[];
  /** Tables of families. */
  readonly tables: readonly DataTable[];
  readonly measures: readonly MeasureRow[];
  /** Queues and servers over time: means over all runs, totals over the nodes of a group. */
  readonly stationsOverTime: readonly {
    /** `server`, or `server threads` if a group has several resources. */
    readonly station: string;
    /** Start of the time window. */
    readonly time_s: number;
    /** Number of busy servers. */
    readonly busy: number;
    /** Their share of all servers, 0..1; `null` if there is no limit. */
    readonly utilisation: number | null;
    readonly waiting: number;
    readonly inSystem: number;
  }[];
  /** The busiest node of each station where it differs much from the mean of the group. */
  readonly busiestNodes?: readonly {
    readonly station: string;
    /** `null` if it was another one in some runs. */
    readonly node: string | null;
    /** Share of its busy servers, 0..1, without the warm-up; `null` if there is no limit. */
    readonly utilisation: number | null;
  }[];
  /** Predictions of closed forms for the stations; `null` if there is none. */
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
    /** A lower bound if the value is `missing`. */
    readonly latency_ms: number;
    readonly missing?: Unanswered;
    readonly ciLow_ms: number | null;
    readonly ciHigh_ms: number | null;
    readonly theory_ms?: number;
  }[];
}

/** The models' own measures, by quantile over all runs; shares have one row without a quantile. */
export interface MeasureRow extends Pick<Row, 'missing' | 'at_least_ms' | 'successful_ms' | 'unfinished'> {
  readonly of: string;
  /** Key in the model's `measures`. */
  readonly key: string;
  /** Description. */
  readonly measure: string;
  readonly unit: 'ms' | 'ratio' | 'count';
  readonly quantile: number | null;
  /** `null` if it falls on work that never finished. A mean is that of the finished work. */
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
  /** Why this run is shown, to complete "this run is …": `the first`, `the one with the longest outage`. */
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
    /** Lasting effects: `the clock of db/1 10.0 s behind`. */
    readonly left?: readonly string[];
  }[];
  /** Operations sorted by invocation; at most a few thousand (the failing ones and a sample). */
  readonly operations: readonly OperationRow[];
  /** Lines that families add to the timeline. */
  readonly timeline: readonly { readonly time_s: number; readonly text: string }[];
  /** True if `operations` is not the whole history. */
  readonly sampled: boolean;
  /** Notable outages of the whole history, by client group and operation (`all` for all of them), sorted by time. */
  readonly outages: readonly OutageRow[];
  /** Series of the nodes: each value holds from `from_s` to `to_s`. */
  readonly series: readonly {
    readonly node: string;
    readonly series: string;
    readonly value: number | string;
    readonly from_s: number;
    readonly to_s: number;
  }[];
  /** Number of nodes with series; `series` contains the most relevant if there are too many. */
  readonly nodesTracked: number;
  /** Messages and node events in a short time window, for the space-time diagram. */
  readonly window:
    | {
        readonly from_s: number;
        readonly to_s: number;
        readonly why: string;
        readonly nodes: readonly string[];
        /** Number of nodes with a model that are not shown. */
        readonly nodesLeftOut: number;
        readonly messages: readonly MessageRow[];
        readonly marks: readonly {
          readonly node: string;
          readonly time_s: number;
          /** `crash`, `restart`, `leader`, `term 3`, `invoke write 4`, `ok write 4`, … */
          readonly text: string;
        }[];
      }
    | undefined;
  /** Explanation of the failure, if there is one. The operations that are marked as failing belong to it. */
  readonly failure: Failure | undefined;
  /** Further claims that this run violates, each with its own operations. */
  readonly violated?: readonly (Failure & { readonly rows: readonly OperationRow[] })[];
}

export interface Failure {
  readonly title: string;
  /** The text of the expectation that it explains, if any. */
  readonly expectation?: string;
  /** The cause, in one paragraph. */
  readonly explanation: string;
  /** Context: which node answered, which one led, which faults were active. May be empty. */
  readonly context: string;
  /** Ids of the operations in the smallest failing window. */
  readonly operations: readonly number[];
  /** What happened to the messages that show it, in order of time. */
  readonly steps?: readonly { readonly time_s: number; readonly text: string }[];
  /** The command that reproduces it. */
  readonly replay: string;
}

export interface OutageRow {
  readonly client: string;
  readonly operation: string;
  readonly from_s: number;
  readonly to_s: number;
}

export interface OperationRow {
  readonly id: number;
  readonly client: string;
  readonly process: number;
  readonly operation: string;
  readonly key: Json;
  readonly input: Json;
  readonly output: Json;
  readonly outcome: 'ok' | 'fail' | 'info';
  /** Whether it ended as `fail` because of a negative answer that the operation provides for. */
  readonly no?: true;
  readonly from_s: number;
  readonly to_s: number;
  readonly latency_ms: number | null;
  readonly node: string | null;
  readonly error: string | null;
  /** Whether it belongs to the smallest failing window. */
  readonly failing: boolean;
}

export interface MessageRow {
  readonly from: string;
  readonly to: string;
  readonly kind: string;
  /** Kind and first fields: `append: term 3, prev 12`, `write "x" 4`, `ok 4`. */
  readonly says?: string;
  readonly sent_s: number;
  /** `null` if it never arrived. */
  readonly received_s: number | null;
  /** `delivered`, or why not: `partition`, `loss`, `down`, `corrupt`. */
  readonly fate: string;
}
