/** Which faults caused the symptom of a run, as found by repeating the run without them. */
import { count, flag, record, type TypeOf, text, texts } from './definition.js';

export const indirect = flag(
  'Present if the scenario has programs, and the faults ended before the operations that contradict each other began.',
).optional();

/** The caveat that is shown for an `indirect` cause. */
export const indirectText = (faults: number): string =>
  `${faults === 1 ? 'It' : 'They'} ended before the failing operations began, and may only have changed their timing, random numbers or initial state.`;

export const cause = record(
  'The faults that caused the symptom. This is a minimal set whose removal makes the symptom disappear for the same seed. Absent if there is no symptom, or no fault or message loss that could cause it.',
  {
    seed: text('Seed of the run.'),
    symptom: text('The failed expectation or violated invariant.'),
    faults: texts(
      'The faults that cause the symptom, in plan order. Empty if the symptom also occurs without faults.',
    ),
    alternatives: texts(
      'Other faults whose removal alone would also prevent the symptom. They are listed only if the cause is a single fault.',
    ),
    network: texts(
      'The message loss, duplication and corruption of the network, if the symptom disappears without them.',
    ),
    indirect,
    complete: flag('False if the search was cut short, so that a smaller set may exist.'),
    runs: count('Number of runs that the search took.'),
    text: text('The cause as a sentence.'),
  },
);

export type Cause = TypeOf<typeof cause>;
