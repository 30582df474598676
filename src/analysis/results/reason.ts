/** The reasons why runs or hunts do not pass. `reports/reason-text.ts` turns them into sentences. */

import * as z from 'zod';
import {
  count,
  flag,
  list,
  number,
  numberOrNull,
  record,
  type TypeOf,
  text,
  textOrNull,
  texts,
  worded,
} from './definition.js';
import { expectation } from './expectation.js';
import { factQuestions } from './facts.js';
import { dormant, moving, noReceiver, overcommitted, pending, resizing } from './machines.js';
import { crashLoopFields, leakFields } from './pods.js';
import { growingBacklog } from './steadiness.js';

const seeds = texts('Seeds of the runs concerned.');
const unfinished = { why: text('The error, or the limit that was reached.'), seeds };

const done = count('Number of completed runs.');

export const interruption = worded('interrupted', 'The command was stopped before all runs had ended.', {
  done,
  requested: count('Number of runs requested.'),
  passed: flag('Whether the verdict would otherwise be pass.').exactOptional(),
});

export const reason = z
  .discriminatedUnion('kind', [
    worded('expectation', 'An expectation does not pass.', { expectation }),
    worded('violation', 'A rule that no expectation names was violated.', {
      group: text('The node group.'),
      rule: text('The name of the rule.'),
      node: text('The node of the first violation.'),
      at_s: number('The time of the first violation.'),
      explanation: text('The model’s explanation of the first violation.'),
      seeds,
    }),
    worded('growing backlog', 'Work arrives faster than it is completed.', {
      backlog: growingBacklog,
    }),
    worded('drift', 'A stock still rises when the continuation has spent its budget of events.', {
      group: text('The node group.'),
      resource: text('The resource, or `miss ratio` for a cache.'),
      isQueue: flag('Whether the stock is the queue of the resource, and not its use.'),
      level: number('The level at the end, on all nodes together.'),
      rise_per_s: number('Its rise.'),
      at_s: number('The end of the continuation.'),
      limit: record('The limit of the stock, if it has one.', {
        level: number('The level at which the fullest node runs out.'),
        reached_s: number('The projected time.'),
      }).exactOptional(),
    }),
    worded(
      'wandering queue',
      'A queue neither grows nor drains when the continuation has spent its budget of events.',
      {
        group: text('The node group.'),
        resource: text('The resource.'),
        level: number('The mean length of the queue, on all nodes together.'),
        at_s: number('The end of the continuation.'),
      },
    ),
    worded('remaining load', 'The runs end before a trace or a profile of the load does.', {
      needs_s: number('The duration that each run would need.'),
    }),
    worded(
      'deferred work',
      'The runs end before work that a timer has put off comes back, and it could break a bound.',
      {
        group: text('The node group that will get the work.'),
        delay_s: number('The time for which it is put off.'),
        needs_s: number('The duration that each run would need.'),
      },
    ),
    worded('remaining plan', 'The runs end before a release, a migration or a move between stores does.', {
      plan: text('Which of these it is.'),
      group: text('The node group that carries it out.'),
    }),
    worded(
      'unreached timer',
      'The runs end before a planned change, or before the expiry of a timer that breaks an expectation if it is shorter.',
      {
        name: text('The path of the timer, or `a planned change`.'),
        at_s: number('When it would be reached.'),
        needs_s: number('The duration that each run would need.'),
      },
    ),
    worded(
      'inexact start',
      'The runs end before a cache has forgotten an inexact warm start, whose error could decide a bound.',
      {
        group: text('The node group.'),
        explanation: text('Why the start is inexact.'),
        needs_s: number('The duration that each run would need.'),
      },
    ),
    worded(
      'lucky placement',
      'There are too few runs to meet an uneven placement of lasting connections, which could break a bound.',
      { runs: count('The number of runs.'), runsNeeded: count('The number of runs that suffices.') },
    ),
    worded(
      'rare episode',
      'An episode that is expected within 30 days could not be forced, or followed to its end.',
      {
        group: text('The node group or client group that has it.'),
        name: text('What happens.'),
        every_s: number('The mean time between two occurrences.'),
        durationNeeded_s: number('The duration with which the runs would have it by themselves.'),
      },
    ),
    worded(
      'lasting episode',
      'The effect of an episode did not end, and those of 30 days may add up to a miss.',
      {
        group: text('The node group or client group that has it.'),
        name: text('What happens.'),
        every_s: number('The mean time between two occurrences.'),
        followed_s: number('The time for which the effect of one occurrence was seen to last.'),
        count: number(
          'A number of occurrences that together miss an expectation or build up a backlog, if the budget allowed that test.',
        ).exactOptional(),
      },
    ),
    worded('near collapse', 'The system may collapse by chance within 30 days, or only later.', {
      group: text('The node group whose queue sustains the collapse.'),
      mean_s: number('The estimate of the mean time until then.'),
      low_s: number('The lower end of its 95 % confidence interval.'),
      high_s: numberOrNull('The upper end, or null if there is none.'),
    }),
    worded('leak', 'The runs end before a leak exhausts a memory limit.', leakFields),
    worded(
      'crash loop',
      'The runs end while the back-off after recurring kills still grows.',
      crashLoopFields,
    ),
    resizing,
    dormant,
    moving,
    noReceiver,
    worded(
      'blocked job',
      'A run ended while a job, such as the migration of the fault `migrate`, was still waiting for a lock. The job did no work, so its effect is unknown.',
      {
        fault: text('The fault.'),
        waitsFor: text('What the job was waiting for.'),
        seeds,
      },
    ),
    worded('unmeasured clients', 'No operation of these client groups began in the measured period.', {
      clients: texts('The client groups.'),
    }),
    pending,
    overcommitted,
    worded('no success', 'No operation of a client group succeeded.', {
      client: text('The client group.'),
      failed: count('Number of operations that failed without a timeout.'),
      error: text('The error of a failed operation.').exactOptional(),
      timeouts: record('The operations that timed out, if any.', {
        count: count('Number of operations.'),
        shortest_s: number('The shortest timeout.'),
      }).exactOptional(),
    }),
    worded('idle fault', 'A fault affected nothing.', {
      fault: text('The fault as text.'),
      repeated: record('Present if the fault occurs more than once in a run.', {
        idle: count('Number of occurrences without effect, over all runs.'),
        all: count('Number of occurrences, over all runs.'),
      }).exactOptional(),
      explanation: text('Why the fault had no effect, if that is known.').exactOptional(),
      seeds,
    }),
    worded('warm-up', 'The end of the warm-up was not found.', {
      operations: count('The length of the warm-up. Absent if MSER-5 determines it.').exactOptional(),
      isLate: flag('True if it ends after the middle of the run, and false if there are too few operations.'),
    }),
    worded('aborted', 'Runs could not be finished, so their metrics are incomplete.', unfinished),
    worded(
      'guard',
      'Runs reached a guard of the simulator, such as `maxEvents`, before their end.',
      unfinished,
    ),
    worded('stopped', 'Runs were stopped before their end, for example by an exception.', unfinished),
    worded('lost', 'Runs ended with an internal error.', unfinished),
    worded('unstated facts', 'The verdict would rest on facts that the file does not state.', {
      facts: factQuestions,
    }),
    worded('inputs incomplete', 'A run with varied inputs did not finish, so intervals are too narrow.', {}),
    interruption,
    worded('shortened', 'The command was stopped during its first run.', {
      covered_s: number('The simulated time that the result covers.'),
      duration_s: number('The duration of a whole run.'),
    }),
    worded('other version', 'A failure that another version of Foretell recorded did not recur.', {
      version: textOrNull('That version, or null if the file does not name it.'),
    }),
  ])
  .describe('A reason why the runs of a scenario do not pass.');

