/**
 * Compares two scenarios over the same seeds, with the difference of each row.
 *
 * The two runs of a pair share their random numbers as far as the scenarios allow, so their difference varies less than
 * either run does. The confidence interval of a difference is computed from the pairs (`stats/paired.ts`). A pair with
 * a lost run is ignored.
 */
import type { ResourceResult, Result, Row } from '../../analysis/results/result.js';
import type { SizeCourse } from '../../analysis/results/sizes.js';
import { isRowOf } from '../../analysis/results/subject.js';
import type { ComparedRow } from '../../analysis/results/sweep.js';
import { mean } from '../../analysis/stats/interval.js';
import { pairedComparison } from '../../analysis/stats/paired.js';
import { invariant } from '../../kernel/invariant.js';
import { withoutBound } from '../../scenario/expectations/keyword.js';
import { evaluateMeasured, type Measured, metricsIn } from '../../scenario/expectations/measured.js';
import type { Scenario } from '../../scenario/scenario.js';
import { createAggregate } from '../explain/aggregate.js';
import { NO_THEORY, type ScenarioTheory } from '../predict/theory.js';
import type { RunOutcome } from '../run/job.js';
import { outagesOf } from '../run/outage.js';
import type { RunSummary } from '../run/summary.js';
import { type Precision, trackPrecision } from '../verdict/precision.js';
import { ANY_LENGTH } from '../verdict/steadiness.js';
import type { Trial } from '../verdict/trials.js';
import { type Decision, withDecision } from '../verdict/verdict.js';

/** A value for each of the two scenarios. Differences are computed as the second value minus the first. */
export type ScenarioPair<T> = readonly [T, T];

export interface ComparisonOptions {
  readonly version: string;
  /** The theory of each scenario. Its loads decide which metrics are reliable, as in `foretell run`. */
  readonly theories?: readonly ScenarioTheory[];
  /**
   * Stop when the relative half-width of every mean's interval is below this value. If `undefined`, all seeds are used.
   */
  readonly untilCi: number | undefined;
}

export interface Comparison {
  /** Adds the next pair, in the order of seeds. */
  take(pair: ScenarioPair<RunOutcome>): void;
  /** The number of pairs that are known to be needed, if `untilCi` is set. */
  readonly wanted: number | undefined;
  /** The runs of each side. */
  readonly trials: readonly Trial[];
  /** Seeds of the complete pairs. */
  readonly seeds: readonly string[];
  /** Precision of both sides' means, if `untilCi` is set. */
  readonly precision: { readonly met: boolean; readonly statistics: readonly Precision[] } | undefined;
  /** The mean of a row over the runs of each side. It is infinite if a run has no value, as when operations fail. */
  meansOf(row: ComparedRow): ScenarioPair<number>;
  /** Results of both sides; at least one pair must be complete. The intervals of the differences cover only the seeds. */
  result(decisions?: readonly (Decision | undefined)[]): {
    readonly results: ScenarioPair<Result>;
    readonly rows: readonly ComparedRow[];
    /** The group sizes over time for each scenario, if either scenario has a group that changes size. */
    readonly courses: readonly SizeCourse[];
  };
}

/** Values by row and seed. */
type PerRun = Map<string, Map<string, number>>;

