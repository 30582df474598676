/**
 * Results of several experiments: a sweep over values, a comparison of two designs, a search for a size.
 *
 * Plain JSON, as printed with `--json`.
 */

import * as z from 'zod';
import { bottleneckFields } from './advice.js';
import { assumed } from './assumed.js';
import {
  count,
  digest,
  flag,
  list,
  mark,
  number,
  numberOrNull,
  oneOf,
  type provenance,
  record,
  type TypeOf,
  text,
  textOrNull,
  texts,
  verdict,
} from './definition.js';
import { expectation } from './expectation.js';
import { searchQuestion } from './facts.js';
import { interruption, reasons } from './reason.js';
import { evaluated, row } from './result.js';
import { sensitivity } from './sensitivity.js';
import { sizeCourse, sizeFields } from './sizes.js';
import { circumstances, statistic } from './statistic.js';
import { steadiness } from './steadiness.js';
import { curve, study, variant } from './study.js';
import { system } from './system.js';
import { movedInputs, searchUncertainty } from './uncertainty.js';
import { warnings } from './warning.js';

const notes = texts('Warnings, such as an interruption or operations that were left out.').exactOptional();

/** A variant with the evidence that `foretell run` gives. */
const fullVariant = {
  ...variant.shape,
  digest: digest('Digest of all runs of the variant.'),
  steadiness: steadiness.exactOptional(),
  warnings,
  assumed,
  system: system.exactOptional(),
};

const parameter = {
  path: text('Path of the parameter, such as nodes.server.params.servers.'),
  label: text(
    'A short, unique label for chart axes and table columns, such as "servers" or "users arrivals".',
  ),
  unit: textOrNull(
    'Unit of the values: 1/s, ms, ratio, count, bytes, cores or MiB. Null if the values are not numeric.',
  ),
};

const sweepParameter = record('A parameter.', {
  ...parameter,
  values: list(
    'The values, in order.',
    record('A value.', {
      text: text('The value as written.'),
      number: numberOrNull('The number that varies, in the parameter’s unit; null if there is none.'),
    }),
  ),
});

const point = record('A point of the grid.', {
  ...fullVariant,
  at: list('For each parameter, the zero-based index of the value used at this point.', count('An index.')),
  seeds: texts('Seeds of the runs that finished.'),
  lost: list(
    'The runs that ended with an internal error.',
    record('A run.', { seed: text('Seed of the run.'), why: text('The reason.') }),
  ),
  informational: list('The results of the conditions listed under `observe`, in scenario order.', evaluated),
  rows: list('All measurements, each with its theoretical value if a closed form exists.', row),
  throughputOverTime: list(
    'Operation outcomes over time. Present if the scenario expects a recovery, or requests the chart throughput-by-variant under `report`.',
    record('One outcome in one time window.', {
      client: text('Client group.'),
      time_s: number('Start of the window.'),
      outcome: oneOf('The outcome of the operations. The value info means that it is unknown.', [
        'ok',
        'fail',
        'info',
      ]),
      rate_per_s: number('Rate of operations with this outcome, averaged over the runs.'),
    }),
  ).exactOptional(),
});

const fit = record(
  'A fit of the Universal Scalability Law, X(n) = lambda n / (1 + sigma (n - 1) + kappa n (n - 1)).',
  {
    of: text('Client group.'),
    parameter: text('Path of the swept parameter that sets the number of clients, n.'),
    lambda_per_s: number('Throughput of a single client.'),
    sigma: number('The contention coefficient of the fit.'),
    kappa: number('The crosstalk (coherency) coefficient of the fit.'),
    rSquared: number('Coefficient of determination, R².'),
    peak: numberOrNull('The number of clients at which throughput peaks, or null if throughput never falls.'),
    curve: list(
      'The fitted curve.',
      record('A point.', { n: number('Number of clients.'), throughput_per_s: number('Fitted throughput.') }),
    ),
  },
);

export const sweepResult = record('Output of foretell sweep.', {
  kind: z.literal('sweep'),
  ...study.shape,
  file: text('The scenario file.'),
  parameters: list('The swept parameters, in order.', sweepParameter),
  points: list('The points that were run, in grid order. The last parameter varies fastest.', point),
  pointsAll: count('Number of points of the whole grid.'),
  unlisted: record(
    'Summary of the points that are not listed. If the sweep has more than 10,000 points, `points` contains only a coarser grid, and the other points are in points.jsonl and rows.csv.',
    {
      points: count('Number of points that were run, but are not listed.'),
      runs: count('Number of runs of the unlisted points.'),
      fail: count('Number of unlisted points that fail.'),
      inconclusive: count('Number of unlisted points that are inconclusive.'),
      failing: list(
        'The first 100 unlisted points that do not pass.',
        record('A point.', { at: point.shape.at, reasons }),
      ),
    },
  ).exactOptional(),
  verdict,
  digest: digest('Digest of all points.'),
  scalability: list(
    'The Universal Scalability Law fitted to throughput against a number of clients, by client group.',
    fit,
  ),
  limits: list(
    'The strictest bound on the p99 latency of each client group, such as p99(app) < 60ms.',
    record('A bound.', {
      client: text('The client group.'),
      limit_ms: number('The upper bound on the p99 latency.'),
    }),
  ).exactOptional(),
});

