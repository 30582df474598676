/** `every-saga-ends`: each saga is completed or compensated, entirely and in time. */

import type { Duration } from '../../../src/model/index.js';
import { SECOND } from '../../../src/model/index.js';
import {
  andThen,
  type ExpectationData,
  type ExpectationKeyword,
  ok,
  wholeGroup,
} from '../../../src/plugin.js';
import { readWithin } from '../../../src/plugin-private.js';
import { sagaEvents, sagaRole } from '../api.js';
import { evaluateEnds } from './check-sagas.js';
import { sagasOf } from './sagas.js';

export interface EverySagaEnds extends ExpectationData {
  readonly kind: 'every-saga-ends';
  readonly group: string;
  readonly within: Duration;
}

const EXAMPLE = 'every-saga-ends(db) within 2s';

export const everySagaEnds: ExpectationKeyword<EverySagaEnds> = {
  name: 'every-saga-ends',
  about:
    'Each saga that this group began completes all its steps or is fully compensated. It must end within the given time (default 5s) after its start or the end of the last fault, whichever is later.',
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
    model === undefined || sagaRole.of(model) === 'coordinator'
      ? undefined
      : {
          keyword: name,
          expected: 'a node group that coordinates sagas, such as one with the model transactions/saga',
          hint: `${name} uses the model ${model.name}`,
        },
  evaluate: ({ group, within }, { record }) => evaluateEnds(group, within, sagasOf(record), record),
  summary: 'checks',
  needs: [sagaEvents],
  waitsFor: ({ within }) => within,
  // Reserve a fault-free period at the end of the run, unless the run is too short. It is 20 % longer than `within`,
  // because delayed messages arrive after their fault has ended.
  calmAtEnd: ({ within }, duration) => (duration >= 1.4 * within ? 1.2 * within : undefined),
};
