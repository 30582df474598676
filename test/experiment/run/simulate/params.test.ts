/** How models receive structured parameters: delays by operation, routes, names and `unlimited`. */
import { expect, test } from 'vitest';
import { compileParams } from '../../../../src/experiment/run/simulate/params.js';
import { count, delay, delays, names, nodes, type ParamsOf, routes } from '../../../../src/model/index.js';
import type { DrawByOperation } from '../../../../src/model/params.js';
import type { ParamSetting } from '../../../../src/scenario/scenario.js';
import { MS, nodeGroup } from '../../../support/scenario.js';
import { createWorld } from '../../../support/world.js';

const specs = {
  queueLimit: count('unlimited', 'The queue limit.', { unlimited: true }),
  queueTimeout: delay('unlimited', 'The queue timeout.', { unlimited: true }),
  work: delays('exponential(1ms)', 'The service time of each operation.'),
  next: routes('The next groups of a request.'),
  helpers: nodes('The helper nodes.'),
  priorities: names('The operations in order of priority.'),
};

const exponential = { kind: 'exponential', mean: MS } as const;
const byOperation = (operations: readonly string[]): ParamSetting => ({
  delays: operations.map((operation) => ({ operation, distribution: exponential })),
  other: exponential,
});

function paramsOf(work: ParamSetting, node = 'db/1') {
  const params = {
    queueLimit: Infinity,
    queueTimeout: Infinity,
    work,
    next: { routes: [{ group: 'disk', share: 0.3 }] },
    helpers: { nodes: ['disk', 'db'] },
    priorities: { names: ['gold', 'silver'] },
  };
  const numbers = new Map([
    ['db', [0]],
    ['disk', [1, 2]],
  ]);
  const group = nodeGroup({ name: 'db', model: 'x', params });
  return compileParams(createWorld(), group, specs, numbers)(0, node) as ParamsOf<typeof specs>;
}

const drawn = (work: DrawByOperation, operations: readonly string[]) => operations.map((f) => work(f));

test('parameters are converted to the types that the model declares', () => {
  const params = paramsOf(byOperation([]));
  expect([params.queueLimit, params.queueTimeout()]).toEqual([Infinity, Infinity]);
  expect(params.next).toEqual([{ group: 'disk', members: [1, 2], share: 0.3 }]);
  expect([params.helpers, params.priorities]).toEqual([
    [1, 2, 0],
    ['gold', 'silver'],
  ]);
});

test('a named operation has its own delay, and other operations have the default', () => {
  const constant = (value: number) => ({ kind: 'constant', value }) as const;
  const { work } = paramsOf({
    delays: [{ operation: 'read', distribution: constant(3) }],
    other: constant(7),
  });
  expect(drawn(work, ['read', 'write', 'read', 'scan'])).toEqual([3, 7, 3, 7]);
  expect(work.operations).toEqual(['read']);
});

test('each operation draws from its own stream, whatever is drawn in between', () => {
  const alone = drawn(paramsOf(byOperation([])).work, ['read', 'read', 'read']);
  const mixed = drawn(paramsOf(byOperation([])).work, ['write', 'read', 'scan', 'read', 'write', 'read']);
  expect([mixed[1], mixed[3], mixed[5]]).toEqual(alone);
  expect(mixed[0]).not.toBe(mixed[1]);
  // Naming an operation does not change its draws. Another node has a separate stream.
  expect(drawn(paramsOf(byOperation(['read'])).work, ['read', 'read', 'read'])).toEqual(alone);
  expect(drawn(paramsOf(byOperation([]), 'db/2').work, ['read', 'read', 'read'])).not.toEqual(alone);
});
