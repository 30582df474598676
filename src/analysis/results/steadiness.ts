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

const backlog = record('The work that waits for a resource, on all nodes of a group.', {
  ...queue,
  servers: number('Mean number of servers. Absent if the queue has no servers of its own.').exactOptional(),
  isAwaited: flag(
    'For one of several independent resources of a node, whether any client waits for it.',
  ).exactOptional(),
  from: number('Mean length at the start of the examined period.'),
  to: number('Mean length at the end of the examined period.'),
  growth_per_s: number('Change of the length.'),
  offered_per_s: number('Rate at which work arrived.'),
  completed_per_s: number('Rate at which work was completed.'),
});

export const growingBacklog = record('A backlog that grows.', {
  ...backlog.shape,
  allBusy: flag('Whether all servers are busy.'),
  idleAt: number(
    'Set if the work waits although its group has spare capacity. It is the utilisation of the busiest resource of the group.',
  ).exactOptional(),
  livelock_s: number(
    'Set if the group repeats its work without completing any. It is the time for which that has lasted at the end of a run.',
  ).exactOptional(),
  isThrottled: flag('Set for cores if a CPU limit allows less than they could do.').exactOptional(),
  shortMachines: text(
    'For cores, the machines on which they run, if threads wait for the CPU of these.',
  ).exactOptional(),
  isAtPeak: flag('Whether the runs cover only a peak of daily traffic, after which the backlog may drain.'),
  isCertain: flag('Whether the growth follows from the rates in the scenario.'),
  queueLimit: number('The limit of the queue per node, if it has one.').exactOptional(),
});

const runs = count('Number of runs.');

const lengths = {
  duration_s: number('The duration of each run.'),
  needs_s: number('The duration that each run would need.'),
};

export const unclearTrend = record('A backlog whose trend only longer runs can show.', {
  backlog,
  ...lengths,
  isChanging: flag('Whether the load or the faults change until near the end of the run.'),
  day_s: number('The length of a day, if the scenario has daily traffic.').exactOptional(),
});

const exempt = list(
  'Growing backlogs that do not affect the verdict. Absent if there are none.',
  worded('exempt', 'The key classes that the expectations select do not wait behind this backlog.', {
    backlog,
  }),
).exactOptional();

export const steadiness = z
  .union([
    worded('steady', 'The runs reached a steady state. The text is empty.', { exempt }),
    worded('growing', 'A backlog grows.', {
      backlog: growingBacklog,
      change: change.exactOptional(),
      runs,
      exempt,
    }),
    worded('too short', 'The runs end before a steady state is reached.', {
      slowest: record('The queue that takes longest to reach it.', queue),
      ...lengths,
      runs,
      exempt,
    }),
    worded('too short', 'The runs end before it is clear whether a backlog grows.', {
      ...unclearTrend.shape,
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
export type BacklogResult = TypeOf<typeof backlog>;
export type GrowingBacklog = TypeOf<typeof growingBacklog>;
export type UnclearTrend = TypeOf<typeof unclearTrend>;
