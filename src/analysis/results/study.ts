/** What all studies share: variants of a scenario, their metrics, and an answer. */
import {
  count,
  list,
  number,
  outcome,
  provenance,
  record,
  type TypeOf,
  text,
  verdict,
} from './definition.js';
import { expectation } from './expectation.js';
import { followUp, period } from './follow-up.js';
import { reasons } from './reason.js';
import { row } from './result.js';

/** The fields of every study. */
export const study = record('A study of several variants.', {
  ...provenance,
  traffic: text('The time of day that was simulated. Present only with daily traffic.').exactOptional(),
  ...outcome,
});

/** The fields of every variant. */
export const variant = record('A variant of the scenario.', {
  text: text('The name of the variant, such as its value.'),
  verdict,
  reasons,
  expectations: list('The expectations, in scenario order.', expectation),
  runs: count('Number of runs.'),
  period: period.exactOptional(),
  followUp: followUp.exactOptional(),
});

const curvePoint = record('A value that was measured for the chart. Its few runs give it no verdict.', {
  ...variant.pick({ text: true, expectations: true, runs: true, period: true }).shape,
  number: number('The value as a number, in the unit of the parameter.'),
  rows: list('The latency, goodput and errors of the clients, the utilisations, and the cost.', row),
});

export const curve = list(
  'Values on both sides of the answer, in ascending order. Absent without a report.',
  curvePoint,
).exactOptional();

export type Variant = TypeOf<typeof variant>;
export type CurvePoint = TypeOf<typeof curvePoint>;
