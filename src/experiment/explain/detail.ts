/**
 * Details of one run for the report: faults, operations, series, and the explanation of its failure.
 *
 * Converts times to seconds and latencies to milliseconds, and shortens long histories and series.
 */

import type { Evaluation } from '../../analysis/check/evaluation.js';
import type { Chain } from '../../analysis/results/chain.js';
import type { Failure, Result, RunDetail } from '../../analysis/results/result.js';
import type { FaultRecord, RunRecord } from '../../analysis/run-record.js';
import type { Scenario } from '../../scenario/scenario.js';
import { CONNECTIONS_SERIES } from '../../sim/sessions/spec.js';
import { type Flags, runCommand, settingText } from '../run/seeds.js';
import type { Decision } from '../verdict/verdict.js';
import { evidenceOf } from './detail/failure.js';
import { operationRows } from './detail/operations.js';
import { seriesRows } from './detail/series.js';

export interface DetailOptions {
  /** Path of the scenario file, for the command that reproduces the failure. */
  readonly file: string;
  /** The run's evaluation of each expectation. */
  readonly evaluations: readonly Evaluation[];
  /** The run's evaluation of each `observe` expectation. */
  readonly informational: readonly Evaluation[];
  /** The result of all runs, whose verdict the explanation is about. */
  readonly result: Result;
  /** Why this run is shown. */
  readonly why: string;
  /** Options of the run, for the command that reproduces it. */
  readonly flags?: Flags;
  /** The seeds of the command, and the further settings of this run, if its times are not those of the file. */
  readonly decision?: Pick<Decision, 'seeds' | 'settings'> | undefined;
  /** The traced messages and marks for the space-time diagram. */
  readonly window: RunDetail['window'];
  /** The causal chain of the violation of `expectation`, or else of the run's main failure. */
  readonly chain?: { readonly steps: Chain; readonly expectation: string | undefined } | undefined;
}

const NS_PER_S = 1e9;

export function detailOf(scenario: Scenario, record: RunRecord, options: DetailOptions): RunDetail {
  const { file, evaluations, informational, result, flags = {} } = options;
  const { seeds, settings: times } = options.decision?.settings.length
    ? options.decision
    : { ...result, settings: [] };
  const others = (flags.settings ?? []).filter(
    (each) => !times.some(({ path }) => each.startsWith(`${path}=`)),
  );
  const settings = [...others, ...times.map(settingText)];
  // The steady state does not show why an error budget is exceeded, but the most costly episode does.
  const [episode] =
    result.errorBudgets?.find((each) =>
      result.expectations.some(({ text, verdict }) => text === each.expectation && verdict === 'fail'),
    )?.causes ?? [];
  const shown = episode
    ? [...settings.filter((each) => !/^(faults|duration)\b/.test(each)), ...episode.settings]
    : settings;
  const replay = result.notRepeated
    ? undefined
    : runCommand(file, episode?.seed ?? record.seed, 1, { ...flags, settings: shown });
  // A fixed number of runs would not reproduce the intervals on which the runs stopped.
  const isSequential = result.expectations.some(({ metric }) => metric?.isSequential);
  const { failure, failing, violated } = evidenceOf(scenario, record, {
    evaluations,
    informational,
    result,
    replay,
  });
  const { rows, sampled } = operationRows(record, failing, scenario.duration);
  const { steps: chain = [], expectation = failure?.expectation } = options.chain ?? {};
  const chained = <F extends Failure>(each: F): F =>
    chain.length > 0 && each.expectation === expectation ? { ...each, chain } : each;
  const tracked = seriesRows({
    ...record,
    series: record.series.filter(({ series }) => series !== CONNECTIONS_SERIES),
  });
  return {
    seed: record.seed,
    why: options.why,
    rerun: runCommand(file, seeds[0]!, isSequential ? undefined : seeds.length, flags),
    duration_s: Math.min(record.endedAt, scenario.duration) / NS_PER_S,
    faults: record.faults.map(faultRow),
    operations: rows,
    sampled,
    ...tracked,
    window: options.window,
    failure: failure && chained(failure),
    ...(violated.length > 0 && { violated: violated.map(chained) }),
  };
}

function faultRow(fault: FaultRecord): RunDetail['faults'][number] {
  const { text, kind, from, to, nodes, affected, unit } = fault;
  const times = { from_s: from / NS_PER_S, to_s: to / NS_PER_S };
  return { text, kind, ...times, nodes, affected, unit };
}
