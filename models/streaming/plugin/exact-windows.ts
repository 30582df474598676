/** `exact-windows`: the sink of a stream processor holds the true count for each key and window. */

import {
  defineObserver,
  type Evaluation,
  type ExpectationData,
  type ExpectationKeyword,
  evaluation,
  nothingChecked,
  ok,
  resultOf,
  wholeGroup,
} from '../../../src/plugin.js';
import { formatCount, formatInstant } from '../../../src/plugin-private.js';
import { ledgerOf, type Result } from '../processor/ledger.js';
import { processor } from '../processor.js';

interface ExactWindows extends ExpectationData {
  readonly kind: 'exact-windows';
  readonly group: string;
}

interface Outcome {
  readonly results: readonly Result[];
  readonly overdue: number;
  readonly tasksDown: number;
}

/** The results that were due in a run, by group. */
export const windowResults = defineObserver<Readonly<Record<string, Outcome>>>(
  'streaming/windows',
  ({ groups }) => ({
    finish: () =>
      Object.fromEntries(
        [...groups.values()]
          .filter(({ model }) => model?.name === processor.name)
          .map(({ name, members }) => {
            const { due, overdue, down } = ledgerOf(members);
            return [name, { results: due, overdue, tasksDown: down.size }];
          }),
      ),
  }),
);

export const exactWindows: ExpectationKeyword<ExactWindows> = {
  name: 'exact-windows',
  about:
    'For each key and window, the sink of a stream processor holds the number of events that the log has for them. Windows that the processor has yet to reach at the end of the run are not checked, unless their task is down or a partition without events holds them back. A hunt changes the traffic and delays events, so it accepts events that were dropped as late, and windows that the watermark has not passed.',
  example: 'exact-windows(counts)',
  groups: 'nodes',
  needsSharedKeys: true,
  read: (subject) =>
    wholeGroup(subject, 'a stream processor') ??
    ok({ kind: 'exact-windows', text: subject.text, group: subject.of }),
  groupOf: ({ group }) => group,
  misuse: (_, { name, model }) =>
    model === undefined || model.name === processor.name
      ? undefined
      : {
          keyword: name,
          expected: `a group of the model ${processor.name}`,
          hint: `${name} uses the model ${model.name}`,
        },
  evaluate: ({ group }, { record, isHunt = false }) =>
    evaluate(group, resultOf(record, windowResults)[group]!, isHunt),
  summary: 'checks',
  needs: [windowResults],
  // A node that has restarted needs time to replay the log.
  calmAtEnd: (_, duration) => duration / 4,
};

/** Whether the result is wrong for a reason that no choice of the watermark explains. */
const isDefect = ({ counted, events, dropped, isSettled, isTaskDown }: Result): boolean =>
  counted > events || isTaskDown === true || (isSettled === true && counted + (dropped?.size ?? 0) < events);

function evaluate(group: string, outcome: Outcome, isHunt: boolean): Evaluation {
  const results = outcome.results.filter((each) => !isHunt || each.isSettled || isDefect(each));
  if (results.length === 0) return nothingChecked(whyNone(group, outcome));
  const seen = formatCount(results.length, 'result');
  const wrong = results.filter((each) => each.counted !== each.events && (!isHunt || isDefect(each)));
  // A defect comes first, so that the replay of a hunt's failure gives the same reason.
  const first = wrong.find(isDefect) ?? wrong[0];
  if (first === undefined) return evaluation('pass', seen, results.length);
  const { row, end, events, counted } = first;
  return evaluation('fail', `${formatCount(wrong.length)} of ${seen} are wrong`, results.length, {
    reason: `${row} has ${formatCount(events, 'event')} in the window that ends at ${formatInstant(end)}, but the sink holds ${formatCount(counted)}: ${causeOf(first)}`,
    at: first.changedAt,
  });
}

function whyNone(group: string, { overdue, tasksDown }: Outcome): string {
  if (tasksDown > 0) return `${group} had ${formatCount(tasksDown, 'task')} down at the end of the run`;
  if (overdue > 0)
    return `${group} is stalled or behind, and has completed none of ${formatCount(overdue, 'overdue result')}`;
  return `no window of ${group} was due before the run ended`;
}

function causeOf(result: Result): string {
  const { counted, events, isPassed, dropped, isTaskDown } = result;
  if (counted > events) return 'events were written to the sink more than once';
  if (isTaskDown) return 'its task was down at the end of the run';
  if (!isPassed) return 'the watermark never reached the end of the window';
  return dropped !== undefined && !isDefect(result)
    ? 'late events were dropped'
    : 'the processor did not read all events';
}
