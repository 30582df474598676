/** How the sampling error of measured inputs enters the intervals of a result. */
import { count, list, number, oneOf, record, type TypeOf, text } from './definition.js';

export const uncertainty = record(
  'Present if inputs have sample sizes. The intervals of client metrics and bounded metrics, except maxima, then include the sampling error of those inputs. An interval with no upper limit is null.',
  {
    text: text('What the intervals include.'),
    advice: text('Which input to measure better, and how many samples that takes.').exactOptional(),
    metric: text('The metric by which the inputs are ranked.').exactOptional(),
    runs: count('Number of additional runs.'),
    ends: oneOf(
      'The worst state at an end of an interval. "growing" means that plausible inputs saturate the system. "too short" means that upper ends may be too low.',
      ['steady', 'too short', 'growing'],
    ),
    inputs: list(
      'The measured inputs, the most important first.',
      record('One measured input.', {
        label: text('The group and the step or parameter.'),
        samples: count('The sample size.'),
        share: number('Its share of the variance that the inputs add to the metric.'),
      }),
    ),
  },
);

export type Uncertainty = TypeOf<typeof uncertainty>;
