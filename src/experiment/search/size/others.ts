/**
 * Evaluates the remaining expectations of a sizing search: bounds on a model's own measures, and expectations such as
 * `linearizable`. Bounds on clients and stations are evaluated in `evaluate.ts`.
 *
 * The search rejects a candidate if a single run violates an invariant or an expectation such as `linearizable`.
 * `foretell run` uses the same rule.
 */

import type { Evaluation } from '../../../analysis/check/evaluation.js';
import { formatInstant, seedList } from '../../../analysis/format.js';
import { type Sample, sizeOf } from '../../../analysis/metrics/sample.js';
import { boundVerdict } from '../../../analysis/stats/bound.js';
import { mean } from '../../../analysis/stats/interval.js';
import { type ShareSample, shareVerdict } from '../../../analysis/stats/share-interval.js';
import { sumOf } from '../../../kernel/collect.js';
import { boundedBy, isBounded, valueOverRuns } from '../../../scenario/expectations/bounded.js';
import { evaluateCost } from '../../../scenario/expectations/cost.js';
import { holds } from '../../../scenario/expectations/holds.js';
import type { Expectation } from '../../../scenario/expectations/index.js';
import {
  evaluateMeasured,
  type Measured,
  metricsIn,
  sharesByRun,
} from '../../../scenario/expectations/measured.js';
import { UNITS } from '../../../scenario/expectations/units.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { estimated } from '../../evaluate/bounds/bounded.js';
import { outcomeOf } from '../../evaluate/reasons.js';
import { isAbsolute, sampleOfMeasure } from '../../evaluate/statistics/shares.js';
import type { RunSummary } from '../../run/summary.js';
import type { BoundEstimate } from './estimate.js';
import { runsForQuantile } from './shares.js';

export interface Others {
  add(run: RunSummary): void;
  /** The estimates of the expectations that have a metric. */
  statistics(isSteady: boolean): readonly BoundEstimate[];
  /** Returns the counts from which a measure's share is computed, or `undefined` if the measure is not a share. */
  shareOf(bound: Measured, isSteady: boolean): ShareSample | undefined;
  /** Why an invariant or an expectation without a metric is violated, or `undefined` if none is. */
  violated(): string | undefined;
  /** Lists the expectations without a metric that were inconclusive in some run, each with the reason. */
  unevaluated(): readonly string[];
}

/** The required confidence, and the numbers of checks and of bounds that share the allowed error. */
interface Strictness {
  readonly confidence: number;
  readonly checks: number;
  readonly bounds: number;
}

type Run = Pick<RunSummary, 'seed' | 'evaluations' | 'measures' | 'violations'>;

export function createOthers({ expect, observe: evaluate }: Scenario, strictness: Strictness): Others {
  const runs: Run[] = [];
  const bounded = expect.filter((each) => each.kind !== 'bound' && isBounded(each));
  const expectations = expect.filter((each) => !isBounded(each));
  const hasMeasures = expect.some(({ kind }) => kind === 'measured');
  const evaluationsOf = (one: Expectation) =>
    runs.map(({ evaluations }) => evaluations[expect.indexOf(one)]!);
  const expectationsThatAre = (wanted: Evaluation['verdict']) =>
    expectations.flatMap((expectation) => {
      const all = evaluationsOf(expectation);
      const at = all.findIndex(({ verdict }) => verdict === wanted);
      return at < 0
        ? []
        : `${expectation.text}: ${all[at]!.reason ?? all[at]!.observed} (seed ${runs[at]!.seed})`;
    });
  const shareOf: Others['shareOf'] = (bound, isSteady) => {
    if (bound.unit !== 'ratio' || bound.isAmount || isAbsolute(bound)) return undefined;
    return sampleOfMeasure(
      sharesByRun(
        bound,
        runs.map(({ measures }) => measures),
      ),
      isSteady,
    );
  };
  return {
    shareOf,
    add({ seed, evaluations, measures, violations }) {
      runs.push({ seed, evaluations, violations, measures: hasMeasures ? measures : [] });
    },
    statistics: (isSteady) =>
      bounded.map((each) =>
        each.kind === 'measured'
          ? ofMeasure(each, evaluationsOf(each), runs, shareOf(each, isSteady), strictness)
          : ofExpectation(each, evaluationsOf(each), strictness),
      ),
    violated() {
      const facts = runs.map(({ seed, violations }) => ({
        seed,
        violations,
        stopped: undefined,
        faults: [],
      }));
      const { reasons } = outcomeOf({ expect, observe: evaluate, warmUpBy: { kind: 'time' } }, [], facts, []);
      if (reasons[0]?.kind !== 'violation') return expectationsThatAre('fail')[0];
      const { group, rule, node, at_s, seeds, explanation } = reasons[0];
      return `${group}.${rule} violated on ${node} at ${formatInstant(at_s * 1e9)} (${seedList(seeds)}): ${explanation}`;
    },
    unevaluated: () => expectationsThatAre('inconclusive'),
  };
}