export function createComparison(
  scenarios: ScenarioPair<Scenario>,
  { version, untilCi, theories = [] }: ComparisonOptions,
): Comparison {
  const aggregates = scenarios.map((scenario, side) => createAggregate(scenario, version, theories[side]));
  const borrowings = scenarios.map((scenario, side) => borrowingOf(scenario, scenarios[1 - side]!));
  const extended = borrowings.map(
    (each, side) => each && createAggregate(each.scenario, version, theories[side]),
  );
  const trackers = scenarios.map((scenario) =>
    untilCi === undefined ? undefined : trackPrecision(scenario, untilCi),
  );
  const perRun: ScenarioPair<PerRun> = [new Map(), new Map()];
  const paired: string[] = [];
  let taken = 0;
  return {
    take([a, b]) {
      taken += 1;
      for (const [side, outcome] of [a, b].entries())
        if (outcome.kind === 'lost') aggregates[side]!.lose(outcome);
      if (a.kind === 'lost' || b.kind === 'lost') return;
      for (const [side, run] of [a, b].entries()) {
        aggregates[side]!.add(run.summary);
        trackers[side]?.add(run.summary);
        const borrowing = borrowings[side];
        const summary = borrowing?.checked(run.summary) ?? run.summary;
        extended[side]?.add(summary);
        note(perRun[side]!, run.seed, alone(borrowing?.scenario ?? scenarios[side]!, version, summary));
      }
      paired.push(a.seed);
    },
    get wanted() {
      const [a, b] = trackers;
      return a && b && Math.max(a.wanted, b.wanted) + taken - paired.length;
    },
    trials: aggregates.map(({ evaluator }, side) => ({ scenario: scenarios[side]!, evaluator })),
    seeds: paired,
    get precision() {
      if (untilCi === undefined) return undefined;
      const metrics = trackers.flatMap((tracker, side) =>
        (tracker?.statistics ?? []).map((each) => ({ ...each, what: `${each.what} in ${'AB'[side]}` })),
      );
      return { met: trackers.every((tracker) => tracker?.met ?? false), statistics: metrics };
    },
    meansOf(row) {
      const of = (side: PerRun) => mean(paired.map((seed) => side.get(keyOf(row))?.get(seed) ?? Infinity));
      return [of(perRun[0]), of(perRun[1])];
    },
    result(decisions = []) {
      invariant(paired.length > 0, 'a comparison has at least one pair');
      const measured = aggregates.map((each) => each.result());
      const resultOf = (side: number, decision?: Decision) =>
        withBorrowed(withDecision(measured[side]!, decision), extended[side]?.result());
      const results = [resultOf(0, decisions[0]), resultOf(1, decisions[1])] as const;
      const names = new Set(results.flatMap(({ sizes = [] }) => sizes.map(({ group }) => group)));
      const courses = (names.size === 0 ? [] : aggregates).map((own, side) =>
        withFixedGroups(own.sizeCourse(results[side]!), scenarios[side]!, names),
      );
      return { results, rows: comparedRows([resultOf(0), resultOf(1)], perRun, paired), courses };
    },
  };
}

/** Adds the groups that have a fixed size in this design but change size in the other design. */
function withFixedGroups(course: SizeCourse, { nodes }: Scenario, names: ReadonlySet<string>): SizeCourse {
  const fixed = nodes
    .filter(({ name, lifecycle }) => names.has(name) && lifecycle === undefined)
    .map(({ name, count }) => ({
      name,
      desired: course.load.map(() => count),
      ready: course.load.map(() => count),
    }));
  return { ...course, groups: [...course.groups, ...fixed] };
}

/** All metrics of a single run, as rows. */
function alone(scenario: Scenario, version: string, run: RunSummary): readonly Row[] {
  const aggregate = createAggregate(scenario, version, NO_THEORY, { steadiness: ANY_LENGTH });
  aggregate.add(run);
  const result = aggregate.result();
  return [...result.rows, ...meteredRows(result)];
}

function note(perRun: PerRun, seed: string, rows: readonly Row[]): void {
  for (const row of rows) {
    if (row.value === null) continue;
    const key = keyOf(row);
    const values = perRun.get(key) ?? new Map<string, number>();
    perRun.set(key, values.set(seed, row.value));
  }
}

const keyOf = ({ metric, of, operation, quantile, unit }: Row | ComparedRow): string =>
  JSON.stringify([metric, of, operation, quantile ?? null, unit]);

/** Lists the rows of the first scenario in their order, followed by the rows that only the second scenario has. */
function comparedRows(
  results: ScenarioPair<Result>,
  perRun: ScenarioPair<PerRun>,
  seeds: readonly string[],
): readonly ComparedRow[] {
  const [first = [], second = []] = rowsWithMetered(results).map((rows, i) =>
    withRoughValues(rows, results[i]!),
  );
  const bounded = results.flatMap(({ expectations }) => expectations.flatMap(({ metric }) => metric ?? []));
  const isKept = (row: Row) => isDrawn(row) || bounded.some((metric) => isRowOf(metric, row));
  const others = new Map(second.map((row) => [keyOf(row), row]));
  const known = new Set(first.map(keyOf));
  const pairs = [
    ...first.map((row) => [row, others.get(keyOf(row))] as const),
    ...second.filter((row) => !known.has(keyOf(row))).map((row) => [undefined, row] as const),
  ];
  const compare = (a: Row | undefined, b: Row | undefined) => comparedRow(a, b, perRun, seeds, isKept);
  return pairs.map(([a, b]): ComparedRow => {
    const compared = ofRoughValues(compare(a, b), a, b);
    if (compared.difference !== null && (a?.isLowerBound || b?.isLowerBound)) return ofLowerBounds(compared);
    if (a?.at_least_ms === undefined && b?.at_least_ms === undefined) return compared;
    if ((a?.value ?? a?.at_least_ms) === undefined || (b?.value ?? b?.at_least_ms) === undefined)
      return compared;
    // A percentile that falls on a failed operation counts as larger than any value.
    const isErrors = (row: Row) =>
      row.metric === 'errors' && row.of === a!.of && row.operation === a!.operation;
    const errors = first.find(isErrors);
    const { verdict } = errors ? compare(errors, second.find(isErrors)) : byRuns(a!, perRun, seeds);
    const both = a!.value === null && b!.value === null;
    return { ...compared, verdict: both && verdict !== 'too few' ? 'no difference shown' : verdict };
  });
}

