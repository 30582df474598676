/** The minutes per year that rare faults cost: measured loss times frequency. */
import { flag, list, number, numberOrNull, record, type TypeOf, text } from './definition.js';

const loss = record('Lost operations, as minutes per year of a complete outage.', {
  minutes: number('Mean over the runs.'),
  ciLow: numberOrNull('Lower end of its 95 % confidence interval; null with one run.'),
  ciHigh: numberOrNull('Upper end of it.'),
  unanswered_minutes: number('The same without the answers that were only late.'),
  atLeast: flag('Whether part of the loss lies outside the measured time.'),
});

export const yearly = record('What faults cost whose period, every, is longer than the run.', {
  faults: list(
    'In the order of the plan.',
    record('A fault.', {
      text: text('As text: crash db/1 at 10s for 10s.'),
      perYear: number('Occurrences in 365 days.'),
      each_s: number('Loss of one occurrence, as seconds of a complete outage.'),
      ...loss.shape,
    }),
  ),
  total: loss,
});

export type Yearly = TypeOf<typeof yearly>;
export type Loss = TypeOf<typeof loss>;
