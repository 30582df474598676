/** What `foretell limit` has found out about metastable failures. */

import { SECOND } from '../../kernel/time.js';
import { formatDuration, trimZeros } from '../format.js';
import { adviceFields } from './advice.js';
import {
  count,
  list,
  number,
  numberOrNull,
  oneOf,
  record,
  type TypeOf,
  text,
  textOrNull,
} from './definition.js';

const trigger = record('A short disturbance that may start a collapse.', {
  kind: oneOf(
    'A spike doubles the load. A stall pauses all nodes of a group, a restart kills them, a crash kills only one, and empty restarts a cache at once.',
    ['spike', 'stall', 'restart', 'crash', 'empty'],
  ),
  group: text('The node group. Absent for a spike.').exactOptional(),
});

const replay = text('The name of the scenario file that repeats the run, in the folder of the result.');

const trial = record('One trigger, and what followed it.', {
  ...trigger.shape,
  size_s: number('The duration of the trigger, or 0 for an emptied cache.'),
  outcome: oneOf(
    'Whether the system returned to its earlier state, had a backlog that was still draining, or stayed down without any improvement.',
    ['recovers', 'drains', 'collapses', 'unknown'],
  ),
  runs: count('The number of seeds that were tried. A narrow escape is repeated with other seeds.'),
  within_s: number(
    'The time from the end of the trigger to the recovery. It is extrapolated for a backlog that drains. For other outcomes, it is the time that the run covers.',
  ),
  why: textOrNull('The evidence, unless the system recovered.'),
  replay,
  from_s: number('The start of the trigger.'),
  windows: list(
    'Operation rates of all clients in time windows.',
    record('A time window.', {
      time_s: number('Start time of the window.'),
      offered_per_s: number('Rate of the operations that started in the window.'),
      good_per_s: number('Rate of the operations that succeeded in the window, whenever they started.'),
      failed_per_s: number('Rate of the operations that started in the window and did not succeed.'),
    }),
  ),
});

const threshold = record('The smallest size of a trigger after which the system stays down, at one load.', {
  ...trigger.shape,
  load: number('The load.'),
  size_s: numberOrNull('The smallest duration that led to a collapse, or null if none did.'),
  survived_s: numberOrNull(
    'The largest smaller duration that the system survived, or null if there is none.',
  ),
  recovery_s: numberOrNull('The time to recover from that duration.'),
  replay: replay.exactOptional(),
});

const meanTime = record('The mean time until the system collapses by chance, without a trigger.', {
  load: number('The load.'),
  mean_s: numberOrNull('The estimate, or null if there is none.'),
  low_s: numberOrNull('The lower end of the 95 % confidence interval.'),
  high_s: numberOrNull('The upper end of that interval, or null if it has none.'),
  why: textOrNull('Why there is no estimate.'),
  levels: count('The number of levels of the splitting.'),
  events: count('The number of events that were simulated.'),
});

export const stability = record(
  'The tests for metastable failures. Absent if no load is sustained, or if the load is a burst.',
  {
    load: number('The load of the tests. It is the limit, or the load in the file if no limit was found.'),
    trials: list('The triggers that were tested, up to the first collapse.', trial),
    untested: count('The number of further triggers that apply.'),
    shed: record('For a vulnerable design, how far the load must fall to end the collapse.', {
      load: numberOrNull(
        'The highest load at which the collapse ended in six of six runs, or null if there is none.',
      ),
      persists: number('The lowest load above it at which the collapse did not always end.'),
      replay,
    }).exactOptional(),
    ...adviceFields,
    margin: list('With --margin, one entry for each trigger and load.', threshold).exactOptional(),
    meanTimes: list(
      'With --mean-time, for the limit and for a lower load in the file.',
      meanTime,
    ).exactOptional(),
  },
);

export type Trigger = TypeOf<typeof trigger>;
export type TrialResult = TypeOf<typeof trial>;
export type Threshold = TypeOf<typeof threshold>;
export type MeanTime = TypeOf<typeof meanTime>;
export type Stability = TypeOf<typeof stability>;

/** Names a trigger, as in `a stall of db for 5 s`. */
export function triggerText({ kind, group, size_s }: Trigger & { readonly size_s?: number | null }): string {
  const lasts = size_s ? ` for ${trimZeros(formatDuration(size_s * SECOND, 2))}` : '';
  if (kind === 'spike') return `a spike to twice the load${lasts}`;
  if (kind === 'crash') return `a crash of one node of ${group}${lasts}`;
  return kind === 'empty' ? `the emptying of ${group}` : `a ${kind} of ${group}${lasts}`;
}
