/**
 * Judges the expectations of a sizing that are not bounds on clients or stations: bounds on measures, and claims.
 *
 * As in `foretell run`, one run that violates a claim or an invariant decides.
 */
import type { Judgement } from '../../analysis/check/judgement.js';
import { type Sample, sizeOf } from '../../analysis/metrics/sample.js';
import { boundVerdict } from '../../analysis/stats/bound.js';
import { mean } from '../../analysis/stats/interval.js';
import { type ShareSample, shareVerdict } from '../../analysis/stats/share-interval.js';
import { sumOf } from '../../kernel/collect.js';
import { boundedBy, isBounded, UNITS, valueOverRuns } from '../../scenario/expectations/bounded.js';
import type { Expectation } from '../../scenario/expectations/index.js';
import { figuresIn, judgeMeasured, type Measured } from '../../scenario/expectations/measured.js';
import type { Scenario } from '../../scenario/scenario.js';
import { estimated } from '../aggregate/bounded.js';
import { outcomeOf } from '../aggregate/reasons.js';
import { isAbsolute, sampleOfMeasure } from '../aggregate/shares.js';
import type { RunSummary } from '../summary.js';
import type { BoundFigure } from './figure.js';
import { runsForQuantile } from './shares.js';

export interface Others {
  add(run: RunSummary): void;
  /** The estimates of those that have a metric. */
  figures(isSteady: boolean): readonly BoundFigure[];
  /** The sample behind a bound on a measure that is a share. */
  shareOf(bound: Measured, isSteady: boolean): ShareSample | undefined;
  /** Why an invariant or a claim without a metric is violated; `undefined` if none is. */
  violated(): string | undefined;
  /** The claims without a metric that had no verdict in some run, each with the reason. */
  unevaluated(): readonly string[];
}

/** The required confidence, and the numbers of checks and of bounds that share the allowed error. */
interface Strictness {
  readonly confidence: number;
  readonly checks: number;
  readonly bounds: number;
}

type Run = Pick<RunSummary, 'seed' | 'judgements' | 'measures' | 'violations'>;

export function createOthers({ expect, judge }: Scenario, strictness: Strictness): Others {
  const runs: Run[] = [];
  const bounded = expect.filter((each) => each.kind !== 'bound' && isBounded(each));
  const claims = expect.filter((each) => !isBounded(each));
  const hasMeasures = expect.some(({ kind }) => kind === 'measured');
  const judgementsOf = (one: Expectation) => runs.map(({ judgements }) => judgements[expect.indexOf(one)]!);
  const claimsThatAre = (wanted: Judgement['verdict']) =>
    claims.flatMap((claim) => {
      const all = judgementsOf(claim);
      const at = all.findIndex(({ verdict }) => verdict === wanted);
      return at < 0 ? [] : `${claim.text}: ${all[at]!.reason ?? all[at]!.observed} (seed ${runs[at]!.seed})`;
    });
  const shareOf: Others['shareOf'] = (bound, isSteady) => {
    if (bound.unit !== 'ratio' || isAbsolute(bound)) return undefined;
    return sampleOfMeasure(
      runs.map(({ measures }) => figuresIn(bound, measures)),
      isSteady,
    );
  };
  return {
    shareOf,
    add({ seed, judgements, measures, violations }) {
      runs.push({ seed, judgements, violations, measures: hasMeasures ? measures : [] });
    },
    figures: (isSteady) =>
      bounded.map((each) =>
        each.kind === 'measured'
          ? ofMeasure(each, judgementsOf(each), runs, shareOf(each, isSteady), strictness)
          : ofClaim(each, judgementsOf(each), strictness),
      ),
    violated() {
      const facts = runs.map(({ seed, violations }) => ({
        seed,
        violations,
        stopped: undefined,
        faults: [],
      }));
      const { reasons } = outcomeOf({ expect, judge, warmUpBy: { kind: 'time' } }, [], facts, []);
      return reasons[0]?.text ?? claimsThatAre('fail')[0];
    },
    unevaluated: () => claimsThatAre('inconclusive'),
  };
}

