/** The objectives of disaster recovery: `rpo` bounds the loss of data, and `rto` bounds the time to recover. */

import { type Evaluation, evaluation, nothingChecked } from '../../analysis/check/evaluation.js';
import { type RecoveryTime, recoveryTime } from '../../analysis/check/recovery-time.js';
import { formatCount, formatDuration } from '../../analysis/format.js';
import { hasResponse } from '../../analysis/history/history.js';
import { sumOf } from '../../kernel/collect.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { andThen, quantityOf } from '../../language/arguments.js';
import { describe, fail, ok, readExpression } from '../../language/expression.js';
import type { Read } from '../../language/problem.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import { DATA_LOSS, LOST_WRITES } from '../../model/data-loss.js';
import { withoutOwnHistory } from './client-keywords.js';
import { holds } from './holds.js';
import {
  type BoundedMetric,
  type Evidence,
  type ExpectationData,
  type ExpectationKeyword,
  type Subject,
  wholeGroup,
  withoutBound,
} from './keyword.js';

export interface Objective extends ExpectationData {
  readonly kind: 'rpo' | 'rto';
  readonly of: string;
  /** An operation or a region of the clients. */
  readonly operation: string | undefined;
  readonly comparison: '<' | '<=';
  readonly bound: Duration;
}

const NO_FAULT = 'no fault had an effect';

const common = {
  groupOf: ({ of }: Objective) => of,
  metric: ({ text, comparison, bound }: Objective): BoundedMetric => ({
    name: withoutBound(text),
    unit: 'duration',
    comparison,
    bound,
    isMaximum: true,
  }),
  summary: 'the longest and the mean',
  needs: [],
  isPerformance: true,
} as const;

export const rpo: ExpectationKeyword<Objective> = {
  ...common,
  name: 'rpo',
  about:
    'The recovery point: the time from the acknowledgement of the first lost write to the failure that lost it. It is 0 if no write was lost. The run needs a fault and acknowledged writes.',
  example: 'rpo(db) < 5s',
  groups: 'nodes',
  read: (subject) => wholeGroup(subject, 'a node group') ?? readObjective('rpo', subject),
  misuse: ({ of }, { model }) =>
    model === undefined || model.measures?.[DATA_LOSS] !== undefined
      ? undefined
      : {
          keyword: of,
          expected: `a store that measures lost writes, which ${model.name} does not`,
          hint: 'linearizable(CLIENTS) and no-lost-updates(CLIENTS) find lost writes in the history of clients',
        },
  evaluate(objective, { record }) {
    if (faultStarts(record).length === 0) return nothingChecked(NO_FAULT);
    const valuesOf = (measure: string) =>
      record.measures.find(({ group, key }) => group === objective.of && key === measure)?.values ?? [];
    const [span] = valuesOf(DATA_LOSS);
    if (span === undefined)
      return nothingChecked(`${objective.of} acknowledged no write, or did not survive the fault`);
    const lost = sumOf(valuesOf(LOST_WRITES));
    return evaluated(objective, span, `${formatDuration(span)} (${formatCount(lost, 'write')} lost)`);
  },
};

export const rto: ExpectationKeyword<Objective> = {
  ...common,
  name: 'rto',
  about:
    'The recovery time: from the start of a fault until the success rate of the clients returns to its level before the first fault and stays there. Partial outages count. So do operations that hang or succeed very late. `rto(app.write)` considers one operation, and `rto(users.eu)` the clients in one region.',
  example: 'rto(app) < 2min',
  groups: 'clients',
  metric: (objective) => ({ ...common.metric(objective), isRecovery: true }),
  read: (subject) => readObjective('rto', subject),
  misuse: ({ of, operation }, group) => {
    const { operations, regions = [] } = group;
    const parts = [...(operations ?? []), ...regions];
    if (operation === undefined || operations === undefined || parts.includes(operation))
      return withoutOwnHistory(group);
    const expected = `an operation${regions.length > 0 ? ' or a region' : ''} of ${of}: ${oneOf(parts)}`;
    return { keyword: operation, expected, hint: didYouMean(operation, parts) };
  },
  evaluate(objective, { scenario, record }) {
    const starts = faultStarts(record);
    if (starts.length === 0) return nothingChecked(NO_FAULT);
    const { of, operation: part } = objective;
    const clients = record.clients.find(({ name }) => name === of);
    const sessions = part === undefined ? undefined : clients?.sessionsByRegion?.get(part);
    const operations = (clients?.operations ?? [])
      .filter(({ restarted }) => !restarted)
      .filter(({ f, name = f, process }) => part === undefined || name === part || sessions?.has(process))
      .map((each) => ({
        beganAt: each.intendedAt ?? each.invokedAt,
        endedAt: each.completedAt ?? Infinity,
        isOk: hasResponse(each),
      }))
      .filter(({ beganAt }) => beganAt >= scenario.warmUp && beganAt < scenario.duration)
      .sort((a, b) => a.beganAt - b.beganAt);
    const time = recoveryTime(operations, starts);
    if (time === undefined)
      return nothingChecked(
        'it needs a success between the warm-up and the first fault, and operations after it',
      );
    return evaluatedRecovery(objective, time);
  },
};

function evaluatedRecovery(objective: Objective, { atLeast, atMost }: RecoveryTime): Evaluation {
  if (atLeast === Infinity) return evaluated(objective, Infinity, 'never recovered');
  const observed = `at least ${formatDuration(atLeast)}`;
  if (holds(objective, atLeast) && !holds(objective, atMost)) {
    const reason = `the recovery took ${observed}, and ${objective.of} sent too few requests after that to show when it was complete`;
    return evaluation('inconclusive', observed, 1, { value: atLeast, reason });
  }
  return atMost < Infinity
    ? evaluated(objective, atMost, formatDuration(atMost))
    : { ...evaluated(objective, atLeast, observed), isLowerBound: true };
}

function readObjective(kind: Objective['kind'], { of, part, rest, text }: Subject): Read<Objective> {
  const sign = rest.next();
  const comparison = sign.text;
  if (sign.kind !== 'sign' || (comparison !== '<' && comparison !== '<='))
    return fail(sign, `< or <= followed by a duration, as in ${kind}(${of}) < 5s`, describe(sign));
  return andThen(readExpression(rest, 0), (limit) =>
    andThen(quantityOf(limit, 'duration'), (bound) =>
      ok({ kind, text, of, operation: part, comparison, bound }),
    ),
  );
}

const faultStarts = ({ faults }: Evidence['record']): readonly Instant[] =>
  [...new Set(faults.flatMap(({ from, affected }) => (affected > 0 ? from : [])))].sort((a, b) => a - b);

const evaluated = (objective: Objective, value: Duration, observed: string): Evaluation =>
  holds(objective, value)
    ? evaluation('pass', observed, 1, { value })
    : evaluation('fail', observed, 1, {
        value,
        reason: value === Infinity ? `${objective.of} ${observed}` : `observed ${observed}`,
      });
