/** `foretell estimate` lists the resources and costs that it lacks, or that depend on something that it ignores. */
import { describe, expect, test } from 'vitest';
import { estimateText } from '../../../../reports/pages/estimate-page.js';
import { estimate } from '../../../../src/experiment/predict/estimate/estimate.js';
import { type AnyModel, demand } from '../../../../src/model/index.js';
import { parsed } from '../../../support/evaluated.js';
import { models, type Settings } from '../../../support/small-scenario.js';

const CHAIN = `nodes:
  web: { model: service, params: { threads: 10, operations: [ call api ] }, price: { execution: $1/h } }
  api: { model: service, params: { cores: 1, operations: [ compute 10ms, call db ] } }
  db: { model: service, params: { cores: 1, operations: [ compute 1ms ] }, price: { request: $1/million, node: $1/h } }
clients:
  users: { target: web, arrivals: constant(50/s) }
`;

function estimateOf(settings: Settings, changed: Partial<AnyModel> = {}) {
  const all = new Map(models).set('custom', { ...models.get('service')!, name: 'custom', ...changed });
  const read = parsed(CHAIN, settings, all);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return estimate(read.scenario, all, { utilisation: 0.7, nodeAvailability: 0.999 });
}

const listed = (...given: Parameters<typeof estimateOf>) =>
  estimateOf(...given)
    .omitted.map(({ group, name }) => `${group} ${name ?? '*'}`)
    .sort();

const CUSTOM = { 'nodes.api.model': 'custom' };

test('nothing is listed if requests never wait', () => {
  expect(listed({})).toEqual([]);
});

test('with random arrivals, what is held during a wait for a busy resource is listed', () => {
  expect(listed({ 'clients.users.arrivals': 'poisson(50/s)' })).toEqual(['web execution', 'web threads']);
  expect(listed({ 'clients.users.arrivals': 'poisson(1/s)' })).toEqual([]);
});

test('a model without a demand lists its own group, its callees, and what its callers hold', () => {
  expect(listed(CUSTOM, { demand: undefined as never })).toEqual([
    'api *',
    'db *',
    'db requests',
    'web execution',
    'web threads',
  ]);
});

test('a resource that a model has but leaves out of its demand is listed', () => {
  expect(listed(CUSTOM, { demand: { request: () => demand.call('db') } })).toEqual(['api cores']);
});

test('sessions list the groups on their way only if a deploy can close them', () => {
  const sessions = { 'clients.users.sessions': '100' };
  expect(listed(sessions)).toEqual([]);
  const deploy = '{ model: releases/rollout, params: { group: web, version: v2, at: 1s } }';
  expect(listed({ ...sessions, 'nodes.web.versions': '{ v2: {} }', 'nodes.deploy': deploy })).toEqual(
    expect.arrayContaining(['web *', 'api *', 'db *']),
  );
});

test('the requests that a group receives are not listed for what it ignores, unless a closed loop sends them', () => {
  const priced = { ...CUSTOM, 'nodes.api.price.request': '$1/million' };
  const rough = { demand: { request: () => [demand.ignores('its work', 'all'), demand.call('db')] } };
  expect(listed(priced, rough)).toContain('db requests');
  expect(listed(priced, rough)).not.toContain('api requests');
  expect(listed({ ...priced, 'clients.users.arrivals': 'closed(20ms)' }, rough)).toContain('api requests');
});

test('the text names every listed item with its reason', () => {
  const result = estimateOf({ 'clients.users.arrivals': 'poisson(50/s)' });
  expect(estimateText(result, { width: 200, color: false })).toContain(
    `web (threads, cost of execution): ignores ${result.omitted[0]!.reason}`,
  );
});

test('a scheduled run is billed as a request at each node, with its time', () => {
  const { groups } = estimateOf({
    'clients.users.target': 'api',
    'nodes.web':
      '{ model: service, count: 3, params: { schedule: { tick: 2s }, operations: [ wait 100ms ] }, price: { request: $1/million, execution: $1/h } }',
  });
  // 1.5 runs per second for 730 hours, each for 0.1 s.
  const [requests, execution] = groups[0]!.costs;
  expect(requests!.perMonth).toBeCloseTo((1.5 * 730 * 3600) / 1e6);
  expect(execution!.perMonth).toBeCloseTo(1.5 * 0.1 * 730);
});

test('the time for which a CPU limit stops a request is part of its duration', () => {
  const costAt = (cpu: string) =>
    estimateOf({
      'clients.users.arrivals': 'constant(0.1/s)',
      'nodes.api.params.operations': '[ compute 1s ]',
      'nodes.api.price': '{ execution: $1/h }',
      'nodes.api.resources': `{ limits: { cpu: ${cpu} } }`,
    }).groups.find(({ name }) => name === 'api')!.costs[0]!.perMonth;
  // At 200m, 1 s of work needs 50 periods of 100 ms, and ends 20 ms into the last one.
  expect(costAt('200m') / costAt('1')).toBeCloseTo(4.92, 1);
});

test.each([0, 2])('a group that an autoscaler keeps at %i or more nodes has that minimum', (min) => {
  const params = `{ like: keda@2.15, group: db, min: ${min}, max: 10, metric: backlog(db), target: 20 per node }`;
  const { groups } = estimateOf({
    'nodes.db.count': '2',
    'nodes.jobs': '{ model: messaging/queue, params: { consumers: db } }',
    'nodes.keda': `{ model: scaling/autoscaler, params: ${params} }`,
  });
  expect(groups.find(({ name }) => name === 'db')).toMatchObject({ nodesMin: min, nodes: 10 });
});

describe('a cache that gets only the misses of another one', () => {
  const cache = (params: string) => `{ model: caching/cache, params: { ${params} } }`;
  const withCaches = (steps: string, near = 'capacity: 2000') =>
    estimateOf({
      warmUp: '1s',
      'clients.users.keys': 'zipf(100000, 1)',
      'clients.users.operations': '{ read: 100% }',
      'nodes.api.params.operations': `[ ${steps} ]`,
      'nodes.near': cache(near),
      'nodes.far': cache('capacity: 4000, upstream: db'),
    });
  const ratios = ({ groups }: ReturnType<typeof estimateOf>) =>
    Object.fromEntries(groups.flatMap(({ name, cache }) => (cache ? [[name, cache.hitRatio]] : [])));
  const ASIDE = 'call near, if missing: [ call far, call near.fill ]';

  test.each([
    ['cache-aside', ASIDE, undefined],
    ['read-through', 'call near', 'capacity: 2000, upstream: far'],
  ])('has no hit ratio, and its store is listed: %s', (_, steps, near) => {
    const result = withCaches(steps, near);
    expect(ratios(result)).toEqual({ near: expect.closeTo(0.57, 1), far: null });
    expect(result.omitted).toContainEqual(expect.objectContaining({ group: 'db', name: null }));
    expect(estimateText(result, { width: 400, color: false })).toMatch(
      /^.*The hit ratio of far is not estimated/,
    );
  });

  test.each([
    ['every request asks both', 'call near, if missing: [ call near.fill ], call far', undefined],
    ['the first has a stated hit ratio', 'call near', 'hitRatio: 50%, upstream: far'],
  ])('control: both have a hit ratio if %s', (_, steps, near) => {
    expect(ratios(withCaches(steps, near)).far).toBeCloseTo(0.64, 1);
  });
});
