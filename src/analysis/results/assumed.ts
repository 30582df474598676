/** The values that a scenario file does not state, and that acted in its runs. */
import { list, number, oneOf, record, type TypeOf, text } from './definition.js';

/** What an unstated value did, in the order in which results list them. */
export const EFFECTS = [
  'timed out',
  'held memory',
  'rejected',
  'sent to a node that is down',
  'used hardware',
  'sent',
  'received',
  'started',
  'event',
  'free',
  'load',
  'waited',
  'used',
] as const;

const assumedValue = record('An unstated value that acted.', {
  setting: text('The path at which the file can state the value, as for --set.'),
  value: text('The assumed value, in the notation of scenario files.'),
  effect: oneOf(
    'What was observed. `used hardware` and `used` refer to an unlimited capacity, `sent` and `received` to unlimited bandwidth, `free` to work without a cost at a busy node, and `load` to keys or shares of operations.',
    EFFECTS,
  ),
  event: text('For the effect `event`, the name under which the model records it.').exactOptional(),
  at: text('In a search, the tested value at which it acted, if that is not the answer.').exactOptional(),
  amount: number(
    'The mean over the runs. It is a number of requests or events in a whole run, including the warm-up for timeouts. For `waited` it is the mean queue length, for `held memory` the longest queue of a node, for an unlimited capacity the mean units in use at the busiest node, for unlimited bandwidth its bytes per second, for `free` its utilisation, and for `load` it is 1.',
  ),
});

export const assumed = list(
  'The values that the file does not state, and that acted. Absent if there are none.',
  assumedValue,
).exactOptional();

export type Assumed = TypeOf<typeof assumedValue>;

export const DIRECTIONS: readonly Assumed['effect'][] = ['sent', 'received'];

export const isOfBandwidth = ({ effect }: Assumed): boolean => DIRECTIONS.includes(effect);
