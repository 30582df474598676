/** The values that a scenario file does not state, and that acted in its runs, and what its models only approximate. */
import { list, number, oneOf, record, type TypeOf, text } from './definition.js';

/** What an unstated value did, in the order in which results list them. */
export const EFFECTS = [
  'approximated',
  'timed out',
  'held memory',
  'rejected',
  'sent to a node that is down',
  'event',
  'load',
  'waited',
  'withstood',
] as const;

const assumedValue = record('An unstated value that acted.', {
  setting: text('The path at which the file can state the value, as for --set.'),
  value: text('The assumed value, in the notation of scenario files.'),
  effect: oneOf(
    'What was observed. `approximated` marks a value, stated or not, whose effect the model only approximates. `load` marks a value that acts in every run, such as the keys or a consistency level. `withstood` marks a fact that moves a metric, but not the verdict.',
    EFFECTS,
  ),
  event: text('For the effect `event`, the name under which the model records it.').exactOptional(),
  explanation: text('For the effect `approximated`, what is approximate and why.').exactOptional(),
  end: text(
    'For the effect `withstood`, the end of the ordinary range at which the verdict also holds.',
  ).exactOptional(),
  at: text('In a search, the tested value at which it acted, if that is not the answer.').exactOptional(),
  amount: number(
    'The mean over the runs. It is a number of requests or events in a whole run, including the warm-up for timeouts. For `waited` it is the mean queue length, for `held memory` the longest queue of a node, and for `approximated`, `load` and `withstood` it is 1. In a cell, the events of a model are not counted, and it is 0.',
  ),
});

export const assumed = list(
  'The values that the file does not state and that acted, and the approximations of models. Absent if there are none.',
  assumedValue,
).exactOptional();

export type Assumed = TypeOf<typeof assumedValue>;
