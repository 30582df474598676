/** The policies `prefer` and `resolve`. */
import { expect, test } from 'vitest';
import { type AnyModel, type Context, defineModel, nameService, SECOND } from '../../../src/model/index.js';
import { models as builtin, type Settings } from '../../support/small-scenario.js';
import { distinct, run } from './support.js';

const ZONES = `
duration: 3s
regions: { us: { rtt: { eu: 80ms, ap: 150ms } }, eu: { rtt: { ap: 200ms } }, ap: {} }
nodes:
  api: { model: service, count: 5, placement: [us-a, us-a, us-b, ap, eu], params: { operations: [wait 1ms] } }
clients:
  users: { target: api, placement: us-a, arrivals: constant(100/s), balance: round-robin, prefer: zone, attempts: 5 }
`;

const servers = (set: Settings) =>
  distinct(run(ZONES, set).operations.flatMap(({ at, isOk, node }) => (at > 1000 && isOk ? node! : [])));

test.each([
  [{}, ['api/1', 'api/2']],
  [{ 'clients.users.prefer': 'region' }, ['api/1', 'api/2', 'api/3']],
  [{ 'clients.users.prefer': 'none' }, ['api/1', 'api/2', 'api/3', 'api/4', 'api/5']],
  [{ faults: '[{ at: 0s, crash: zone(us-a) }]' }, ['api/3']],
  [{ faults: '[{ at: 0s, crash: region(us) }]' }, ['api/5']],
  [
    { faults: '[{ at: 0s, for: 0.1s, crash: region(us) }]', 'clients.users.prefer': 'zone(pause=0.5s)' },
    ['api/1', 'api/2'],
  ],
  [
    { 'clients.users.prefer': 'zone(pending=1)', 'nodes.api.params.operations': '[wait 22ms]' },
    ['api/1', 'api/2', 'api/3'],
  ],
  [
    {
      nodes: '{ api: { model: database, count: 3, placement: [eu, us, ap] } }',
      'clients.users.balance': 'read-replicas',
      'clients.users.operations': '{ read: 100% }',
    },
    ['api/2'],
  ],
])('with %j, requests go to %j', (set, nodes) => {
  expect(servers(set)).toEqual(nodes);
});

test('a caller keeps to its zone when the group changes its size', () => {
  const scaler = '{ model: autoscaler, params: { group: api, min: 1, max: 5, target: 50% } }';
  const { operations, record } = run(ZONES, {
    duration: '10min',
    'nodes.api.params.cores': '1',
    'nodes.scaler': scaler,
    'clients.users.arrivals': 'constant(1/s)',
  });
  const servedIn = (from: number, to: number) =>
    distinct(operations.filter(({ at }) => at >= from && at < to).map(({ node }) => node));
  expect(record.deployments![0]!.windows.at(-1)).toMatchObject({ readyMax: 1 });
  expect([servedIn(0, 10_000), servedIn(590_000, 600_000)]).toEqual([['api/1', 'api/2'], ['api/1']]);
});

/** Names `old` until 10 s and then `new`, with a TTL of 4 s. */
const record = defineModel({
  name: 'record',
  about: '',
  source: '',
  leavesOut: '',
  params: {},
  traits: [
    nameService({
      kind: 'authority',
      lookUp: (_state, _query, ctx: Context<never>) => ({
        group: ctx.controlPlane().now() < 10 * SECOND ? 'old' : 'new',
        ttl: 4 * SECOND,
      }),
    }),
  ],
  init: () => null,
  on: { request() {} },
});
const models = new Map<string, AnyModel>([...builtin, ['record', record]]);

const NAMES = `
duration: 60s
nodes: { name: { model: record }, old: { model: service }, new: { model: service } }
clients:
  users: { target: name, arrivals: constant(4/s), timeout: 1s }
`;

/** The seconds from the change of the record until the first response of the new address, in several runs. */
const delays = (set: Settings, fault?: string) =>
  ['1', '2', '3', '4'].map((seed) => {
    const faults = fault === undefined ? '[]' : `[{ at: 10s, ${fault}: old }]`;
    const { operations } = run(NAMES, { ...set, faults }, models, seed);
    return (operations.find(({ node }) => node === 'new/1')?.at ?? Infinity) / 1000 - 10;
  });

test.each([
  ['ttl', undefined, 0, 4.25],
  ['once', 'crash', Infinity, Infinity],
  ['every(1s, cached=false)', undefined, 0, 1.25],
  ['every(30s)', 'crash', 0, 30.25],
  ['on-connect', 'fail', Infinity, Infinity],
  ['on-connect', 'crash', 0, 0.5],
  // The request that follows the first unanswered one needs a new connection.
  ['on-connect', 'outage', 0.25, 0.5],
])('with resolve: %s and the fault %s, traffic moves after %d to %d s', (resolve, fault, min, max) => {
  const found = delays({ 'clients.users.resolve': resolve }, fault);
  expect(Math.min(...found)).toBeGreaterThanOrEqual(min);
  expect(Math.max(...found)).toBeLessThanOrEqual(max);
});

test.each([
  ['tcp(idle=0.1s)', undefined, 0, 4.25],
  ['tcp(maxAge=20s)', undefined, 8, 10.5],
  ['tcp(streams=unlimited)', 'outage', Infinity, Infinity],
  ['tcp(streams=unlimited, heartbeat=10s, heartbeatTimeout=5s)', 'outage', 5, 15.5],
])('with on-connect, %s and the fault %s, traffic moves after %d to %d s', (connection, fault, min, max) => {
  const found = delays(
    { 'clients.users.resolve': 'on-connect', 'clients.users.connection': connection },
    fault,
  );
  expect(Math.min(...found)).toBeGreaterThanOrEqual(min);
  expect(Math.max(...found)).toBeLessThanOrEqual(max);
});

test('a connection to the former address is reused, although new connections go to the new one', () => {
  const set = {
    'clients.users.resolve': 'on-connect',
    'clients.users.arrivals': 'trace([1s, 20s, 20.001s, 30s, 40s])',
    'nodes.old.params.operations': '[wait 100ms]',
  };
  expect(
    run(NAMES, set, models)
      .operations.map(({ node }) => node![0])
      .join(''),
  ).toBe('oonoo');
});

test('a retry looks the name up again', () => {
  const { operations } = run(
    NAMES,
    { 'clients.users.attempts': '6', faults: '[{ at: 10s, outage: old }]' },
    models,
  );
  expect(operations.filter(({ isOk, at }) => !isOk && at < 59_000)).toEqual([]);
});

test('requests are refused once the name service is down and the cached answer has expired', () => {
  const { operations } = run(NAMES, { faults: '[{ at: 20s, for: 10s, crash: name }]' }, models);
  const failed = operations.filter(({ isOk, at }) => !isOk && at < 59_000).map(({ at }) => at);
  expect([failed[0]! >= 20_000 && failed[0]! <= 24_250, failed.at(-1)! <= 30_000]).toEqual([true, true]);
});
