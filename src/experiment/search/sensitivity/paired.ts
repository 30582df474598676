/** Sensitivity analysis for `run` and `compare`. Changed and unchanged scenarios are compared seed by seed. */

import { emptyMetrics, mergeMetrics } from '../../../analysis/metrics/metrics.js';
import type { ExpectationResult } from '../../../analysis/results/result.js';
import type { Answer, Sensitivity } from '../../../analysis/results/sensitivity.js';
import { boundedSubjectOf } from '../../../analysis/results/subject.js';
import { mean } from '../../../analysis/stats/interval.js';
import { type PairedComparison, pairedComparison } from '../../../analysis/stats/paired.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import { UNITS } from '../../../scenario/expectations/units.js';
import type { Setting } from '../../../scenario/settings.js';
import { goodputOf, totalOf } from '../../evaluate/goodput.js';
import { type Metric, metricOf, textOf } from '../../evaluate/read-metric.js';
import { createAggregate } from '../../explain/aggregate.js';
import { theoryOf } from '../../predict/theory.js';
import type { Point } from '../../run/job.js';
import type { Runner } from '../../run/runs.js';
import { collectFinished, runVariant } from '../../run/variants.js';
import type { Both } from '../compare.js';
import type { Design, VariedInput } from './inputs.js';
import { type Changed, distance, inputsIn, rankInputs } from './run.js';

interface Measured extends Answer {
  /** The metric's value in each run. */
  readonly perRun: readonly (number | null)[];
  /**
   * The share of operations that succeeded in time. It ranks overloaded variants, in which the metric has no value.
   */
  readonly good: number;
  readonly goodPerRun: readonly number[];
  readonly isTooShort: boolean;
  /** Whether there are too few operations for a value. */
  readonly hasTooFew: boolean;
}

export async function sensitivityOfRun(
  design: Design,
  seeds: readonly string[],
  runner: Runner,
): Promise<Sensitivity> {
  const metric = await metricFor([design], seeds, runner);
  const answer = (settings: readonly Setting[]) => run(design, settings, metric, seeds, runner);
  return rank(metric, await answer([]), await inputsIn(design), answer, runner);
}

/** Analyses the sensitivity of a comparison. An input that both designs share is changed in both. */
export async function sensitivityOfComparison(
  designs: Both<Design>,
  seeds: readonly string[],
  runner: Runner,
): Promise<Sensitivity> {
  const metric = await metricFor(designs, seeds, runner);
  const side = (i: 0 | 1, settings: readonly Setting[] = []) =>
    run(designs[i], settings, metric, seeds, runner);
  const bases = [await side(0), await side(1)] as const;
  const [ofA, ofB] = [await inputsIn(designs[0]), await inputsIn(designs[1])];
  const isIn = (all: readonly VariedInput[], input: VariedInput) =>
    all.some((other) => JSON.stringify(other) === JSON.stringify(input));
  const only = (name: string, input: VariedInput) => ({
    ...input,
    label: `${name}: ${input.label}`,
    sides: name,
  });
  const guesses = [
    ...ofA.map((input) => (isIn(ofB, input) ? { ...input, sides: 'AB' } : only('A', input))),
    ...ofB.filter((input) => !isIn(ofA, input)).map((input) => only('B', input)),
    // A value that the command sets is the design decision under test, so it is not varied.
  ].filter(({ path, sides }) => sides === 'AB' || !designs[1].settings.some((set) => set.path === path));
  return rank(
    { ...metric, name: `B − A in ${metric.name}` },
    difference(...bases, metric),
    guesses,
    async (settings, { sides }) =>
      difference(
        sides === 'B' ? bases[0] : await side(0, settings),
        sides === 'A' ? bases[1] : await side(1, settings),
        metric,
      ),
    runner,
  );
}

/**
 * Chooses the metric of a bound that all designs have. If there are several such bounds, the designs are run to find
 * which bound fails or differs between them.
 */
async function metricFor(
  designs: readonly Design[],
  seeds: readonly string[],
  runner: Runner,
): Promise<Metric> {
  const all = designs.map(({ source, settings }) => source.loadAgain(settings).scenario);
  const namesOf = ({ expect }: (typeof all)[number]) => expect.map((each) => boundedBy(each)?.name);
  const names = namesOf(all[0]!);
  const shared = names.filter(
    (name) => name !== undefined && all.every((each) => namesOf(each).includes(name)),
  );
  const clients = all[0]!.clients.filter(({ name }) =>
    all.every((each) => each.clients.some((other) => other.name === name)),
  );
  const named = (name: string | undefined) =>
    metricOf(name === undefined ? undefined : all[0]!.expect[names.indexOf(name)], clients);
  if (shared.length < 2) return named(shared[0]);
  const variants = [];
  for (const design of designs) {
    const { expectations = [] } = (await run(design, [], named(shared[0]), seeds, runner)) ?? {};
    variants.push(expectations.filter(({ metric }) => shared.includes(metric?.name)));
  }
  return named(boundedSubjectOf(variants)?.metric?.name ?? shared[0]);
}

