/** The table of phases: a view of the record of one run. */

import { count, list, mark, number, numberOrNull, oneOf, record, type TypeOf, text } from './definition.js';

const identity = {
  source: oneOf('What is measured.', ['client', 'edge', 'consumer', 'group', 'resource', 'measure']),
  of: text('A group, a part of a client group such as users.read, or an edge such as api → db.'),
  group: text('The group. For an edge, the calling group.'),
  name: text('The population: operations, calls, jobs, requests, nodes, a resource or a measure.'),
  statistic: text('The statistic, such as rate, errors, p99, busiest or queue-max.'),
  label: text('The name and the statistic in words.'),
  unit: oneOf('The unit of the values.', ['ms', 'ratio', '1/s', 'count', 'MiB']),
  signal: oneOf(
    'The kind of series with which this one competes for a row. Absent if it needs a bound to get one.',
    [
      'utilisation',
      'queue',
      'rejections',
      'errors',
      'retries',
      'amplification',
      'idle',
      'measure',
      'level',
      'traffic',
      'latency',
      'counter',
    ],
  ).exactOptional(),
};

const value = record('The value of a series in one period.', {
  value: numberOrNull(
    'The value. It is null if the population is 0, or if a percentile falls on failed work.',
  ),
  population: number('The number of operations, attempts, samples or nodes from which it is computed.'),
  idlest: number('If the value is that of the busiest node, the value of the idlest.').exactOptional(),
  isLowerBound: mark('Present if work that had not ended with the run may raise the value.'),
});

const row = record('One series.', {
  ...identity,
  expectation: text('The expectation that bounds the series, if any.').exactOptional(),
  values: list('One value for each period.', value),
});

export const phase = record('A period of the run. Work belongs to the period in which it was due.', {
  kind: oneOf(
    'The kind of phase. A change is a release or a migration. The phase after is absent if the system did not recover.',
    ['before', 'fault', 'burst', 'change', 'recovery', 'after', 'whole run', 'worst window'],
  ),
  from_s: number('Its start.'),
  to_s: number('Its end.'),
});

const event = record('A recorded event.', {
  time_s: number('When it occurred.'),
  until_s: number('The end of a fault.').exactOptional(),
  kind: oneOf('The kind of event.', ['fault', 'failover', 'kill', 'scaling', 'state']),
  of: text('A node or a group. For a fault, the nodes that it affected.'),
  name: text('What changed. For a fault, its kind.'),
  value: text('The new state. For a fault, its text in the scenario.'),
  omitted: count('The number of later events of the same group and name that were not kept.').exactOptional(),
});

const failure = record('The failures at one place, after the warm-up.', {
  of: identity.of,
  name: oneOf('What is counted.', ['operations', 'attempts', 'jobs']),
  failed: number('How many failed.'),
  population: number('How many there were.'),
  reasons: list(
    'The reasons, most frequent first.',
    record('A reason.', { reason: text('The error.'), count: number('How often it occurred.') }),
  ),
});

export const phases = record('What was measured in the run that the report shows.', {
  seed: text('The seed of the run.'),
  trial: text(
    'The trigger, if the run is the trial in which `stable` failed and not a run of the scenario itself.',
  ).exactOptional(),
  columns: list('The phases.', phase),
  rows: list('The series of the expectations and the clients, and then the others by rank.', row),
  events: list('The events, in time order.', event),
  failures: list('Where and why work failed: the clients first, and then by the share that failed.', failure),
});

export type Phases = TypeOf<typeof phases>;
export type Phase = TypeOf<typeof phase>;
export type SeriesRow = TypeOf<typeof row>;
export type SeriesValue = TypeOf<typeof value>;
export type SeriesIdentity = Pick<SeriesRow, keyof typeof identity>;
export type RunEvent = TypeOf<typeof event>;
