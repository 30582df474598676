/** The result of `foretell report` for a scenario file. */
import { assumed } from './assumed.js';
import {
  flag,
  list,
  mark,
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
import { limitResult } from './limit.js';
import { result } from './result.js';
import { variant } from './study.js';

export const estimate = (description: string) =>
  record(description, {
    value: numberOrNull('The mean over the runs, or null if a run has no finite value.'),
    ciLow: numberOrNull('Lower end of the 95 % confidence interval.'),
    ciHigh: numberOrNull('Upper end of the confidence interval.'),
  });

const failureMode = record(
  'One fault in place of those of the file. The verdict says whether the SLO held.',
  {
    ...variant.shape,
    assumed,
    kind: oneOf('The kind of failure.', ['node lost', 'node slow', 'group unreachable', 'zone lost']),
    of: text('The node group or the zone.'),
    node: text('Which node of the group fails, such as the leader.').exactOptional(),
    length_s: number('How long the fault lasts.'),
    client: text('The client group that suffers most. Absent if there are no clients.').exactOptional(),
    errors: estimate('The share of its operations during the fault that failed.'),
    error: text('The most frequent reason for those failures.').exactOptional(),
    p99_ms: estimate('The p99 latency of its successful operations during the fault.'),
    goodput: estimate('')
      .extend({ of: text('The group.') })
      .describe(
        'The work that consumers or closed-loop clients completed during the fault, as a share of their earlier rate. Present if it is below 0.75.',
      )
      .exactOptional(),
    recovery_s: estimate(
      'The time from the start of the fault until the missed bounds hold again. It is null if they do not by the end of a run. Absent if no bound is missed in the measured period.',
    ).exactOptional(),
    lostWrites: estimate(
      'The acknowledged writes that were lost. Absent if no model has counted them.',
    ).exactOptional(),
    isCritical: flag(
      'Whether three quarters of the operations of the client group fail, or the SLO is still missed in the last quarter of the fault. A lost node or zone is then a single point of failure, and an unreachable group is a hard dependency.',
    ),
    isHarmless: flag(
      'Whether the SLO held, no write was lost, `goodput` is absent, and the share of failed operations rose by less than 0.1 points.',
    ),
    isIdle: mark(
      'Present if the fault affected nothing in the model. The verdict then says nothing about the design.',
    ),
    isScreened: mark(
      'Present if the row rests on one run, which missed the SLO by far or met it with room to spare. Its fault follows the warm-up at once. Other seeds, other times of the fault, later periods and unstated facts were not tested.',
    ),
    noRecoveryIn_s: number(
      'Present in place of `recovery_s` if that one run ended this long after the start of the fault, before the SLO held again.',
    ).exactOptional(),
    atLightLoad: record(
      'Present if the fault was shortened to `length_s`, and its recovery was not simulated. A run at a light load then had the whole fault, and missed the SLO until its end.',
      {
        load: number('That load, in operations per second.'),
        length_s: number('How long that fault lasts. It outlasts every timer that could start a failover.'),
        errors: number('The share of the operations during that fault that failed.'),
      },
    ).exactOptional(),
    replay: text('The command that repeats the runs, and searches for a remedy.'),
  },
);

export const objectives = list(
  'The expectations in words.',
  record('An expectation.', {
    text: text('The expectation as written.'),
    words: text('What it requires.'),
    subject: text('The metric that it bounds, or the property that it checks.'),
    series: text(
      'The name of the recorded series that it bounds, if that differs from the metric.',
    ).exactOptional(),
  }),
);

export const designResult = record('Output of foretell report for a scenario file.', {
  kind: oneOf('The kind of result.', ['design']),
  ...provenance,
  objectives,
  run: result,
  limit: limitResult.exactOptional(),
  failureModes: list('The failure modes, the most harmful first.', failureMode),
  missedAnyway: texts(
    'The objectives that the design misses without any fault. They count neither for `recovery_s` nor for `isCritical`.',
  ).exactOptional(),
  missing: texts(
    'The parts of the document that were not completed, because of an interrupt or the time limit.',
  ),
  ...outcome,
});

export type DesignResult = TypeOf<typeof designResult>;
export type FailureMode = TypeOf<typeof failureMode>;
export type RunMean = FailureMode['errors'];
