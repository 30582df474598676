/** Expectations about clients after the last fault: operations succeed again, and as fast as without faults. */
import { judgeProgress } from '../../analysis/check/progress.js';
import { judgeRecovery } from '../../analysis/check/recovery.js';
import type { Duration } from '../../kernel/time.js';
import { andThen } from '../../language/arguments.js';
import { ok } from '../../language/expression.js';
import { type ClaimData, type ClaimWord, wholeGroup } from './claim.js';
import { withoutOwnHistory } from './client-claims.js';
import { readWithin } from './within.js';

export interface AfterFaults extends ClaimData {
  readonly kind: 'progress' | 'recovers';
  readonly client: string;
  readonly within: Duration;
}

const claim = (
  name: AfterFaults['kind'],
  within: string,
  { about, judge, tells }: Pick<ClaimWord<AfterFaults>, 'about' | 'judge' | 'tells'>,
): ClaimWord<AfterFaults> => {
  const example = `${name}(app) within ${within}`;
  return {
    ...{ name, about, example, groups: 'clients', judge, tells, needs: [] },
    read: (subject) =>
      wholeGroup(subject, 'a client group') ??
      andThen(readWithin(subject.rest, example), (limit) =>
        ok({ kind: name, text: subject.text, client: subject.of, within: limit }),
      ),
    groupOf: ({ client }) => client,
    misuse: (_, group) => withoutOwnHistory(group),
  };
};

export const progress = claim('progress', '5s', {
  about: 'After the last fault, some operation succeeds at least once in every such interval.',
  judge: judgeProgress,
  tells: 'the longest',
});

export const recovers = claim('recovers', '1min', {
  about:
    'So long after the last fault or peak of load, as many operations are answered as in the same run without them, and no more than 1 % take over 1.5 times the p99 of that run, save for what chance explains. Needs the history of these clients: leave history: false out.',
  judge: judgeRecovery,
  tells: 'operations',
});