const side = record('One of the two designs.', {
  ...fullVariant,
  text: text('A or B.'),
  name: text('Name of the design.'),
  file: text('Scenario file of the design.'),
  settings: texts('Settings from the command line: path=value.'),
  informational: list(
    'The results of the conditions listed under `observe`, if any.',
    evaluated,
  ).exactOptional(),
  borrowed: texts(
    'Expectations that only the other design states. They do not affect this design’s verdict.',
  ).exactOptional(),
  sizes: sizeFields.sizes,
  sizeCourse: sizeCourse.exactOptional(),
});

const { missing, at_least_ms, succeeded, isLowerBound } = circumstances;

const isRough = mark(
  'Present if the runs of this design are too short for a steady state, in which the value may be higher.',
);

export const comparedRow = record('One measurement of both designs. Its keys are the columns of rows.csv.', {
  ...statistic,
  unit: text('The unit, such as ms, 1/s, ratio or count.'),
  a: numberOrNull('Value of the first design.'),
  b: numberOrNull('Value of the second design.'),
  difference: numberOrNull(
    'The value of the second design minus the value of the first. Null if either is missing or only a lower bound.',
  ),
  ciLow: numberOrNull(
    'Lower end of the 95 % confidence interval of the difference. Runs are paired by seed.',
  ),
  ciHigh: numberOrNull('Upper end of the confidence interval.'),
  verdict: oneOf('How b compares with a.', ['lower', 'higher', 'no difference shown', 'too few']),
  a_missing: missing,
  a_at_least_ms: at_least_ms,
  a_succeeded: succeeded,
  a_isLowerBound: isLowerBound,
  a_isRough: isRough,
  b_missing: missing,
  b_at_least_ms: at_least_ms,
  b_succeeded: succeeded,
  b_isLowerBound: isLowerBound,
  b_isRough: isRough,
  isKeyClass: row.shape.isKeyClass,
  pairs: list(
    'The values of both designs for each seed. Empty unless the metric is shown in a chart.',
    record('A pair.', {
      seed: text('Seed of the run.'),
      a: number('Value of the first design.'),
      b: number('Value of the second design.'),
    }),
  ),
});

export const comparisonResult = record('Output of foretell compare.', {
  kind: z.literal('comparison'),
  ...study.shape,
  a: side,
  b: side,
  rows: list('All measurements of both designs.', comparedRow),
  uncertainty: record(
    'The comparison repeated at the end of the measured inputs that is least favourable to the main difference. Present if inputs have sample sizes, and that difference is significant.',
    {
      inputs: movedInputs,
      holds: flag('Whether the difference is significant there too, with the same sign.'),
      row: comparedRow,
    },
  ).exactOptional(),
  sensitivity: sensitivity.exactOptional(),
  interrupted: interruption.exactOptional(),
});

// The order of the keys is the order of the columns in rows.csv.
export const sizingStep = record('A value that was tried.', {
  ...variant.omit({ runs: true }).shape,
  number: number('The value as a number, in the unit of the parameter.'),
  verdict: oneOf('Verdict at the stated confidence.', ['pass', 'fail', 'inconclusive']),
  value: numberOrNull('Value of the SLO’s metric, in its unit; null if unknown.'),
  ciLow: numberOrNull('Lower end of the 95 % confidence interval.'),
  ciHigh: numberOrNull('Upper end of the confidence interval.'),
  expectations: list('The results of the bounds that the search follows.', expectation),
  load: numberOrNull(
    'Offered load of the busiest resource divided by its capacity. If a job such as a backfill raises it, it is the load during that job. It is above 1 if a backlog grows or work is rejected, and null if no resource is limited.',
  ),
  resource: text('Name of the busiest resource, such as api threads.').exactOptional(),
  failed: number('Share of the operations that did not succeed, if there are any.').exactOptional(),
  cost: number('The mean cost of the whole system, in costUnit, if the scenario has prices.').exactOptional(),
  runs: variant.shape.runs,
  duration_s: number('Length of each run, if longer than in the scenario.').exactOptional(),
  observed: text('The value as text.'),
  ...circumstances,
});

