/** The result of `--sensitivity`: what each number of a file does to the answer of a command. */
import { flag, list, numberOrNull, record, type TypeOf, text, texts } from './definition.js';

const answer = record('An answer.', {
  value: numberOrNull('The figure, in its unit; null if there is none.'),
  text: text('The figure as text, or why there is none.'),
  verdict: text('For run: pass, fail, inconclusive. For compare: B is lower, … For size: empty.'),
});

const end = record('The answer with one other value.', {
  to: text('The number with its unit: 96ms.'),
  settings: texts('The same as path=value, for --set.'),
  ...answer.shape,
  shown: flag('Whether the answer changes by more than chance or the precision of a search explains.'),
});

const guess = record('A number of the file.', {
  path: text('Path of the value that contains it.'),
  label: text('A short name that includes the number: api threads 32.'),
  ends: list('Lower, then higher; only one if the other is not valid.', end),
});

export const sensitivity = record('With --sensitivity: each number varied alone, with the same seeds.', {
  statistic: text('What the answer is: p99(users), api count.'),
  unit: text('Its unit: ms, 1/s, ratio, count, …'),
  base: answer.nullable().describe('The answer with the numbers as they are; null if interrupted.'),
  guesses: list('All numbers that were varied, the most important first.', guess),
  notes: texts('Warnings, such as numbers that were not varied.'),
});

export type Sensitivity = TypeOf<typeof sensitivity>;
export type Answer = TypeOf<typeof answer>;
export type GuessEnd = TypeOf<typeof end>;
