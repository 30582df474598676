/** The result of `--sensitivity`: how each number in a scenario file affects the result of a command. */
import { flag, list, numberOrNull, record, type TypeOf, text, texts } from './definition.js';

const answer = record('The result of the command.', {
  value: numberOrNull('The value of the metric, in its unit, or null if there is none.'),
  text: text('The value as text, or the reason why there is none.'),
  verdict: text(
    'The verdict. It is pass, fail or inconclusive for `run`, a phrase such as "B is lower" for `compare`, and empty for `size`.',
  ),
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
  label: text('A short name that includes the number, such as "api threads 32".'),
  ends: list('The results for the lower and the higher value. A value that is not allowed is omitted.', end),
});

export const sensitivity = record(
  'The result of --sensitivity, which varies one number at a time with the same seeds.',
  {
    statistic: text('The metric or size that is reported, such as p99(users) or api count.'),
    unit: text('Its unit: ms, 1/s, ratio, count, …'),
    base: answer
      .nullable()
      .describe('The baseline result, with no number varied, or null if the command was interrupted.'),
    guesses: list('All numbers that were varied, the most important first.', variedNumber),
    notes: texts('Warnings, such as numbers that were not varied.'),
  },
);

export type Sensitivity = TypeOf<typeof sensitivity>;
export type Answer = TypeOf<typeof answer>;
export type GuessEnd = TypeOf<typeof end>;