export const sizingResult = record('Output of foretell size.', {
  kind: z.literal('sizing'),
  ...study.shape,
  file: text('The scenario file.'),
  parameter: record('What was varied.', parameter),
  slo: text('The SLO that must be met.'),
  expected: texts('The other expectations in the file, which must also pass.').exactOptional(),
  requirements: texts(
    'The bounds of slo and the entries of expected. Present only if there are more than two.',
  ).exactOptional(),
  costUnit: text('Unit of the costs, such as $/month, if the scenario has prices.').exactOptional(),
  unevaluated: texts(
    'Expectations of the file that could not be evaluated, each with the reason.',
  ).exactOptional(),
  surviving: texts('Faults that were in effect for the whole of every run.').exactOptional(),
  worstPlace: text(
    'With `--surviving zone` or `region`, the place whose loss decides the answer.',
  ).exactOptional(),
  metric: text('The metric whose values are reported, such as p99(users).').exactOptional(),
  unit: text('Unit of the SLO’s metric and bound: ms, ratio, 1/s.'),
  bound: number('The bound of the SLO.'),
  maximum: mark('Present if the metric is the worst case within a run.'),
  deciding: text(
    'The bound that determines the result. Present only if the SLO has several bounds.',
  ).exactOptional(),
  confidence: number('Confidence of each verdict, one-sided.'),
  goal: oneOf('Whether the smallest or the largest value is searched for.', ['smallest', 'largest']),
  interrupted: mark(
    'Present if Ctrl-C or the time limit ended the search. The answer is then the best value so far.',
  ),
  answer: sizingStep.nullable().describe('The value found; null if none in the range meets the SLO.'),
  crossing: record(
    'Where the SLO stops holding. One end is the answer, and the other is the nearest value that fails. Absent if none fails, or if they are neighbouring whole numbers.',
    {
      low: number('Lower end of the interval, in the unit of the parameter.'),
      high: number('Upper end of the interval.'),
      estimate: numberOrNull(
        'Where the fitted curve crosses the bound. Null if the metric has no finite value on one side.',
      ),
    },
  ).exactOptional(),
  identicalTo: number(
    'A neighbouring value whose results are identical to those of the answer. If present, the runs did not exercise the answer.',
  ).exactOptional(),
  nextCheaper: sizingStep
    .nullable()
    .describe(
      'The result for the next cheaper value, which does not meet the SLO. Null if the range has no cheaper value.',
    ),
  conflict: record('Two expectations that no value meets together. Absent if the search did not show that.', {
    low: text('The expectation that small values fail.'),
    upTo: number('The largest value tested that fails it.'),
    high: text('The expectation that large values fail.'),
    from: number('The smallest value tested that fails it.'),
  }).exactOptional(),
  variants: list('The values that have a verdict, in the order of the search.', sizingStep),
  curve,
  ...bottleneckFields,
  uncertainty: searchUncertainty.exactOptional(),
  unstated: searchQuestion.exactOptional(),
  cheaperIf: searchQuestion
    .describe(
      'Present if a cheaper value than the answer passes with other ordinary values of unstated facts.',
    )
    .exactOptional(),
  sensitivity: sensitivity.exactOptional(),
  notes,
  assumed,
});

/** The fields that identify where a result comes from. They are printed on every chart. */
export type Provenance = Pick<SweepResult, keyof typeof provenance>;
export type SweepResult = TypeOf<typeof sweepResult>;
export type SweepParameter = TypeOf<typeof sweepParameter>;
export type SweepPoint = TypeOf<typeof point>;
export type ScalabilityFit = TypeOf<typeof fit>;
export type ComparisonResult = TypeOf<typeof comparisonResult>;
export type ComparedRow = TypeOf<typeof comparedRow>;
export type ComparedSide = TypeOf<typeof side>;
export type SizingResult = TypeOf<typeof sizingResult>;
/** What the results of `size` and `limit` share. */
export type Search = Omit<SizingResult, 'kind' | 'sensitivity'>;
export type SizingStep = TypeOf<typeof sizingStep>;

/** A failure within this factor of the estimate, or else of the answer, shows where the limit is. */
const BRACKET_MAX = 2;

/** Whether a load close above the answer fails. Otherwise the limit may be much higher than the answer. */
export const isBracketed = ({
  answer,
  crossing,
  variants,
}: Pick<SizingResult, 'answer' | 'crossing' | 'variants'>): boolean =>
  answer !== null &&
  variants.some(
    ({ verdict, number }) =>
      verdict === 'fail' &&
      number > answer.number &&
      number <= Math.ceil(BRACKET_MAX * (crossing?.estimate ?? answer.number)),
  );
