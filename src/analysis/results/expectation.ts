/** The result of one expectation, over all runs. */

import {
  count,
  flag,
  mark,
  number,
  numberOrNull,
  oneOf,
  record,
  text,
  texts,
  verdict,
} from './definition.js';
import { dilution, expectationReason } from './expectation-reason.js';
import { circumstances, statistic } from './statistic.js';

export const metric = record('The metric that an expectation bounds, over all runs.', {
  name: text('The expectation without its bound, such as lag(worker).'),
  unit: text('The unit: ms, 1/s, ratio, count, MiB, or a cost such as $/month.'),
  better: oneOf('Whether lower or higher values are better.', ['lower', 'higher']),
  bound: number('The bound of the expectation, in the unit of the metric.'),
  value: numberOrNull('The value, or null if it is missing or infinite.'),
  ciLow: numberOrNull('Lower end of the 95 % confidence interval, or null if no interval can be computed.'),
  ciHigh: numberOrNull('Upper end of the confidence interval.'),
  ...circumstances,
  maximum: flag(
    'Whether the metric is the worst case within a run. If so, the value is the one that nine runs of ten meet. For a safety property such as staleness, it is the worst value of all runs.',
  ),
  violating: record(
    'For a worst case within each run, or the utilisation of a busiest node that differs between runs, the runs whose own value violates the bound, if any.',
    {
      runs: count('Their number.'),
      of: count('The number of all runs.'),
    },
  ).exactOptional(),
  resource: text(
    'The busiest resource, if a bound on utilisation names none and could mean several.',
  ).exactOptional(),
  isRough: mark(
    'Present if the runs are too short to reach a steady state. The interval then includes their bias.',
  ),
  isLongRun: mark('Present if the value includes the harm of rare episodes, weighted by their rates.'),
  isOfPeriod: mark(
    'Present if faults have an mtbf. The value is then a share of good operations: the lower of its mean and the share that nine periods of ten reach.',
  ),
  outage_s: number(
    'For availability or errors under faults: the time of full outage that would fail as many operations.',
  ).exactOptional(),
  isSequential: mark(
    'Present if the interval is the one on which the runs stopped. It is wider than that of a fixed number of runs.',
  ),
  window: record(
    'The worst time window of a typical run. Present only for a bound with the clause "in every", and if most runs agree on the time.',
    {
      from_s: number('Start of the window.'),
      to_s: number('End of the window.'),
      text: text('The same period as text, with the time of day if the scenario has daily traffic.'),
    },
  ).exactOptional(),
  period: record(
    'Present if the bound applies from the first fault until the recovery, because the file states no duration.',
    {
      from_s: number('The start of the fault.'),
      to_s: number('The recovery in the pilot run, or else the end of the run.'),
      isRecovered: flag('Whether the period ends before the run does.'),
    },
  ).exactOptional(),
  population: count('Number of operations, messages or values from which the metric is computed.'),
  row: record('The fields that identify this metric’s entry in `rows`.', statistic),
  measured: text('Name of the model’s measure whose mean or maximum is bounded, if any.').exactOptional(),
  percentile: record('The percentile of a model’s measure that is bounded, if any.', {
    measured: text('Name of the measure.'),
    quantile: number('The percentile as a share, such as 0.99.'),
  }).exactOptional(),
  chart: text('Name of the chart in the run report that shows the metric.').exactOptional(),
});

export const opensWith = oneOf(
  'What `observed` begins with: the number in `checked`, another count, or the number of runs that do not pass. Absent otherwise.',
  ['checked', 'count', 'runs'],
).exactOptional();

export const expectation = record('One expectation, over all runs.', {
  text: text('The expectation as written in the scenario.'),
  verdict,
  observed: text('What was observed, such as 31.2 ms or 4820 of 4821, or why there is no verdict.'),
  brief: text(
    '`observed` without its notes on the mean or on untested rules, if it has any.',
  ).exactOptional(),
  opensWith,
  reason: expectationReason.exactOptional(),
  isCutShort: mark(
    'Present if a bound has held so far, but its checks ended early because the scenario does not pass.',
  ),
  isUnconfirmed: mark('Present if the verdict rests on a single run that gives no confidence interval.'),
  undetectedShare: number(
    'For a pass of a share of exactly 0 or 100 %, the share of violations that the runs could have missed (one-sided 95 % limit).',
  ).exactOptional(),
  dilution: dilution.exactOptional(),
  checked: count('Number of operations or checks on which the verdict is based.'),
  seeds: texts('Seeds of the runs that do not pass.'),
  metric: metric.exactOptional(),
});