function rank<G extends VariedInput>(
  { name, unit }: Metric,
  base: Measured | undefined,
  guesses: readonly G[],
  measure: (settings: readonly Setting[], input: G) => Promise<Measured | undefined>,
  runner: Runner,
): Promise<Sensitivity> {
  const notes =
    base?.perRun.length === 1
      ? ['One run cannot distinguish an effect from noise; use --runs 5 or more']
      : [];
  if (base?.isTooShort)
    notes.push('The runs are too short to reach a steady state, so longer runs may give different values');
  const answer = async (settings: readonly Setting[], input: G) => {
    const other = base && (await measure(settings, input));
    return base && other && changeOf(base, other);
  };
  return rankInputs(
    { statistic: name, unit: UNITS[unit].unit, base: base ? answerOf(base) : null, guesses, notes, answer },
    runner,
  );
}

const answerOf = ({ value, text, verdict }: Measured): Answer => ({ value, text, verdict });

function changeOf(base: Measured, other: Measured): Changed {
  // A lighter load may leave too few operations for a value or a verdict. That does not count as an effect.
  const flips =
    other.verdict !== base.verdict && [base, other].every(({ verdict }) => verdict !== 'inconclusive');
  const moved = base.hasTooFew || other.hasTooFew ? 0 : distance(base.value, other.value);
  const verdict = compared(base, other);
  const shown = flips || moved === Infinity || verdict === 'lower' || verdict === 'higher';
  return { ...answerOf(other), shown, effect: [Number(flips), moved, distance(base.good, other.good)] };
}

/** How `other` compares with `base`. If the metric has no value, lower goodput counts as a higher metric. */
function compared(base: Measured, other: Measured): PairedComparison['verdict'] | 'inconclusive' {
  const [one, two] = [base.perRun, other.perRun];
  if (base.value !== null && other.value !== null && one.every(isNumber) && two.every(isNumber))
    return (
      pairedComparison(one, two, { pooled: { base: base.value, other: other.value } })?.verdict ??
      'inconclusive'
    );
  const verdict = pairedComparison(other.goodPerRun, base.goodPerRun)?.verdict;
  return verdict === 'lower' || verdict === 'higher' ? verdict : 'inconclusive';
}

const isNumber = (value: number | null): value is number => value !== null;

function difference(
  a: Measured | undefined,
  b: Measured | undefined,
  { unit }: Metric,
): Measured | undefined {
  if (a === undefined || b === undefined) return undefined;
  const minus = (x: number | null, y: number | null) => (x === null || y === null ? null : x - y);
  const value = minus(b.value, a.value);
  const verdict = compared(a, b);
  return {
    value,
    text:
      value === null
        ? `A ${a.text}, B ${b.text}`
        : `${value < 0 ? '−' : '+'}${textOf(Math.abs(value), unit)}`,
    verdict: verdict === 'lower' || verdict === 'higher' ? `B is ${verdict}` : verdict,
    perRun: b.perRun.map((each, i) => minus(each, a.perRun[i]!)),
    isTooShort: a.isTooShort || b.isTooShort,
    hasTooFew: a.hasTooFew || b.hasTooFew,
    good: b.good - a.good,
    goodPerRun: b.goodPerRun.map((each, i) => each - a.goodPerRun[i]!),
  };
}

/** Runs one design and measures it. Returns `undefined` if a run is lost or interrupted. */
async function run(
  { source, settings }: Design,
  changes: readonly Setting[],
  metric: Metric,
  seeds: readonly string[],
  runner: Runner,
): Promise<(Measured & { readonly expectations: readonly ExpectationResult[] }) | undefined> {
  const name = [source.file, ...changes.map(({ path }) => path)].join(': ');
  const point = { ...source.loadAgain([...settings, ...changes]), name };
  const collect = (variant: Point) => collectMetric(variant, metric, runner.version);
  const runs = await runVariant(point, { seeds, isPart: true, collect }, runner);
  if (runs?.values.length !== seeds.length) return undefined;
  const { aggregate, merged, values: each } = runs;
  const goodPerRun = each.map(({ good }) => good);
  const { verdict, steadiness, expectations } = aggregate.result();
  const { value, text, hasTooFew = false } = metric.read({ expect: point.scenario.expect, merged, each });
  const growing = steadiness.kind === 'growing' && value !== null ? ' (backlog grows)' : '';
  return {
    value,
    text: `${text}${growing}`,
    verdict,
    expectations,
    perRun: each.map((own) => own.value),
    good: mean(goodPerRun),
    goodPerRun,
    isTooShort: steadiness.kind === 'too short',
    hasTooFew,
  };
}

function collectMetric({ scenario, models }: Point, metric: Metric, version: string) {
  const aggregate = createAggregate(scenario, version, theoryOf(scenario, models, []));
  const merged = emptyMetrics(scenario);
  const { expect } = scenario;
  const collector = collectFinished(({ summary }) => {
    const { metrics, measures, evaluations } = summary;
    aggregate.add(summary);
    mergeMetrics(merged, metrics);
    const { value } = metric.read({ expect, merged: metrics, each: [summary] });
    const windows = goodputOf(metrics, expect);
    const good = totalOf(windows, 'good') / Math.max(1, totalOf(windows, 'offered'));
    return { measures, evaluations, value, good };
  });
  return { ...collector, aggregate, merged };
}