type SideRow = Row & { readonly isRough?: true };

/** A bound is decided on its metric even if the runs are too short for a steady state, so its row shows that value. */
function withRoughValues(rows: readonly Row[], { expectations }: Result): readonly SideRow[] {
  const metrics = expectations.flatMap(({ metric }) =>
    metric?.value == null || metric.period ? [] : metric,
  );
  return rows.map((row) => {
    const metric = row.missing === 'too short' ? metrics.find((each) => isRowOf(each, row)) : undefined;
    if (metric === undefined) return row;
    const { missing: _, ...rest } = row;
    return { ...rest, value: metric.value, ciLow: metric.ciLow, ciHigh: metric.ciHigh, isRough: true };
  });
}

/** Short runs underestimate. A rough value is below a steady one only if its interval, which includes that bias, is. */
function ofRoughValues(row: ComparedRow, a: SideRow | undefined, b: SideRow | undefined): ComparedRow {
  const [lower, higher] = row.verdict === 'lower' ? [b, a] : row.verdict === 'higher' ? [a, b] : [];
  const isOpen = lower?.isRough && !higher!.isRough && (lower.ciHigh ?? Infinity) >= higher!.value!;
  return isOpen ? { ...row, verdict: 'no difference shown' } : row;
}

/** A lower bound can show that its design has the higher value, but not by how much, and never that it has the lower one. */
function ofLowerBounds(row: ComparedRow): ComparedRow {
  const isOpen = row.difference! < 0 ? row.b_isLowerBound : row.a_isLowerBound;
  const verdict = isOpen ? 'no difference shown' : row.verdict;
  return { ...row, difference: null, ciLow: null, ciHigh: null, verdict };
}

/** Compares an infinite value with a finite value, based on which runs of each scenario have a value. */
function byRuns(
  row: Row,
  perRun: ScenarioPair<PerRun>,
  seeds: readonly string[],
): Pick<ComparedRow, 'verdict'> {
  const [a, b] = perRun.map((side) => seeds.map((seed) => (side.get(keyOf(row))?.has(seed) ? 0 : 1)));
  return { verdict: pairedComparison(a!, b!)?.verdict ?? 'too few' };
}

/** Returns a row's optional fields, such as `missing`, with the prefix of its side. */
function optionalFields(row: SideRow | undefined, side: 'a' | 'b'): Partial<ComparedRow> {
  const { missing, at_least_ms, succeeded, isLowerBound, isRough } = row ?? {};
  return {
    ...(missing !== undefined && { [`${side}_missing`]: missing }),
    ...(at_least_ms !== undefined && { [`${side}_at_least_ms`]: at_least_ms }),
    ...(succeeded !== undefined && { [`${side}_succeeded`]: succeeded }),
    ...(isLowerBound && { [`${side}_isLowerBound`]: isLowerBound }),
    ...(isRough && { [`${side}_isRough`]: isRough }),
  };
}

function comparedRow(
  a: Row | undefined,
  b: Row | undefined,
  perRun: ScenarioPair<PerRun>,
  seeds: readonly string[],
  isKept: (row: Row) => boolean,
): ComparedRow {
  const row = a ?? b;
  invariant(row !== undefined, 'a row belongs to at least one design');
  const { metric, of, operation, quantile, unit } = row;
  const name = {
    metric,
    of,
    operation,
    ...(quantile !== undefined && { quantile }),
    unit,
    ...(row.isKeyClass && { isKeyClass: row.isKeyClass }),
  };
  const base = a?.value ?? null;
  const other = b?.value ?? null;
  const values = { ...name, a: base, b: other, ...optionalFields(a, 'a'), ...optionalFields(b, 'b') };
  const none = { difference: null, ciLow: null, ciHigh: null, pairs: [] };
  if (base === null || other === null) return { ...values, ...none, verdict: 'too few' };
  const difference = other - base;
  const key = keyOf(row);
  const pairs = seeds.flatMap((seed) => {
    const one = perRun[0].get(key)?.get(seed);
    const two = perRun[1].get(key)?.get(seed);
    return one === undefined || two === undefined ? [] : [{ seed, a: one, b: two }];
  });
  // Give no interval if some runs have no value, because the remaining pairs are a biased sample.
  if (pairs.length < seeds.length || pairs.length < 2)
    return { ...values, ...none, difference, verdict: 'too few' };
  // A metric without its own interval, such as a maximum, has no interval for the difference either.
  if (a?.ciLow == null || b?.ciLow == null)
    return { ...values, ...none, difference, verdict: 'no difference shown' };
  const comparison = pairedComparison(
    pairs.map((pair) => pair.a),
    pairs.map((pair) => pair.b),
    { pooled: { base, other } },
  )!;
  const { interval, verdict } = comparison;
  const kept = isKept(row) ? pairs : [];
  return { ...values, difference, ciLow: interval.low, ciHigh: interval.high, verdict, pairs: kept };
}

