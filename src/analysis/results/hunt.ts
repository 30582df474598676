/**
 * Results of hunts: a search for failures over many seeds.
 *
 * `foretell hunt --json` prints this result, and `foretell merge` combines it from shards. Times are in seconds.
 */

import * as z from 'zod';
import { adviceFields } from './advice.js';
import { indirect } from './cause.js';
import { chain } from './chain.js';
import {
  count,
  digest,
  files,
  flag,
  list,
  mark,
  number,
  outcome,
  provenance,
  record,
  type TypeOf,
  text,
  textOrNull,
  texts,
  verdict,
} from './definition.js';
import { exhaustive } from './exhaustive.js';
import { huntReasons, reasons, recurrence } from './reason.js';
import { sqlErrors } from './sql-errors.js';
import { notRepeated, uncontrolled } from './uncontrolled.js';

const { seeds: _, ...source } = provenance;

const size = record('Size of the failing case.', {
  faults: count('Number of faults in the fault plan.'),
  operations: count('Number of client operations.'),
  clients: count('Number of clients.'),
  nodes: count('Number of nodes.'),
  duration_s: number('Duration of the run.'),
});

const minimal = record('The smallest scenario found that still fails in the same way.', {
  seed: text('The seed of the first failure.'),
  digest: digest('Digest of the shrunk run. Running the shrunk scenario file prints the same digest.'),
  explanation: text('Why the shrunk case fails.'),
  context: text(
    'The circumstances of the failure, such as how stale a read was, which node responded, which nodes were leaders and which faults were active.',
  ),
  before: size,
  after: size,
  tried: count('Number of runs used for shrinking.'),
  finished: flag('Whether shrinking was completed; false if its budget ran out.'),
  faults: texts('The remaining faults, as text.'),
  settings: texts(
    'The sizes of groups, client targets, model parameters and call policies that differ from the original file, such as "locks.lease from 30s to 10s". Absent if there are none.',
  ).exactOptional(),
  removed: texts('The node groups that shrinking removed. Absent if there are none.').exactOptional(),
  network: texts(
    'The properties of the network that shrinking could not remove, such as message loss or a random latency.',
  ),
  lostMemory: record(
    'Present if the failure is only that a group without a disk lost its memory. The group wrote nothing to a disk, and the case passes without its crashes.',
    {
      group: text('The node group.'),
      never: texts('The value of its key never that excludes these crashes.'),
    },
  ).exactOptional(),
  indirect,
  chain,
  replay: text('The command that reproduces the failure.'),
  files,
});

const failure = record('All seeds that failed in the same way.', {
  signature: text(
    'A text that identifies the kind of failure, such as "linearizable(app)" or "invariant(db): one-leader".',
  ),
  explanation: text('Explanation of the failure in the first run that found it.'),
  seeds: texts('The seeds, in order.'),
  minimal: minimal
    .nullable()
    .describe('The shrunk case; null if shrinking was turned off, or if the failure does not replay.'),
  notRepeated: notRepeated.exactOptional(),
});

const condition = record('A condition that some runs should reach.', {
  group: text('Node group.'),
  condition: text('The condition as the model states it.'),
  seeds: count('Number of runs that reached the condition.'),
  first: textOrNull('Seed of the first run that reached the condition, or null if none did.'),
  during: list(
    'For each kind of fault, the number of runs that reached the condition while such a fault was active. Sorted by kind.',
    record('The count for one kind of fault.', {
      kind: text('The kind of fault, such as partition or crash.'),
      seeds: count('Number of runs.'),
    }),
  ),
});

const faultKind = record('Statistics on all faults of one kind.', {
  kind: text('The kind of fault, such as partition or crash.'),
  drawn: count('Number of runs with a fault of this kind.'),
  hit: count('Number of runs in which a fault of this kind affected a node.'),
  count: count('Number of faults over all runs.'),
  longest_s: number(
    'The duration of the longest fault of this kind, or 0 if the kind is instantaneous. For clock faults, it is the largest jump.',
  ),
});

const unexercised = record('Something that no run exercised.', {
  kind: z
    .enum(['fault', 'handler', 'operation', 'eventually', 'assumption'])
    .describe(
      'A kind of fault that never hit the group, a handler of a custom model that never ran, an operation that never succeeded, a liveness condition that no expectation checks, or a limit on faults that a custom model assumes.',
    ),
  group: text('The node or client group.'),
  name: text('The name of the fault, handler, operation or condition, or the limit with its value.'),
  why: z
    .enum([
      'never',
      'model',
      'hunt.faults',
      'hunt.kinds',
      'hunt.targets',
      'duration',
      'network',
      'no effect',
      'chance',
    ])
    .describe(
      'For a fault: the key of the scenario or the model that excludes it, no effect if it could not affect the group, or chance if it was possible.',
    )
    .exactOptional(),
});

export type Unexercised = TypeOf<typeof unexercised>;

const success = record('How often an operation succeeded.', {
  operation: text('The client group and the operation, such as app.read.'),
  count: count('Number of successes over all runs.'),
  seed: text('Seed of the first run that tried the operation.'),
  error: textOrNull('The most frequent error in that run, or null if the operation succeeded in any run.'),
});

export type Success = TypeOf<typeof success>;

const statistic = record('A statistic of a workload.', {
  name: text('Its name in an expectation, such as stable-latency(app.max).'),
  value: z.number().describe('Its value. Durations are in nanoseconds, and shares from 0 to 1.'),
  text: text('The value with its unit.'),
});

