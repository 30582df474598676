/** The result of `foretell limit`: a search, the resources at its answer, and what overloads do. */

import * as z from 'zod';
import {
  count,
  list,
  mark,
  number,
  numberOrNull,
  oneOf,
  record,
  type TypeOf,
  text,
  textOrNull,
} from './definition.js';
import { circumstances } from './result.js';
import { sizingResult } from './sweep.js';

const resource = record('A resource that can saturate.', {
  group: text('The group that has it.'),
  resource: text('Its name: threads, cores, connections to db, rate limit, …'),
  size: numberOrNull('How many of it each node or key has; null for a plain queue.'),
  isRate: mark('The size is a rate per second.'),
  utilisation: number(
    'Busy share at the limit, 0 to 1: of the busiest node if nodes differ, and at the peak if the load changes.',
  ),
  waitsForFirst: mark('It is about as busy as the bottleneck, and its work waits for that.'),
  fullAt: numberOrNull('The load that fills it if its use grows in proportion; null if the load is unknown.'),
});

const overload = record('A peak of load, and the time after it. Figures are of all clients together.', {
  factor: number('The load of the peak relative to the limit.'),
  load: number('The load of the peak.'),
  usual: number('The load before and after it.'),
  from_s: number('Start of the peak.'),
  to_s: number('End of the peak.'),
  runs: count('Number of runs.'),
  answered: numberOrNull('Share of the operations of the peak that were answered.'),
  p99: record('Their p99 latency.', { value: numberOrNull('In ms.'), ...circumstances }),
  after: oneOf(
    'By the expectation recovers, the backlogs, and the bounds on other metrics. collapses: some run has not recovered after within_s.',
    ['recovers', 'collapses', 'unknown'],
  ),
  within_s: number('The shortest time checked within which every run recovers; else the longest checked.'),
  why: textOrNull('What was seen if it does not recover.'),
  windows: list(
    'Operations by the time at which they started, as means over the runs.',
    record('A time window.', {
      time_s: number('Its start.'),
      offered_per_s: number('All operations.'),
      good_per_s: number('Those answered within the latency bound of the SLO, if it has one.'),
    }),
  ),
});

const needs = record('What the highest load that the file names needs, if it is above the limit.', {
  name: textOrNull('The name of that load in the section sweep, if it has one.'),
  load: number('That load.'),
  group: text('The node group whose resource gives first.'),
  count: numberOrNull('The fewest nodes of it that meet the SLO; null if no number tried does.'),
  most: count('The largest number tried.'),
});

export const limitResult = record('What foretell limit prints. Loads are in the unit of load.', {
  ...sizingResult.omit({ sensitivity: true }).shape,
  kind: z.literal('limit'),
  load: record('The load of all client groups together; null if it cannot be scaled.', {
    unit: oneOf('Operations per second, or the number of closed-loop clients.', ['1/s', 'count']),
    stated: number('The load in the file.'),
    held: numberOrNull('The load at the answer; null without one.'),
  }).nullable(),
  resources: list('At the answer: the bottleneck, then the busiest.', resource),
  overloads: list('Empty if no limit was found.', overload),
  needs: needs.exactOptional(),
});

export type LimitResult = TypeOf<typeof limitResult>;
export type Resource = TypeOf<typeof resource>;
export type Overload = TypeOf<typeof overload>;
export type Needs = TypeOf<typeof needs>;
