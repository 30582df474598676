/**
 * Results of hunts: a search for failures over many seeds.
 *
 * Printed by `foretell hunt --json`, and merged from shards. Plain JSON; instants and durations in seconds.
 */
import * as z from 'zod';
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
  reasons,
  record,
  type TypeOf,
  text,
  textOrNull,
  texts,
  verdict,
} from './definition.js';

const { seeds: _, ...source } = provenance;

const size = record('Size of a case.', {
  faults: count('Number of faults in its plan.'),
  operations: count('Number of operations of its clients.'),
  clients: count('Number of clients.'),
  nodes: count('Number of nodes.'),
  duration_s: number('Its length.'),
});

const minimal = record('The smallest scenario found that still fails in the same way.', {
  seed: text('The seed of the first failure.'),
  digest: digest('Digest of its run, as printed when its file is run.'),
  explanation: text('Why it fails.'),
  context: text(
    'The circumstances of the failure: how stale a read was, which node answered, which nodes were leaders, which faults were active.',
  ),
  before: size,
  after: size,
  tried: count('Number of runs used for shrinking.'),
  finished: flag('Whether shrinking was completed; false if its budget ran out.'),
  faults: texts('The remaining faults, as text.'),
  replay: text('The command that reproduces it.'),
  files,
});

const failure = record('All seeds that failed in the same way.', {
  signature: text('Identifies the kind of failure: linearizable(app), invariant(db): one-leader.'),
  explanation: text('The explanation from the first of these seeds.'),
  seeds: texts('The seeds, in order.'),
  minimal: minimal.nullable().describe('The shrunk case; null if shrinking was turned off.'),
});

const condition = record('A condition that some runs should reach.', {
  group: text('Node group.'),
  condition: text('The condition as the model states it.'),
  seeds: count('Number of runs that reached it.'),
  first: textOrNull('Seed of the first of them; null if none did.'),
  during: list(
    'By the kind of fault that was active at that time, sorted by name.',
    record('A kind.', { kind: text('partition, crash, …'), seeds: count('Number of runs.') }),
  ),
});

const faultKind = record('Statistics on all faults of one kind.', {
  kind: text('partition, crash, …'),
  drawn: count('Number of runs with such a fault.'),
  hit: count('Number of runs in which one hit a node.'),
  count: count('Number of faults over all runs.'),
  longest_s: number('The longest duration, or the largest jump of a clock; 0 for instantaneous faults.'),
});

export const huntResult = record('What foretell hunt and merge print.', {
  kind: z.literal('hunt'),
  ...source,
  file: text('The scenario file.'),
  source: text('Digest of the scenario with all options; the same for all parts of a hunt.'),
  shard: record('A part.', { index: count('Number of the part, from 1.'), of: count('Number of parts.') })
    .nullable()
    .describe('Which part of a hunt this is; null if it is the whole.'),
  verdict: verdict.describe(
    'fail if a run failed or a required condition was never reached; inconclusive if a run could not be judged, or a claim had nothing to be judged by.',
  ),
  reasons,
  seeds: record('The seeds that were run.', {
    first: text('The first seed of the whole hunt.'),
    done: count('Number of completed runs of this part.'),
    asked: count('Seeds of the whole hunt.')
      .nullable()
      .describe('Number of seeds of the whole hunt; null if limited by time.'),
  }),
  interrupted: mark('Whether it was interrupted before all seeds were run.'),
  digest: digest('Digest of all runs, independent of their order.'),
  expectations: list(
    'The expectations of every run, in the order of the file.',
    record('A claim.', {
      expectation: text('As the scenario states it, or invariant(group).'),
      checked: count('Number of operations or checks that it rests on.'),
    }),
  ),
  failures: list('Different kinds of failure, in the order in which seeds found them.', failure),
  regressions: list(
    'Past failures that were run again first.',
    record('A past failure.', { file: text('Its scenario file.'), verdict, reasons }),
  ),
  conditions: list('Conditions, sorted by group and name.', condition),
  required: list(
    'Conditions that at least one run had to reach.',
    record('A condition.', {
      condition: text('As the file names it: db: a snapshot is installed during partition.'),
      seeds: count('Number of runs that reached it.'),
    }),
  ),
  faults: list('The injected faults by kind, sorted by name.', faultKind),
  ownTimes: list(
    'Durations among the models’ parameters, such as a lease: the longest first, equal ones only once.',
    record('A parameter.', {
      name: text('locks.lease'),
      length_s: number('Its length.'),
      outlasted: count('Number of faults at least as long, or clock jumps at least as far, over all runs.'),
    }),
  ),
  inconclusive: list(
    'Runs without verdict.',
    record('A run.', { seed: text('Its seed.'), why: text('The reason.') }),
  ),
  operations: count('Number of operations over all runs.'),
  events: count('Number of events over all runs.'),
  ...outcome,
});

export type HuntResult = TypeOf<typeof huntResult>;
export type FailureGroup = TypeOf<typeof failure>;
export type Minimal = TypeOf<typeof minimal>;
export type CaseSize = TypeOf<typeof size>;
export type ConditionCoverage = TypeOf<typeof condition>;
export type FaultCoverage = TypeOf<typeof faultKind>;
