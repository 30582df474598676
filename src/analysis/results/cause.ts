/** Which faults caused the symptom of a run, as found by repeating the run without them. */
import { count, flag, record, type TypeOf, text, texts } from './definition.js';

export const cause = record(
  'A smallest set of faults whose removal removes the symptom with the same seed. Left out without faults or without a symptom.',
  {
    seed: text('Seed of the run.'),
    symptom: text('The failed expectation or broken invariant; if there is none, an event of the story.'),
    faults: texts('In the order of the plan. Empty if the symptom also occurs without any fault.'),
    alternatives: texts(
      'If the cause is one fault: other faults whose removal alone also removes the symptom.',
    ),
    complete: flag('False if the search was cut short, so that a smaller set may exist.'),
    runs: count('Number of runs that the search took.'),
    text: text('In words.'),
  },
);

export type Cause = TypeOf<typeof cause>;
