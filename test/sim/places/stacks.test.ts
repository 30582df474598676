/** A stack is repeated for each region or cell. */
import { expect, test } from 'vitest';
import { distinct, problemsOf, run, scenarioOf } from './support.js';

const FILE = `
duration: 1s
regions: { us: { rtt: { eu: 80ms } }, eu: {} }
stacks:
  site: { groups: [lb, api, call, users], in: [us, eu] }
nodes:
  lb: { model: traffic/load-balancer, placement: { regional: true }, params: { upstream: api } }
  api:
    model: service
    count: 3
    params: { operations: { api: [call call.api, call db.read] } }
    calls: { call: { timeout: 50ms }, db: { timeout: 2s } }
  api-eu: { count: 2 }
  call: { model: service }
  db: { model: database, placement: us }
  all-lbs: { model: traffic/load-balancer, placement: us, params: { upstream: lb } }
clients:
  users: { target: lb, arrivals: constant(10/s), operations: { api: 100% } }
expect:
  - p99(users) < 1s
`;

test('each copy has its own place, and calls its own groups and the shared ones', () => {
  const { nodes, clients, expect: expectations } = scenarioOf(FILE);
  expect(
    nodes.map(({ name, count, placement, calls }) =>
      [name, count, ...placement!.places, ...Object.keys(calls)].join(' '),
    ),
  ).toEqual([
    'lb-us 1 us',
    'lb-eu 1 eu',
    'api-us 3 us call-us db',
    'api-eu 2 eu call-eu db',
    'call-us 1 us',
    'call-eu 1 eu',
    'db 1 us',
    'all-lbs 1 us',
  ]);
  expect([nodes[1]!, nodes.at(-1)!].map(({ params }) => params.upstream)).toEqual([
    { nodes: ['api-eu'] },
    { nodes: ['lb-us', 'lb-eu'] },
  ]);
  expect(nodes[1]!.placement!.isRegional).toBe(true);
  expect(clients.map(({ target }) => target)).toEqual(['lb-us', 'lb-eu']);
  expect(expectations.map(({ text }) => text)).toEqual(['p99(users-us) < 1s', 'p99(users-eu) < 1s']);
  expect(
    distinct(
      run(FILE)
        .operations.slice(0, 9)
        .map(({ node, isOk }) => `${node} ${isOk}`),
    ),
  ).toEqual(['lb-us/1 true']);
});

test('a setting changes all copies, or only the copy that it names', () => {
  const counts = (path: string) =>
    scenarioOf(FILE, { [path]: '7' }).nodes.flatMap(({ name, count }) =>
      name.startsWith('call') ? count : [],
    );
  expect([counts('nodes.call.count'), counts('nodes.call-eu.count')]).toEqual([
    [7, 7],
    [1, 7],
  ]);
});

test('a repeated controller has no place, so the loss of a zone does not stop it', () => {
  const text = FILE.replace('groups: [lb,', 'groups: [hpa, lb,').replace(
    '\nclients:',
    '\n  hpa: { model: scaling/autoscaler, params: { group: call, metric: rate(call), target: 10/s } }\nclients:',
  );
  const controllers = scenarioOf(text).nodes.filter(({ name }) => name.startsWith('hpa'));
  expect(controllers.map(({ placement }) => placement)).toEqual([undefined, undefined]);
});

test('cells need no regions', () => {
  const { nodes } = scenarioOf(
    'stacks: { cell: { groups: api, copies: 3 } }\nnodes: { api: { model: service } }',
  );
  expect(nodes.map(({ name }) => name)).toEqual(['api-1', 'api-2', 'api-3']);
});

test.each([
  ['call, users]', 'call, users, lbs]', '5:42 stacks.site.groups: a group'],
  ['in: [us, eu]', 'in: [us, eu], copies: 2', '5:3 stacks.site: either in or copies'],
  ['in: [us, eu]', 'in: [us, eu, ap]', '5:56 nodes.lb-ap.placement.in: a region or a zone'],
  [
    'call: { model: service }',
    'call: { model: service, count: many }',
    '14:34 nodes.call-us.count: a whole number',
  ],
])('replacing %j by %j is an error with a position', (from, to, problem) => {
  expect(problemsOf(FILE.replace(from, to))[0]).toContain(problem);
});

test('a mistake in a repeated group is reported once', () => {
  expect(problemsOf(FILE.replace('timeout: 50ms', 'timeout: soon'))).toHaveLength(1);
});
