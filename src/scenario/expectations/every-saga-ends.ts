/** `every-saga-ends`: each saga is completed or compensated, entirely and in time. */
import { judgeEnds } from '../../analysis/check/sagas.js';
import { type Duration, SECOND } from '../../kernel/time.js';
import { andThen } from '../../language/arguments.js';
import { ok } from '../../language/expression.js';
import { type ClaimData, type ClaimWord, wholeGroup } from './claim.js';
import { readWithin } from './within.js';

export interface EverySagaEnds extends ClaimData {
  readonly kind: 'every-saga-ends';
  readonly group: string;
  readonly within: Duration;
}

const EXAMPLE = 'every-saga-ends(db) within 2s';

export const everySagaEnds: ClaimWord<EverySagaEnds> = {
  name: 'every-saga-ends',
  about:
    'Each saga that this group began ends with all its steps or with none, this long after its start and the last fault; 5s if left out.',
  example: EXAMPLE,
  groups: 'nodes',
  read: (subject) =>
    wholeGroup(subject, 'a node group') ??
    andThen(
      subject.rest.peek().kind === 'end' ? ok(5 * SECOND) : readWithin(subject.rest, EXAMPLE),
      (within) => ok({ kind: 'every-saga-ends', text: subject.text, group: subject.of, within }),
    ),
  groupOf: ({ group }) => group,
  misuse: (_, { name, model }) =>
    model === undefined || model.sagaRole === 'coordinator'
      ? undefined
      : {
          word: name,
          expected: 'nodes that begin sagas, such as transactions/saga',
          hint: `${name} is ${model.name}`,
        },
  judge: ({ group, within }, { record }) => judgeEnds(group, within, record),
  tells: 'checks',
  needs: [],
};
