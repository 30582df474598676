/** The parts of results that show how the sampling error of measured inputs affects intervals and answers. */
import { count, flag, list, number, oneOf, record, type TypeOf, text, verdict } from './definition.js';

const input = {
  label: text('The group and the step or parameter.'),
  samples: count('The sample size.'),
  share: number('Its share of the variance that the inputs add to the metric.'),
};

export const uncertainty = record(
  'Present if inputs have sample sizes. Confidence intervals then include the sampling error of those inputs. This applies to client metrics and to metrics with an expectation, but not to maxima. An interval with no upper limit is null.',
  {
    text: text('What the intervals include.'),
    advice: text('The input that needs more samples, and how many it needs.').exactOptional(),
    metric: text('The metric by which the inputs are ranked.').exactOptional(),
    runs: count('Number of additional runs.'),
    ends: oneOf(
      'The worst state of the system at either end of a confidence interval. "growing" means that plausible inputs saturate the system. "too short" means that upper ends may be too low.',
      ['steady', 'too short', 'growing'],
    ),
    inputs: list('The measured inputs, the most important first.', record('One measured input.', input)),
  },
);

export const movedInputs = list(
  'The measured inputs at their unfavourable end, the most important first.',
  record('One measured input.', {
    ...input,
    end: oneOf('The direction in which it was moved.', ['high', 'low']),
    factor: number('For a distribution, the factor by which it was scaled.').exactOptional(),
  }),
);

const answer = record('The answer of the search.', {
  text: text('The value or the design as text.'),
  number: number('The value in the unit of the parameter, or the cost of the design.'),
});

export const searchUncertainty = record(
  'The search repeated at the unfavourable end of the measured inputs. Present if inputs have sample sizes, and there is an answer.',
  {
    inputs: movedInputs,
    holds: flag('Whether the answer is the same there, within the precision of the search.'),
    verdict: verdict.describe('The verdict of the original answer at its unfavourable end.').exactOptional(),
    unfavourable: answer
      .nullable()
      .describe('The answer at the unfavourable end; null if no tested value passes.'),
  },
);

export type MovedInput = TypeOf<typeof movedInputs>[number];
export type SearchUncertainty = TypeOf<typeof searchUncertainty>;
export type Uncertainty = TypeOf<typeof uncertainty>;
