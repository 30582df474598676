/** Scenario expectations that use the counting checkers, evaluated on the history of a run. */
import { describe, expect, test } from 'vitest';
import type { ExpectedCountingChecker } from '../../../../src/analysis/history/counting-names.js';
import type { Json, Operation } from '../../../../src/analysis/history/history.js';
import { evaluate } from '../../../../src/scenario/expectations/index.js';
import { metricsOfOperations } from '../../../support/record.js';
import { clientGroup, content, record, scenario } from '../../../support/runs.js';
import { MS, operation } from '../../operations.js';

type Step = readonly [f: string, input: Json, output: Json];

/** Builds sequential operations, each given as `f`, its argument and its result. */
const sequential = (steps: readonly Step[], from = 0): Operation[] =>
  steps.map(([f, input, output], i) => ({
    ...operation({ f, at: from + i }, from + i),
    id: i,
    input,
    output,
  }));

function evaluated(
  checker: ExpectedCountingChecker,
  groups: { readonly [client: string]: readonly Operation[] },
  client = 'app',
) {
  const clients = Object.entries(groups).map(([name, operations]) => ({ name, operations }));
  const of = scenario([], { clients: clients.map(({ name }) => clientGroup(name)) });
  const metrics = metricsOfOperations([], { duration: 1000 * MS, warmUp: 0, faults: [] });
  const expectation = { kind: checker, text: `${checker}(${client})`, client };
  return evaluate(expectation, {
    scenario: of,
    record: record('1', [], { clients }),
    metrics,
    linearizable: content,
  });
}

const evaluatedSteps = (checker: ExpectedCountingChecker, steps: readonly Step[]) =>
  evaluated(checker, { app: sequential(steps) });

const CASES: readonly [ExpectedCountingChecker, readonly Step[], Step, string][] = [
  [
    'set-full',
    [
      ['add', 1, 1],
      ['read', null, [1]],
    ],
    ['read', null, []],
    '1 is lost',
  ],
  [
    'counter',
    [
      ['inc', null, null],
      ['read', null, 1],
    ],
    ['read', null, 3],
    'read 3',
  ],
  [
    'total-queue',
    [
      ['enqueue', 1, 1],
      ['dequeue', null, 1],
    ],
    ['dequeue', null, 8],
    'dequeued 8',
  ],
  [
    'unique-ids',
    [
      ['generate', null, 'a'],
      ['generate', null, 'b'],
    ],
    ['generate', null, 'a'],
    'issued twice to process 0 (events 1 and 5)',
  ],
];

describe('expectations with counting checkers', () => {
  test.each(CASES)(
    '%s passes a correct history and fails an incorrect one',
    (checker, right, wrong, reason) => {
      expect(evaluatedSteps(checker, right)).toMatchObject({ verdict: 'pass', reason: undefined });
      const broken = evaluatedSteps(checker, [...right, wrong]);
      expect(broken).toMatchObject({ verdict: 'fail', reason: expect.stringContaining(reason) });
      expect(broken.window.map(({ id }) => id)).toContain(right.length);
    },
  );

  test('a wrong counter read is shown with the last correct read and the changes since', () => {
    const broken = evaluatedSteps('counter', [
      ['add', 1, 1],
      ['read', null, 1],
      ['add', 5, 5],
      ['read', null, 6],
      ['add', 4, 4],
      ['read', null, 14],
    ]);
    expect(broken.window.map(({ id }) => id)).toEqual([3, 4, 5]);
  });

  test('nothing is checked if no operation got a response', () => {
    for (const [checker] of CASES)
      expect(evaluatedSteps(checker, []), checker).toMatchObject({ verdict: 'fail', checked: 0 });
  });

  test('a read is final only if all other operations have completed', () => {
    const changes = sequential([
      ['add', 2, 2],
      ['dec', 3, 3],
      ['read', null, 7],
    ]);
    const late = (value: number) => sequential([['read', null, value]], 10);
    expect(evaluated('pn-counter', { app: changes, last: late(-1) }, 'last')).toMatchObject({
      verdict: 'pass',
      checked: 1,
    });
    const wrong = evaluated('pn-counter', { app: changes, last: late(2) }, 'last');
    expect(wrong).toMatchObject({ verdict: 'fail', window: [{ client: 'last', id: 0 }] });
    // The early read is also wrong, but it is not a final read.
    const early = evaluated(
      'pn-counter',
      { app: [...changes.slice(2), ...sequential([['add', 1, 1]], 20)] },
      'app',
    );
    expect(early).toMatchObject({ verdict: 'fail', checked: 0 });
  });
});
