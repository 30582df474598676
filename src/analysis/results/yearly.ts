/** The minutes per year that rare faults cost: measured loss times frequency. */
import { flag, list, number, numberOrNull, record, type TypeOf, text } from './definition.js';

const loss = record('Lost operations, expressed as the equivalent minutes of complete outage per year.', {
  minutes: number('Mean over the runs.'),
  ciLow: numberOrNull('Lower end of its 95 % confidence interval; null with one run.'),
  ciHigh: numberOrNull('Upper end of the confidence interval.'),
  failed_minutes: number('Minutes per year without the operations that succeeded late.'),
  atLeast: flag('Whether part of the loss lies outside the measured time.'),
});

export const yearly = record('The yearly cost of the faults whose period (every) is longer than the run.', {
  faults: list(
    'The faults, in plan order.',
    record('A fault.', {
      text: text('The fault as text, such as crash db/1 at 10s for 10s.'),
      perYear: number('Occurrences in 365 days.'),
      each_s: number('Loss of one occurrence, as seconds of a complete outage.'),
      ...loss.shape,
    }),
  ),
  total: loss,
});

export type Yearly = TypeOf<typeof yearly>;
export type Loss = TypeOf<typeof loss>;
