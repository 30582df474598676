/** The period that was measured, and the further runs on which a verdict rests. */

import { count, list, mark, number, numberOrNull, oneOf, record, type TypeOf, text } from './definition.js';

export const period = record('The times of the runs that the result shows.', {
  warmUp_s: number('The start of the measured period.'),
  duration_s: number('Its end.'),
  isChosen: mark('Present if Foretell chose the duration.'),
  cell: record('Present if the runs simulate a cell. All values are then scaled to the whole system.', {
    factor: number('The whole system has this many times the load.'),
    latencyError: number(
      'The largest relative difference of a p50 or p99 from short runs at full size. A search checks only its answer.',
    ).exactOptional(),
    failureError: number('The largest difference of a share of failures from those runs.').exactOptional(),
  }).exactOptional(),
});

const episode = record('Something rare that the design implies, and that runs have forced.', {
  group: text('The node group or client group that has it.'),
  name: text('What happens. It is `collapse` if a queue that chance has built up sustains itself.'),
  times: count('For the failure of a step: how many attempts of one request fail in a row.').optional(),
  every_s: number('The mean time between two occurrences.'),
  lasts_s: numberOrNull('How long it lasts, or null if the system does not recover.'),
  isDeciding: mark('Present if an expectation is missed because of it. The shown runs then have it.'),
  windows: list(
    'The operations of all clients in those runs.',
    record('One time window.', {
      time_s: number('Its start, counted from that of the episode.'),
      failed: number('The share of the operations that failed.'),
      slowest_ms: numberOrNull('The longest latency of the others.'),
    }),
  ),
});

export const followUp = record('What was tried beyond the measured period of the file.', {
  belowFloor: record('Present if a pass has less evidence than usual, because the budget allowed no more.', {
    runs: count('The number of runs.'),
    operations: count('The measured operations of all runs.'),
  }).exactOptional(),
  strained: text(
    'A group that is overloaded at its true load, but not in the cell. The whole system may then do worse than the result.',
  ).exactOptional(),
  extendedFrom_s: number(
    'The duration that was too short to decide an expectation, if the runs were lengthened.',
  ).exactOptional(),
  continuedTo_s: number('The time to which one seed was continued.').exactOptional(),
  laterCost: number(
    'The monthly cost in the last period of the continued seed, if the load had changed.',
  ).exactOptional(),
  laterValues: list(
    'The bounds whose metric is worse in the last period of the continued seed than its whole interval, if the system or the load had changed.',
    record('One such bound.', {
      expectation: text('The text of the expectation.'),
      value: number('The value in that period, in the unit of the metric.'),
    }),
  ).exactOptional(),
  heldUntil_s: number(
    'Present if an expectation is missed later. It is the time until which the continued seed or a projection met all, or 0 if it missed one in the measured period too.',
  ).exactOptional(),
  shortened: record('Present if scheduled work was out of reach, and was tested with a shorter period.', {
    names: list('The work.', text('An operation and its group.')),
    period_s: number('The period in the test.'),
  }).exactOptional(),
  testedTimers: list(
    'The timers that were beyond a precaution, and were tested with shorter times.',
    text('The path of a timer.'),
  ).exactOptional(),
  longerDay: record('Present if a backlog built up in a compressed day, so that longer days were tested.', {
    day_s: number('The longest of those days.'),
    isMissed: mark('Present if an expectation is missed in that day, or by extrapolation in a real one.'),
  }).exactOptional(),
  projected: record(
    'Present if a leak, a burst allowance, a quota or a queue without consumers was projected beyond the continuation.',
    {
      group: text('The node group.'),
      resource: text('The resource whose use rises.'),
      at_s: number('When it reaches its limit or, if that takes more than 30 days, a bound on it.'),
      factor: number('How many times as fast it rises in the runs that tested it.').exactOptional(),
    },
  ).exactOptional(),
  notReached: list(
    'What lies beyond the continuation.',
    record(
      'A timer of the file, the end of a release or migration, or a limit that is more than 30 days away.',
      {
        kind: oneOf('Which of these it is.', ['timer', 'plan', 'limit']),
        name: text('The path of the timer, the plan, or the resource.'),
        at_s: number('When it would be reached, if that is known.').exactOptional(),
      },
    ),
  ).exactOptional(),
  episodes: list('The rare episodes that matter for an expectation.', episode).exactOptional(),
  vulnerable: record(
    'Present if the system stays down after a brief stall, but is not known to collapse by chance within 30 days.',
    {
      group: text('The node group that was stalled.'),
      stall_s: number('The length of the stall.'),
      atLeast_s: number(
        'A lower limit of the mean time until a collapse by chance, if one could be estimated.',
      ).exactOptional(),
    },
  ).exactOptional(),
  leader: record('Present if an expectation is missed while the leader of a group is in one of its places.', {
    group: text('The node group.'),
    place: text('The region, zone or node.'),
  }).exactOptional(),
  faultTimes: count('The number of other times at which the faults were tried.').exactOptional(),
  moved: record('Present if an expectation is missed at another time of the faults.', {
    from_s: number('The time of the first fault that is not pinned.'),
    to_s: number('The time to which it was moved.'),
  }).exactOptional(),
});

export type FollowUp = TypeOf<typeof followUp>;
export type RunPeriod = TypeOf<typeof period>;
export type TestedEpisode = TypeOf<typeof episode>;
