/** The expected downtime per year due to rare faults, computed as the loss per fault times the fault's frequency. */
import { flag, list, number, numberOrNull, record, type TypeOf, text } from './definition.js';

const loss = record('Lost operations, expressed as the equivalent minutes of complete outage per year.', {
  minutes: number('Equivalent minutes of complete outage per year, averaged over the runs.'),
  ciLow: numberOrNull('Lower end of the 95 % confidence interval; null with one run.'),
  ciHigh: numberOrNull('Upper end of the confidence interval.'),
  failed_minutes: number(
    'Equivalent minutes of outage per year, counting only failed operations and not those that succeeded late.',
  ),
  atLeast: flag(
    'Whether the value is only a lower bound, because part of the loss lies outside the measured time.',
  ),
});

export const yearly = record(
  'The expected downtime per year due to rare faults. A fault is rare if it repeats at an interval (every) that is longer than the run.',
  {
    faults: list(
      'The faults, in plan order.',
      record('A fault.', {
        text: text('The fault as text, such as crash db/1 at 10s for 10s.'),
        perYear: number('Occurrences in 365 days.'),
        each_s: number(
          'Operations lost each time the fault occurs, expressed as the equivalent seconds of complete outage.',
        ),
        ...loss.shape,
      }),
    ),
    total: loss,
  },
);

export type Yearly = TypeOf<typeof yearly>;
export type Loss = TypeOf<typeof loss>;