function ofMeasure(
  bound: Measured,
  judgements: readonly Judgement[],
  runs: readonly Run[],
  share: ShareSample | undefined,
  strictness: Strictness,
): BoundFigure {
  const all = runs.flatMap(({ measures }) => measures);
  const { value, verdict, observed, judged } = judgeMeasured(bound, figuresIn(bound, all));
  const figure = plainFigure(bound, value, judgements, observed);
  const { metric } = bound;
  if (verdict === 'inconclusive')
    return {
      ...figure,
      ...(metric.kind === 'quantile' && runsForQuantile(metric.quantile, judged, runs.length)),
    };
  if (verdict === 'fail' && (figure.value === null || metric.kind === 'max'))
    return { ...figure, verdict: 'fail' };
  if (share !== undefined) return ofShare(figure, bound, share, strictness);
  const samples = runs.map(({ measures }) => figuresIn(bound, measures)).filter((each) => sizeOf(each) > 0);
  if (metric.kind !== 'quantile')
    return decided(figure, valuesOf(judgements), { limit: bound.bound, estimate: value! }, strictness);
  // p99 < x means that less than 1 % of the values exceed x.
  const above = (sample: Sample) => countAbove(sample, bound);
  const shares = samples.map((sample) => above(sample) / sizeOf(sample));
  const estimate = sumOf(samples, above) / sumOf(samples, sizeOf);
  const found = decided(figure, shares, { limit: 1 - metric.quantile, estimate }, strictness);
  return found.verdict === 'pass' && verdict === 'fail' ? figure : found;
}

/** A share needs enough values, even if all runs agree. */
function ofShare(
  figure: BoundFigure,
  bound: Measured,
  share: ShareSample,
  strictness: Strictness,
): BoundFigure {
  const { confidence, checks } = strictness;
  const limit = { comparison: bound.comparison, limit: bound.bound };
  const found = shareVerdict(share, limit, confidence, 1 - (1 - confidence) / checks);
  return corrected({ ...figure, low: found.limits.low, high: found.limits.high }, found, strictness);
}

function countAbove({ values, bins = [] }: Sample, { comparison, bound }: Measured): number {
  const isAbove = (value: number) =>
    comparison === '<' || comparison === '>=' ? value >= bound : value > bound;
  return values.filter(isAbove).length + sumOf(bins, ({ count, max }) => (isAbove(max) ? count : 0));
}

function ofClaim(claim: Expectation, judgements: readonly Judgement[], strictness: Strictness): BoundFigure {
  const metric = boundedBy(claim)!;
  const value = valueOverRuns(metric, judgements);
  const worst =
    judgements.find((each) => each.verdict === 'fail' && each.value === value) ??
    judgements.find(({ verdict }) => verdict === 'fail') ??
    judgements.find(({ verdict }) => verdict === 'inconclusive');
  const observed =
    worst?.observed ?? (Number.isFinite(value) ? UNITS[metric.unit].format(value!) : 'no value');
  const figure = plainFigure(claim, value, judgements, observed);
  // A counterexample needs no confidence level.
  if (worst?.verdict === 'fail') return { ...figure, verdict: 'fail' };
  if (worst !== undefined || figure.value === null) return figure;
  const values = valuesOf(judgements);
  // Every run has to keep a claim, so it can only be undecided here, and not fail.
  const estimate = metric.isMaximum ? figure.value : mean(values);
  const found = decided(figure, values, { limit: metric.bound, estimate }, strictness);
  return found.verdict === 'fail' ? figure : found;
}

const valuesOf = (judgements: readonly Judgement[]) => judgements.flatMap(({ value }) => value ?? []);

/** The value and its interval, without a verdict. */
function plainFigure(
  bound: Expectation,
  pooled: number | undefined,
  judgements: readonly Judgement[],
  observed: string,
): BoundFigure {
  const metric = boundedBy(bound)!;
  const { value, ciLow, ciHigh, ...beside } = estimated(metric, pooled, judgements);
  const unscaled = (shown: number | null) => (shown === null ? null : shown * UNITS[metric.unit].scale);
  const ends = { value: value === null ? null : pooled!, low: unscaled(ciLow), high: unscaled(ciHigh) };
  return { bound, verdict: 'inconclusive', ...ends, sureness: null, observed, beside };
}

/** Tests the runs' values against the limit, with the corrections of `judge.ts`. */
function decided(
  figure: BoundFigure,
  values: readonly number[],
  { limit, estimate }: { readonly limit: number; readonly estimate: number },
  strictness: Strictness,
): BoundFigure {
  const { comparison } = boundedBy(figure.bound)!;
  const { confidence } = strictness;
  return corrected(figure, boundVerdict(values, { comparison, limit }, { confidence, estimate }), strictness);
}

function corrected(
  figure: BoundFigure,
  found: Pick<ReturnType<typeof boundVerdict>, 'favours' | 'sureness'>,
  { confidence, checks, bounds }: Strictness,
): BoundFigure {
  if (found.sureness === undefined || Number.isNaN(found.sureness)) return figure;
  const tests = checks * (found.favours === 'fail' ? bounds : 1);
  const sureness = Math.max(0.5, 1 - tests * (1 - found.sureness));
  return { ...figure, sureness, verdict: sureness >= confidence ? found.favours : 'inconclusive' };
}
