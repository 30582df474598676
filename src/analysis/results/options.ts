/** The result of `foretell report` for a scenario file with several options. */
import { assumed } from './assumed.js';
import {
  count,
  list,
  number,
  numberOrNull,
  oneOf,
  outcome,
  provenance,
  record,
  type TypeOf,
  text,
  texts,
} from './definition.js';
import { estimate, objectives } from './design.js';
import { circumstances } from './statistic.js';
import { variant } from './study.js';

/** An entry of the table, or the reason why it has no value. */
const orUnchecked = <Entry extends ReturnType<typeof record>>(entry: Entry) =>
  entry.or(record('An entry that was not checked.', { unchecked: text('The reason.') }));

const latency = record('The latency at the planned load, without faults.', {
  subject: text('The client group, with the operation if the first bound on latency names one.'),
  quantile: number('The percentile of that bound as a share, or else 0.99.'),
  bound_ms: number('The value of that bound.').exactOptional(),
  places: list(
    'One entry for each place in which an elected leader may be, or else a single one. The slowest is first.',
    record('The latency with the leader in one place.', {
      leader: text('The place.').exactOptional(),
      percentiles: list(
        'The percentiles that the runs have enough operations for, in ascending order.',
        record('A percentile.', {
          quantile: number('The percentile as a share.'),
          ...estimate('').shape,
          missing: circumstances.missing,
          at_least_ms: circumstances.at_least_ms,
        }),
      ),
    }),
  ),
});

const limit = record('The highest load that meets the bounds on performance, without faults.', {
  slo: texts('Those bounds.'),
  runs: count('The most runs of a load. Their measured period alone decides it.'),
  unit: oneOf('The unit of a load: operations per second, or closed-loop clients.', ['1/s', 'count']),
  stated: number('The planned load.'),
  held: numberOrNull('The highest tested load that passes, or null if none does.'),
  failed: numberOrNull('The lowest tested load above it that fails, or null if none does.'),
  busiest: text('The busiest resource at the limit.').exactOptional(),
  curve: list(
    'The percentile of `latency` from a light load to an overload. The places of a leader take turns.',
    record('A load.', {
      load: number('The load.'),
      latency_ms: numberOrNull('The percentile, or null if it falls on failed operations or keeps growing.'),
    }),
  ),
  rerun: text('The command that repeats the search.'),
});

const availability = record('The operations that were due during each fault.', {
  faults: list(
    'The faults, in plan order. The repetitions of one count together.',
    estimate('The share of the operations that succeeded, for the client group that suffers most.').extend({
      text: text('The fault.'),
      client: text(
        'That client group. Absent if no operation was due, or if the fault had no effect.',
      ).exactOptional(),
    }),
  ),
});

const lostWrites = estimate('The acknowledged writes that all stores lost in a run.').extend({
  rpo_ms: number('The longest time from a lost write to its loss, in any run.'),
  runs: count('The number of runs in which the loss is known.'),
});

const option = record('An option. Its verdict is that of `foretell run`.', {
  ...variant.shape,
  assumed,
  changes: texts('The values in which it differs from the file, as path=value.'),
  latency: orUnchecked(latency),
  limit: orUnchecked(limit),
  availability: orUnchecked(availability),
  lostWrites: orUnchecked(lostWrites),
  staleness: orUnchecked(
    record('The staleness of reads.', { max_ms: number('That of the stalest read of all runs.') }),
  ),
  cost: orUnchecked(
    estimate('The cost of the whole system.').extend({ unit: text('The unit, such as $/month.') }),
  ),
  replay: text('The command that gives the verdict, and searches for a remedy.'),
});

export const optionsResult = record('Output of foretell report for a scenario file with several options.', {
  kind: oneOf('The kind of result.', ['options']),
  ...provenance,
  objectives,
  variants: list('The options, in the order of the file.', option),
  missing: texts(
    'The parts of the document that were not completed, because of an interrupt or the time limit.',
  ),
  ...outcome,
});

export type OptionsResult = TypeOf<typeof optionsResult>;
export type OptionResult = TypeOf<typeof option>;
export type Latency = TypeOf<typeof latency>;
export type Limit = TypeOf<typeof limit>;
