/** The result of `--sensitivity`: gains and spare capacity for `run`, and the effect of wrong inputs for other commands. */
import { remedy } from './advice.js';
import { count, flag, list, number, numberOrNull, record, type TypeOf, text, texts } from './definition.js';
import { metric } from './expectation.js';

const answer = record('The result of the command.', {
  value: numberOrNull('The value of the metric, in its unit, or null if there is none.'),
  text: text('The value as text, or the reason why there is none.'),
  verdict: text('A phrase such as "B is lower" for `compare`, and empty for `size`.'),
});

const end = record('The result with one number changed.', {
  to: text('The new value with its unit, such as 96ms.'),
  settings: texts('The change as path=value, for use with --set.'),
  ...answer.shape,
  shown: flag(
    'Whether the result changes by more than random variation or the precision of the search can explain.',
  ),
});

const variedNumber = record('A number in the scenario file.', {
  path: text('Path of the scenario value that contains the number.'),
  label: text('A short name that includes the number, such as "the threads of api (32)".'),
  ends: list('The results for the lower and the higher value. A value that is not allowed is omitted.', end),
});

export const sensitivity = record(
  'The result of --sensitivity, which varies one number at a time with the same seeds.',
  {
    statistic: text('The metric or size that is reported, such as B − A in p99(users) or api count.'),
    unit: text('Its unit: ms, 1/s, ratio, count, …'),
    base: answer
      .nullable()
      .describe('The baseline result, with no number varied, or null if the command was interrupted.'),
    guesses: list('All numbers that were varied, the most important first.', variedNumber),
    notes: texts('Warnings, such as runs that were interrupted.'),
  },
);

const gain = record('A change that improves the metric, and harms no expectation.', {
  ...remedy.shape,
  interval: record('The 95 % confidence interval of the improvement. Absent if a run has no finite value.', {
    low: number('The lower end, in the unit of the metric.'),
    high: number('The upper end.'),
  }).exactOptional(),
});

export const headroom = record('The result of --sensitivity. Each change is tested alone.', {
  metric: metric
    .pick({ name: true, unit: true, better: true })
    .describe('The metric to improve.')
    .exactOptional(),
  bound: number('Its bound, if the scenario has one.').exactOptional(),
  gains: list('The confirmed gains, the largest first.', gain),
  savings: list('The least hardware that passes with a clear margin, the largest saving first.', remedy),
  runs: count('The number of runs of changed scenarios.'),
  notes: texts('What was not tested.'),
});

export type Sensitivity = TypeOf<typeof sensitivity>;
export type Answer = TypeOf<typeof answer>;
export type Headroom = TypeOf<typeof headroom>;
export type Gain = TypeOf<typeof gain>;
