/**
 * Explains a failure: what was violated, why, and what else was happening.
 *
 * The explanation is based on the failing run if possible, and otherwise on all runs together. It combines the
 * checkers' explanations with context from faults and series.
 */
import type { Evaluation } from '../../../analysis/check/evaluation.js';
import { formatInstant, seedList } from '../../../analysis/format.js';
import type { ExpectationResult, Failure, Result, RunDetail } from '../../../analysis/results/result.js';
import { isOvershadowed } from '../../../analysis/results/subject.js';
import { isIdle, type RunRecord } from '../../../analysis/run-record.js';
import { SECOND } from '../../../kernel/time.js';
import { type Expectation, isMetric, withoutWindow } from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { circumstances } from './circumstances.js';
import { contextOf } from './context.js';
import { operationRows } from './operations.js';

/** What an explanation needs from the result over all runs. */
export interface OverallResult extends Pick<Result, 'verdict' | 'reasons' | 'steadiness'> {
  readonly expectations: readonly Pick<
    ExpectationResult,
    'text' | 'verdict' | 'checked' | 'metric' | 'observed' | 'seeds'
  >[];
}

export interface FailureOptions {
  /** The run's evaluation of each expectation. */
  readonly evaluations: readonly Evaluation[];
  /** The evaluations of the `observe` expectations. They are explained only if nothing else failed. */
  readonly informational: readonly Evaluation[];
  readonly result: OverallResult;
  /** The command that reproduces the failure. */
  readonly replay: Failure['replay'];
}

export function failureOf(
  scenario: Scenario,
  record: RunRecord,
  options: FailureOptions,
): Failure | undefined {
  const { result, evaluations, replay } = options;
  if (result.verdict !== 'fail') return ofObserved(scenario, record, options);
  const timeline = (title: string, explanation: string, context = ''): Failure => ({
    title,
    explanation,
    context,
    operations: [],
    replay,
  });
  const broken = scenario.expect.findIndex(
    (expectation, i) =>
      expectation.kind !== 'worst-key' &&
      !isMetric(withoutWindow(expectation)) &&
      // One run can miss a bound that all runs together do not fail.
      result.expectations[i]?.verdict === 'fail' &&
      !isOvershadowed(result.expectations, i) &&
      evaluations[i]?.verdict === 'fail',
  );
  const evaluation = evaluations[broken];
  // After an exception, all other failures of the run are its consequences.
  const thrown = record.violations.find(({ rule }) => rule === 'no-exception');
  const isProved = (evaluation?.window.length ?? 0) > 0;
  if (evaluation !== undefined && (isProved || thrown === undefined))
    return ofHistory(scenario.expect[broken]!, evaluation, record, replay);
  const violation = thrown ?? record.violations[0];
  if (violation !== undefined) {
    const { group, rule, node, at, explanation } = violation;
    const title = `${group}.${rule} violated on ${node} at ${formatInstant(at)}`;
    const reason = result.reasons.find(
      (each) => each.kind === 'violation' && each.group === group && each.rule === rule,
    );
    return { ...timeline(title, explanation, circumstances(record, at, node)), reason };
  }
  const bound = result.expectations.find(
    ({ verdict }, i, all) => verdict === 'fail' && !isOvershadowed(all, i),
  );
  const idle = record.faults.find(isIdle);
  if (bound === undefined && idle !== undefined)
    return timeline(
      `fault affected nothing: ${idle.text}`,
      `The fault had no effect, so the run did not test it${idle.whyIdle ? `: ${idle.whyIdle}` : ''}.`,
    );
  // Only two reasons for a failure remain: a growing backlog, or clients without a successful operation.
  if (bound === undefined) {
    const grows = result.steadiness.kind === 'growing';
    const title = grows ? 'a backlog keeps growing' : 'no client operation succeeded';
    return { ...timeline(title, ''), reason: result.reasons[0] };
  }
  const alone =
    bound.seeds.length === 0
      ? ''
      : ` These runs also violate the bound individually: ${seedList(bound.seeds)}.`;
  return {
    ...timeline(bound.text, `Observed ${bound.observed} over all runs.${alone}`),
    expectation: bound.text,
  };
}

/** Returns the run's main failure, the operations that prove it, and the other expectations that the run violates. */
export function evidenceOf(scenario: Scenario, record: RunRecord, options: FailureOptions) {
  const failure = failureOf(scenario, record, options);
  const evaluations = [...options.evaluations, ...options.informational];
  const witnessed = [...scenario.expect, ...scenario.observe]
    .map((expectation, i) => ({ expectation, evaluation: evaluations[i]! }))
    .filter(({ evaluation }) => hasWitness(evaluation));
  const own = witnessed.find(({ expectation }) => expectation.text === failure?.expectation);
  const violated: NonNullable<RunDetail['violated']> = witnessed
    .filter((each) => each !== own)
    .slice(0, VIOLATED_MAX)
    .map(({ expectation, evaluation }) => ({
      ...ofHistory(expectation, evaluation, record, options.replay),
      rows: operationRows(record, evaluation.window, scenario.duration).rows.filter(({ failing }) => failing),
    }));
  return { failure, failing: own?.evaluation.window ?? [], violated };
}

/** Maximum number of further expectations that are explained. */
const VIOLATED_MAX = 8;

const hasWitness = ({ verdict, window, steps }: Evaluation): boolean =>
  verdict === 'fail' && (window.length > 0 || steps !== undefined);

/** Explains a violated `observe` expectation. */
function ofObserved(
  { observe }: Scenario,
  record: RunRecord,
  { informational, replay }: FailureOptions,
): Failure | undefined {
  const at = informational.findIndex(hasWitness);
  return at < 0 ? undefined : ofHistory(observe[at]!, informational[at]!, record, replay);
}

/**
 * Explains an impossible history, a violated rule that an expectation names, or replicas that did not converge in time.
 */
function ofHistory(
  { kind, text }: Expectation,
  evaluation: Evaluation,
  record: RunRecord,
  replay: Failure['replay'],
): Failure {
  const { window, reason, stale, observed, at, onset, steps } = evaluation;
  const violation = window.length === 0 && at === undefined ? record.violations[0] : undefined;
  const { context, isStale } = contextOf(record, {
    window,
    at: violation?.at ?? at,
    node: violation?.node,
    ...onset,
    steps,
    culprit: stale?.culprit,
  });
  const anomaly = isStale ? 'stale read' : kind === 'no-lost-updates' && 'lost update';
  return {
    title: anomaly ? `${text}: a ${anomaly}` : text,
    ...(anomaly && { anomaly }),
    expectation: text,
    // The stale cache or replica is named in the context, because the overview shows only the context.
    explanation: stale?.finding ?? reason ?? observed,
    context,
    operations: window.map(({ id }) => id),
    ...(steps && { steps: steps.map(({ at, text }) => ({ time_s: at / SECOND, text })) }),
    replay,
  };
}
