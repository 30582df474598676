/** The result of `foretell size` with several `--vary`: the cheapest design that meets the SLO. */
import * as z from 'zod';
import {
  count,
  list,
  number,
  numberOrNull,
  record,
  type TypeOf,
  text,
  textOrNull,
  texts,
} from './definition.js';
import { sizingResult, sizingStep } from './sweep.js';

export const testedDesign = record('A design that was tested.', {
  ...sizingStep.omit({ number: true }).shape,
  text: text('The design, such as api count = 3, cores = 2.'),
  values: texts('The value of each parameter, as written.'),

  cost: number(
    'The mean cost of the whole system, in the unit given by costUnit. It includes assumed prices only if the scenario has no prices.',
  ),
  costLow: numberOrNull('Lower end of the 95 % confidence interval of the cost.'),
  costHigh: numberOrNull('Upper end of the confidence interval.'),
});

export const cheapestResult = record('Output of foretell size with several --vary, or with --pods.', {
  ...sizingResult.omit({
    parameter: true,
    goal: true,
    crossing: true,
    maximum: true,
    curve: true,
    sensitivity: true,
    bottleneck: true,
    relief: true,
  }).shape,
  kind: z.literal('cheapest'),
  parameters: list('What was varied.', sizingResult.shape.parameter),
  deciding: text('The bound whose metric is reported for each design.'),
  costUnit: text('The unit of costs, such as $/month.'),
  budget: number('The upper bound on the cost of the whole system, if the SLO has one.').exactOptional(),
  answer: testedDesign
    .nullable()
    .describe('The cheapest design that meets the SLO; null if no tested design passes.'),
  nextCheaper: testedDesign
    .nullable()
    .describe(
      'The most expensive of the tested designs that cost less than the answer; null if there is none.',
    ),
  variants: list('The tested designs, in the order of the search.', testedDesign),
  grid: record('The number of designs, and why some were not tested.', {
    designs: count('Number of valid combinations of the values.'),
    costMore: count('Number of designs whose fixed costs alone are at least the cost of the answer.'),
    assumedToFail: count('Number of designs that are less safe than a design that fails.'),
    assumedToCostMore: count('Number of designs that are larger than a design that passes.'),
    tooLarge: count('Number of designs that are larger than one whose nodes stay pending.').exactOptional(),
  }),
  pods: record('Present with --pods.', {
    group: text('The node group that was sized.'),
    lines: texts('The lines of YAML to paste into the group. Empty if there is no answer.'),
    count: numberOrNull('The count of the answer. Null if it was not varied, or if there is no answer.'),
    peak_bytes: numberOrNull('The most memory that a node of the answer used. Null if memory was not sized.'),
    memory: textOrNull('How the memory was sized, or why it was not.'),
    prices: textOrNull('The assumed prices. Null if the group has a price for its cores.'),
    range: text('The counts and amounts of CPU that were considered.'),
  }).exactOptional(),
  doubts: texts('Reasons why another design may be the cheapest.'),
});

export type CheapestResult = TypeOf<typeof cheapestResult>;
export type TestedDesign = TypeOf<typeof testedDesign>;