const WORST_FIRST = 'Reasons for the verdict, worst first. Empty if the verdict is pass.';

export const reasons = list(WORST_FIRST, reason);

export const recurrence = record('Present if the file passes, but a case near it fails.', {
  signature: text('The signature of the failure.'),
  explanation: text('Why that case fails.'),
  replay: text('The command that runs that case.').exactOptional(),
}).exactOptional();

export const huntReason = z
  .discriminatedUnion('kind', [
    worded('failure', 'Runs failed in the same way.', {
      signature: text('The signature of the failure.'),
      seeds,
    }),
    worded('regression', 'A past failure does not pass.', {
      file: text('Its scenario file.'),
      reasons,
      recurrence,
    }),
    worded('never reached', 'No run reached a required condition.', { condition: text('The condition.') }),
    worded('interrupted', 'The hunt was stopped before all seeds had been run.', {
      done,
      requested: numberOrNull('Number of seeds of the whole hunt; null if limited by time.'),
    }),
    worded('unchecked', 'Runs could not be checked.', unfinished),
    worded(
      'unfinished search',
      'The exhaustive search that the file or the command asks for was not finished.',
      {},
    ),
    worded('no seeds', 'No seed was run.', {}),
    worded('nothing to check', 'An expectation had nothing to check in any run.', {
      expectation: text('The expectation as written in the scenario.'),
      tooShort: text('If runs were too short: what one of them lacked.').exactOptional(),
    }),
    worded('never succeeded', 'An operation of a program did not succeed in any run.', {
      operation: text('The client group and the operation, such as app.read.'),
      seed: text('Seed of the first run that tried the operation.'),
      error: textOrNull('The most frequent error in that run.'),
    }),
  ])
  .describe('A reason why a hunt does not pass.');

export const huntReasons = list(WORST_FIRST, huntReason);

export type Reason = TypeOf<typeof reason>;
export type ReasonOf<K extends Reason['kind']> = Extract<Reason, { kind: K }>;
export type HuntReason = TypeOf<typeof huntReason>;
