/** The facts that a file leaves out, and on which a verdict would rest. */
import { list, mark, oneOf, record, type TypeOf, text, texts } from './definition.js';
import { FACT_UNITS } from './fact-units.js';

const question = record('An unstated fact whose ordinary values give different verdicts.', {
  setting: text('The path at which the file can state it, as for --set.'),
  group: text('The node group or client group.'),
  noun: text('What the fact is called.'),
  unit: oneOf('Less of a duration or a size is favourable, and more of the others.', FACT_UNITS),
  assumed: text('The value with which the metrics were measured, in the notation of scenario files.'),
  low: text('The lowest ordinary value.'),
  high: text('The highest ordinary value.'),
  passesWith: text('The least favourable value with which the scenario was seen to pass.').exactOptional(),
  beside: text(
    'A key with its value, which the file must state in the same mapping. The fact was tested with it.',
  ).exactOptional(),
  isBeyondRange: mark('Present if that value is outside the ordinary range.'),
  isJoint: mark('Present if it passes only with the other facts of this list at their values too.'),
  expectations: texts(
    'The expectations that depend on it. Empty if it only decides whether a backlog grows.',
  ),
});

export const factQuestions = list('The facts to state, the most used first.', question);

export const searchQuestion = record(
  'Present if there is no answer, because it would rest on facts that the file does not state.',
  {
    with: text('The tested value to which the facts refer.'),
    facts: factQuestions,
  },
);

export type SearchQuestion = TypeOf<typeof searchQuestion>;
export type FactQuestion = TypeOf<typeof question>;
