/** Expectations about clients after the last fault: operations succeed again, and as fast as without faults. */
import { evaluateProgress } from '../../analysis/check/progress.js';
import { evaluateRecovery } from '../../analysis/check/recovery.js';
import type { Duration } from '../../kernel/time.js';
import { andThen } from '../../language/arguments.js';
import { ok } from '../../language/expression.js';
import { withoutOwnHistory } from './client-keywords.js';
import { type ExpectationData, type ExpectationKeyword, wholeGroup } from './keyword.js';
import { readWithin } from './within.js';

export interface AfterFaults extends ExpectationData {
  readonly kind: 'progress' | 'recovers';
  readonly client: string;
  readonly within: Duration;
}

const expectation = (
  name: AfterFaults['kind'],
  within: string,
  {
    about,
    evaluate,
    summary: tells,
  }: Pick<ExpectationKeyword<AfterFaults>, 'about' | 'evaluate' | 'summary'>,
): ExpectationKeyword<AfterFaults> => {
  const example = `${name}(app) within ${within}`;
  return {
    ...{ name, about, example, groups: 'clients', evaluate, summary: tells, needs: [] },
    read: (subject) =>
      wholeGroup(subject, 'a client group') ??
      andThen(readWithin(subject.rest, example), (limit) =>
        ok({ kind: name, text: subject.text, client: subject.of, within: limit }),
      ),
    groupOf: ({ client }) => client,
    misuse: (_, group) => withoutOwnHistory(group),
  };
};

export const progress = expectation('progress', '5s', {
  about: 'After the last fault, some operation succeeds at least once in every such interval.',
  evaluate: evaluateProgress,
  summary: 'the longest',
});

export const recovers = expectation('recovers', '1min', {
  about:
    'So long after the last fault or peak of load, as many operations are answered as in the same run without them, and no more than 1 % take over 1.5 times the p99 of that run, save for what chance explains. Needs the history of these clients: leave history: false out.',
  evaluate: evaluateRecovery,
  summary: 'operations',
});
