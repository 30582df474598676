/** Whether runs reached a steady state, and the backlogs and changes that prevented it. */
import * as z from 'zod';
import { count, flag, list, number, oneOf, record, type TypeOf, text, worded } from './definition.js';

const change = record('How the scenario changes its load or its system by design.', {
  kind: oneOf('What changes.', [
    'faults',
    'group size',
    'shared machines',
    'own work',
    'late start',
    'early stop',
    'limited operations',
    'daily cycle',
    'load',
  ]),
  group: text('The node group or client group that changes, if any.').exactOptional(),
});

const queue = { group: text('The node group.'), resource: text('The resource that work waits for.') };

export const growingBacklog = record(
  'The work that waits for a resource and keeps growing, on all nodes of a group.',
  {
    ...queue,
    from: number('Mean length at the start of the examined period.'),
    to: number('Mean length at the end of the examined period.'),
    growth_per_s: number('Change of the length.'),
    isAtPeak: flag(
      'Present if daily traffic is held at its peak, after which the backlog may drain.',
    ).exactOptional(),
    isCertain: flag('Whether the growth follows from the rates in the scenario.'),
    queueLimit: number('The length at which the queue is full, if it has a limit.').exactOptional(),
  },
);

const runs = count('Number of runs.');

const lengths = {
  duration_s: number('The duration of each run.'),
  needs_s: number('The duration that each run would need.'),
};

const exempt = list(
  'Growing backlogs that do not affect the verdict. Absent if there are none.',
  worded('exempt', 'The expectations select classes of keys, so only their bounds decide.', {
    backlog: growingBacklog,
  }),
).exactOptional();

export const steadiness = z
  .union([
    worded('steady', 'The runs reached a steady state. The text is empty.', { exempt }),
    worded('growing', 'A backlog grows.', {
      backlog: growingBacklog,

      runs,
      exempt,
    }),
    worded('too short', 'The runs end before a steady state is reached.', {
      slowest: record('The queue that takes longest to reach it.', queue),
      ...lengths,
      runs,
      exempt,
    }),

    worded('changing', 'The load or the faults vary, so the metrics depend on the length of the run.', {
      change,
      runs,
      exempt,
    }),
  ])
  .describe('Whether the metrics describe a steady state.');

export type SteadinessResult = TypeOf<typeof steadiness>;
export type PlannedChange = TypeOf<typeof change>;

export type GrowingBacklog = TypeOf<typeof growingBacklog>;
