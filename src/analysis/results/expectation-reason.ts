/** Why an expectation does not pass, and what a passing bound hides. `reports/expectation-reason.ts` has the sentences. */

import * as z from 'zod';
import {
  count,
  flag,
  mark,
  number,
  numberOrNull,
  oneOf,
  record,
  type TypeOf,
  text,
  texts,
  verdict,
  worded,
} from './definition.js';
import { factQuestions } from './facts.js';
import { pauseFields } from './pods.js';
import { growingBacklog } from './steadiness.js';
import { movedInputs } from './uncertainty.js';

const explanation = text('The explanation by the checker.');

const effort = {
  runsNeeded: count('An estimate of the number of runs that would decide the bound.').exactOptional(),
  durationNeeded_s: number(
    'The duration with which the same number of runs would decide it.',
  ).exactOptional(),
};

const range = {
  low: number('The lowest possible value, in the unit of the metric.'),
  high: numberOrNull('The highest possible value, or null if there is no limit.'),
};

export const expectationReason = z
  .discriminatedUnion('kind', [
    worded('check', 'The check of a single run, or of the merged runs.', {
      explanation,
      runs: count('The number of runs. Present with `runsNeeded`.').exactOptional(),
      ...effort,
      isAwaited: mark('Present if there was nothing to check, but scheduled work was still to come.'),
      maximum: text(
        'For a percentile with too few values, the same bound on the maximum. It implies the bound on the percentile.',
      ).exactOptional(),
      excess: number(
        'For such a percentile, the share of values that miss the bound, less the allowed share. Present if it is positive.',
      ).exactOptional(),
    }),
    worded('runs', 'Some of several runs do not pass.', {
      seeds: texts('The seeds of those runs.'),
      runs: count('The number of all runs.'),
      seed: text('The seed of the run that is explained.'),
      explanation,
    }),
    worded('close', 'The value is too close to the bound for this number of runs.', {
      runs: count('The number of runs.'),
      ...effort,
    }),
    worded('too few', 'A share is 0 or 100 %, but the sample is too small for the bound.', {
      limit: number('The one-sided confidence limit of the share.'),
      runs: count('The number of runs.').exactOptional(),
      needed: count('The size of a sufficient sample.').exactOptional(),
      ...effort,
    }),
    worded('too short', 'The runs end before a steady state is reached.', { ...range }),
    worded(
      'near limit',
      'No run has a kill, but the peaks of memory are so close to a limit that one is plausible.',
      {
        group: text('The node group.'),
        of: oneOf('Whether the limit is that of the memory or of the heap.', ['memory', 'heap']),
        peak_bytes: number('The highest peak of any run.'),
        limit_bytes: number('The limit.'),
        fits: count(
          'How many requests, records or jobs one node can hold. Present if a few more than the runs had would kill it.',
        ).exactOptional(),
        runs: count('The number of runs.'),
        runsNeeded: count('The number of runs without a kill that suffices.'),
      },
    ),
    worded('rare pause', 'A garbage collection that could break the bound is too rare for these runs.', {
      group: text('The node group.'),
      ...pauseFields,
      durationNeeded_s: number('The duration with which the runs would contain enough of these pauses.'),
    }),
    worded('inputs', 'The measured inputs are too uncertain.', { ...range }),
    worded(
      'moved inputs',
      'It passes with the measured inputs as written, but not at an end of their range.',
      {
        inputs: movedInputs,
        verdict: verdict.describe('The verdict at that end.'),
        explanation,
      },
    ),
    worded('unstated facts', 'It passes with some ordinary values of unstated facts, but not with others.', {
      facts: factQuestions,
    }),
    worded('periods', 'The cost depends on scheduled work, and the runs do not cover whole periods of it.', {
      job: text('The group and the scheduled operation, such as cron.report, or the client group.'),
      ...range,
      warmUpNeeded_s: number('A warm-up with which the runs would cover whole periods.'),
      durationNeeded_s: number('The duration that goes with that warm-up.'),
    }),
    worded('backlog', 'The metric depends on a growing backlog.', {
      backlog: growingBacklog,
      observed: text('The value in these runs.'),
    }),
  ])
  .describe('Why the expectation does not pass.');

export const dilution = record(
  'Present if a bound does not fail over the whole run, but is clearly violated during a fault or a burst.',
  {
    expectation: text('The form of the bound that checks every time window.'),
    value: numberOrNull('The value in the worst outage, or null if too many operations failed.'),
    observed: text('That value as text.'),
    from_s: number('Start of that outage.'),
    to_s: number('End of that outage.'),
    faults: texts('The faults of that outage.'),
    isBurst: flag('Whether the load has a burst in that outage.'),
  },
);

export type ExpectationReason = TypeOf<typeof expectationReason>;
export type Dilution = TypeOf<typeof dilution>;