export type WorkloadValue = TypeOf<typeof statistic>;

const activity = record(
  'How much of the time the system made progress. Each run is divided into 20 periods.',
  {
    periods: count('Number of periods in which clients tried operations, over all runs.'),
    progressing: count('Number of periods in which an operation succeeded.'),
    stuck: count('Number of runs in which no operation succeeded after the faults had ended.'),
    firstStuck: text('The first seed of such a run.').optional(),
    successes: list(
      'The successes of each operation. Present if the scenario has programs.',
      success,
    ).optional(),
    statistics: record('Maelstrom’s statistics of the first run. Present if clients have a workload.', {
      seed: text('Its seed.'),
      values: list('The statistics that have a finite value.', statistic),
    }).optional(),
  },
);

export const huntResult = record('Output of foretell hunt and foretell merge.', {
  kind: z.literal('hunt'),
  ...source,
  ...adviceFields,
  file: text('The scenario file.'),
  source: text('Digest of the scenario and all options. It is the same for all shards of a hunt.'),
  shard: record('A shard.', {
    index: count('Number of the shard, from 1.'),
    of: count('Number of shards.'),
    rerunAll: text('The command that runs the whole hunt.'),
  })
    .nullable()
    .describe('The shard that this result covers, or null if it covers the whole hunt.'),
  verdict: verdict.describe(
    'The verdict is fail if a run failed or a required condition was never reached. It is inconclusive if a run could not be checked or an expectation had nothing to check.',
  ),
  reasons: huntReasons,
  seeds: record('The seeds that were run.', {
    first: text('The first seed of the whole hunt.'),
    done: count('Number of completed runs in this shard.'),
    requested: count('Seeds of the whole hunt.')
      .nullable()
      .describe('Number of seeds of the whole hunt; null if limited by time.'),
    timeLimit_s: number('The time limit that --for set, if any.').exactOptional(),
  }),
  interrupted: mark('Present if the hunt was interrupted before all seeds were run.'),
  ignored: list(
    'The expectations of the file that were not checked, because they are about performance. Absent if there are none.',
    text('The expectation as written.'),
  ).exactOptional(),
  fileOperations: count(
    'The estimated number of operations in one run of the file. Present if most cases were made smaller than that.',
  ).exactOptional(),
  uncontrolled,
  sqlErrors,
  digest: digest('Digest of all runs, independent of their order.'),
  expectations: list(
    'The expectations that were checked in every run, in file order.',
    record('An expectation.', {
      expectation: text('The expectation as written in the scenario, or invariant(group).'),
      checked: count('Number of operations or checks on which the verdict is based.'),
      tooShort: text(
        'If nothing was checked because runs were too short: what one of them lacked.',
      ).exactOptional(),
      skippedRuns: count(
        'Number of runs in which a liveness condition was not checked, because the faults ended too late. Absent if there are none.',
      ).exactOptional(),
    }),
  ),
  exhaustive: exhaustive.exactOptional(),
  failures: list('The distinct kinds of failure, ordered by the first seed that found each.', failure),
  regressions: list(
    'Saved failures from earlier hunts, which were rerun before the new seeds.',
    record('A past failure.', {
      file: text(
        'Scenario file of the past failure, or the checkpoint in which another version recorded it.',
      ),
      verdict,
      reasons,
      recordedBy: text(
        'The version of Foretell that wrote the scenario file, if it is another one.',
      ).exactOptional(),
      nearby: count(
        'Number of cases near the file that were run, with other times and deliveries. Present if a hunt wrote the file, and its replay passed.',
      ).exactOptional(),
      recurrence,
    }),
  ),
  conditions: list('The coverage conditions that the models declare, sorted by group and name.', condition),
  required: list(
    'Conditions that at least one run had to reach.',
    record('A condition.', {
      condition: text(
        'The condition as written in the file, such as db: a snapshot is installed during partition.',
      ),
      seeds: count('Number of runs that reached the condition.'),
    }),
  ),
  faults: list('The injected faults by kind, sorted by name.', faultKind),
  unexercised: list('What no run exercised. Absent if there is nothing.', unexercised).exactOptional(),
  ownTimes: list(
    'The model parameters that are durations, such as a lease time, sorted longest first. They show whether the faults lasted long enough. Equal durations are listed once.',
    record('A parameter.', {
      name: text('Name of the parameter, such as locks.lease.'),
      length_s: number('Value of the parameter.'),
      outlasted: count(
        'Number of faults that lasted at least this long, or moved a clock at least this far, over all runs.',
      ),
    }),
  ),
  inconclusive: list(
    'Runs whose verdict is inconclusive.',
    record('A run.', { seed: text('Seed of the run.'), why: text('The reason.') }),
  ),
  activity,
  operations: count('Number of operations over all runs.'),
  events: count('Number of events over all runs.'),
  ...outcome,
});

export type HuntResult = TypeOf<typeof huntResult>;
export type FailureGroup = TypeOf<typeof failure>;
export type Activity = TypeOf<typeof activity>;
export type Minimal = TypeOf<typeof minimal>;
export type CaseSize = TypeOf<typeof size>;
export type ConditionCoverage = TypeOf<typeof condition>;
export type FaultCoverage = TypeOf<typeof faultKind>;
