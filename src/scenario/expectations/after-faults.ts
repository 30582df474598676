/**
 * Expectations about the time after the last fault. `progress` checks that operations succeed again, and `recovers`
 * checks that they are as fast as without faults.
 */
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
  { about, evaluate, summary }: Pick<ExpectationKeyword<AfterFaults>, 'about' | 'evaluate' | 'summary'>,
): ExpectationKeyword<AfterFaults> => {
  const example = `${name}(app) within ${within}`;
  return {
    name,
    about,
    example,
    groups: 'clients',
    needsSharedKeys: false,
    evaluate,
    summary,
    needs: [],
    allowsBulkCalls: true,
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
  about: 'After the last fault, at least one operation succeeds in every interval of the given length.',
  evaluate: evaluateProgress,
  summary: 'the longest',
});

export const recovers = expectation('recovers', '1min', {
  about:
    'The system returns to normal within the given time after the last fault or load peak. From then on, failures and late responses must not significantly exceed those of a baseline run without the fault or peak. A response is late above twice the baseline p99. The check needs the history of these clients, so do not set history: false.',
  evaluate: evaluateRecovery,
  summary: 'operations',
});