const DRAWN: readonly string[] = ['latency mean', 'throughput', 'errors'];
const DRAWN_QUANTILES: readonly number[] = [0.5, 0.99];

/** Whether the charts show this row's value for every pair of runs. */
const isDrawn = ({ metric, operation, quantile }: Row): boolean =>
  operation === 'all' &&
  (DRAWN.includes(metric) ||
    (metric === 'latency' && quantile !== undefined && DRAWN_QUANTILES.includes(quantile)));

// When only one of two compared designs has a bound on a measure, the other design "borrows" that bound. Every run
// records its measures, so the borrowed bound is checked afterwards, without changing that design's runs or verdict.

interface Borrowing {
  /** The scenario with the borrowed expectations after its own. */
  readonly scenario: Scenario;
  /** Converts a run of the original scenario into a run of `scenario`, by evaluating the borrowed expectations. */
  checked(run: RunSummary): RunSummary;
}

/** Returns `undefined` if there is nothing to borrow, because `own` bounds every measure that `other` bounds. */
function borrowingOf(own: Scenario, other: Scenario): Borrowing | undefined {
  const names = new Set(own.expect.map(({ text }) => withoutBound(text)));
  const borrowed = other.expect.filter(
    (each): each is Measured => each.kind === 'measured' && !names.has(withoutBound(each.text)),
  );
  if (borrowed.length === 0) return undefined;
  const scenario = { ...own, expect: [...own.expect, ...borrowed] };
  const checked = (run: RunSummary, { expect }: Scenario): RunSummary => ({
    ...run,
    evaluations: [
      ...run.evaluations,
      ...borrowed
        .filter((each) => expect.includes(each))
        .map((each) => evaluateMeasured(each, metricsIn(each, run.measures))),
    ],
    ...(run.duringOutages && {
      duringOutages: run.duringOutages.map((each, i) => checked(each, outagesOf(scenario)[i]!.scenario)),
    }),
  });
  return { scenario, checked: (run) => checked(run, scenario) };
}

/** Adds the rows and expectations of `extended` to a design's own result, except for measures that it does not record. */
function withBorrowed(own: Result, extended: Result | undefined): Result {
  if (extended === undefined) return own;
  const recorded = extended.expectations.slice(own.expectations.length).filter(({ checked }) => checked > 0);
  return { ...own, expectations: [...own.expectations, ...recorded], rows: extended.rows };
}

// Adds the utilisation of metered resources, such as disks, to a comparison. The rows of a result cover only stations.

const nameOf = ({ group, resource }: ResourceResult): string => `${group} ${resource}`;

/** The interval from 0 to 1 is a placeholder. Without it, the paired difference would get no confidence interval. */
const meteredRows = ({ resources = [], seeds }: Result): readonly Row[] =>
  resources.flatMap((each) => {
    const { isStation, utilisation: value } = each;
    if (isStation || value === null) return [];
    const subject = { metric: 'utilisation', of: nameOf(each), operation: 'all', unit: 'ratio' } as const;
    return { ...subject, value, ciLow: 0, ciHigh: 1, runs: seeds.length };
  });

/** The rows of each result, plus rows for each metered resource that is the busiest of its group in any result. */
function rowsWithMetered(results: readonly Result[]): readonly (readonly Row[])[] {
  const busiest = results.flatMap(({ resources = [] }) =>
    resources
      .filter(({ group, utilisation }) =>
        resources.every((other) => other.group !== group || (other.utilisation ?? 0) <= (utilisation ?? 0)),
      )
      .map(nameOf),
  );
  return results.map((result) => {
    // A result may have a row of its own for such a resource, but without an interval.
    const metered = new Map(meteredRows(result).map((row) => [keyOf(row), row]));
    const own = result.rows.map((row) => (row.ciLow === null && metered.get(keyOf(row))) || row);
    const known = new Set(own.map(keyOf));
    return [
      ...own,
      ...[...metered.values()].filter((row) => busiest.includes(row.of) && !known.has(keyOf(row))),
    ];
  });
}