function ofMeasure(
  bound: Measured,
  evaluations: readonly Evaluation[],
  runs: readonly Run[],
  share: ShareSample | undefined,
  strictness: Strictness,
): BoundEstimate {
  const all = runs.flatMap(({ measures }) => measures);
  const { value, verdict, observed, checked } = evaluateMeasured(bound, metricsIn(bound, all));
  const statistic = plainMetric(bound, value, evaluations, observed);
  const { metric } = bound;
  if (verdict === 'inconclusive')
    return {
      ...statistic,
      ...(metric.kind === 'quantile' && runsForQuantile(metric.quantile, checked, runs.length)),
    };
  if (verdict === 'fail' && (statistic.value === null || metric.kind === 'max'))
    return { ...statistic, verdict: 'fail' };
  if (share !== undefined) return ofShare(statistic, bound, share, strictness);
  const samples = runs.map(({ measures }) => metricsIn(bound, measures)).filter((each) => sizeOf(each) > 0);
  if (metric.kind !== 'quantile')
    return decided(statistic, valuesOf(evaluations), { limit: bound.bound, estimate: value! }, strictness);
  // p99 < x means that less than 1 % of the values exceed x.
  const above = (sample: Sample) => countAbove(sample, bound);
  const shares = samples.map((sample) => above(sample) / sizeOf(sample));
  const estimate = sumOf(samples, above) / sumOf(samples, sizeOf);
  const found = decided(statistic, shares, { limit: 1 - metric.quantile, estimate }, strictness);
  return found.verdict === 'pass' && verdict === 'fail' ? statistic : found;
}

/** Evaluates a bound on a share. The verdict requires a large enough sample, even if all runs agree. */
function ofShare(
  metric: BoundEstimate,
  bound: Measured,
  share: ShareSample,
  strictness: Strictness,
): BoundEstimate {
  const { confidence, checks } = strictness;
  const limit = { comparison: bound.comparison, limit: bound.bound };
  const found = shareVerdict(share, limit, 1 - (1 - confidence) / checks);
  return corrected({ ...metric, low: found.limits.low, high: found.limits.high }, found, strictness);
}

function countAbove({ values, bins = [] }: Sample, { comparison, bound }: Measured): number {
  const isAbove = (value: number) =>
    comparison === '<' || comparison === '>=' ? value >= bound : value > bound;
  return values.filter(isAbove).length + sumOf(bins, ({ count, max }) => (isAbove(max) ? count : 0));
}

function ofExpectation(
  expectation: Expectation,
  evaluations: readonly Evaluation[],
  strictness: Strictness,
): BoundEstimate {
  const metric = boundedBy(expectation)!;
  const value = valueOverRuns(metric, evaluations);
  if (expectation.kind === 'cost' && value !== undefined) {
    const costs = valuesOf(evaluations);
    const estimate = plainMetric(expectation, value, evaluations, evaluateCost(expectation, costs).observed);
    return decided(estimate, costs, { limit: metric.bound, estimate: value }, strictness);
  }
  const worst =
    evaluations.find((each) => each.verdict === 'fail' && each.value === value) ??
    evaluations.find(({ verdict }) => verdict === 'fail') ??
    evaluations.find((each) => each.verdict === 'inconclusive' && each.value === value) ??
    evaluations.find(({ verdict }) => verdict === 'inconclusive');
  const observed =
    worst?.observed ?? (Number.isFinite(value) ? UNITS[metric.unit].format(value!) : 'no value');
  const statistic = plainMetric(expectation, value, evaluations, observed);
  // A single violating run proves the failure, so no confidence level is needed.
  const isViolated = expectation.kind === 'in every' && value !== undefined && !holds(metric, value);
  if (worst?.verdict === 'fail' || isViolated) return { ...statistic, verdict: 'fail' };
  if (worst !== undefined || statistic.value === null) return statistic;
  const values = valuesOf(evaluations);
  // No run violated the expectation, so the statistical test can make it inconclusive but cannot fail it.
  const estimate = metric.isMaximum ? statistic.value : mean(values);
  const found = decided(statistic, values, { limit: metric.bound, estimate }, strictness);
  return found.verdict === 'fail' ? statistic : found;
}

const valuesOf = (evaluations: readonly Evaluation[]) => evaluations.flatMap(({ value }) => value ?? []);

/** The value and its interval, without a verdict. */
function plainMetric(
  bound: Expectation,
  pooled: number | undefined,
  evaluations: readonly Evaluation[],
  observed: string,
): BoundEstimate {
  const metric = boundedBy(bound)!;
  const { value, ciLow, ciHigh, ...qualifiers } = estimated(metric, pooled, evaluations);
  const unscaled = (shown: number | null) => (shown === null ? null : shown * UNITS[metric.unit].scale);
  const ends = { value: value === null ? null : pooled!, low: unscaled(ciLow), high: unscaled(ciHigh) };
  return { bound, verdict: 'inconclusive', ...ends, confidenceReached: null, observed, qualifiers };
}

/** Tests the per-run values against the limit, and corrects the confidence for repeated checks. */
function decided(
  metric: BoundEstimate,
  values: readonly number[],
  { limit, estimate }: { readonly limit: number; readonly estimate: number },
  strictness: Strictness,
): BoundEstimate {
  const { comparison } = boundedBy(metric.bound)!;
  const { confidence } = strictness;
  return corrected(metric, boundVerdict(values, { comparison, limit }, { confidence, estimate }), strictness);
}

function corrected(
  metric: BoundEstimate,
  found: Pick<ReturnType<typeof boundVerdict>, 'favours' | 'confidenceReached'>,
  { confidence, checks, bounds }: Strictness,
): BoundEstimate {
  if (found.confidenceReached === undefined || Number.isNaN(found.confidenceReached)) return metric;
  const tests = checks * (found.favours === 'fail' ? bounds : 1);
  const confidenceReached = Math.max(0.5, 1 - tests * (1 - found.confidenceReached));
  return {
    ...metric,
    confidenceReached,
    verdict: confidenceReached >= confidence ? found.favours : 'inconclusive',
  };
}
