/** `estimate` counts handshakes, slots, memory and pushes, and agrees with runs by the rules of `compare.ts`. */
import { expect, test } from 'vitest';
import { estimateText } from '../../../../reports/pages/estimate-page.js';
import { read } from '../../../campaigns/agreement/cases.js';
import { compare } from '../../../campaigns/agreement/compare.js';
import { estimated } from '../../../generator/estimated.js';
import { CHAT, LISTENERS, POOLS } from '../../../support/connections.js';
import type { Settings } from '../../../support/small-scenario.js';

const POOL = 'nodes.api.calls.db.connection';
const MEMORY = {
  'nodes.gateways.resources': '{ limits: { memory: 32Mi } }',
  'nodes.gateways.runtime': '{ memory: { base: 10Mi } }',
};

function outcomes(text: string, settings: Settings, estimate = estimated(text, settings)) {
  const all = compare(estimate, read(text, settings).scenario);
  return Object.fromEntries(all.map(({ group, name, outcome }) => [`${group} ${name}`, outcome]));
}

const agreeing = (names: readonly string[]) => Object.fromEntries(names.map((name) => [name, 'agrees']));

test.each<[string, string, Settings, readonly string[]]>([
  ['a handshake for each request', POOLS, {}, ['db cores', 'api cores']],
  [
    'connections that an error closes',
    POOLS,
    {
      'nodes.api.params.operations': '[fail 30%]',
      'nodes.api.calls': '{}',
      'clients.users.connection': 'tls(closeOnError=true)',
    },
    ['api cores'],
  ],
  [
    'a limit on idle connections',
    POOLS,
    {
      [POOL]: 'postgres(maxIdle=2, cpu=2ms, callerCpu=2ms)',
      // The formula assumes Poisson arrivals at each caller. With round robin, the estimate is 11 % too high.
      'clients.users.balance': 'random',
      'nodes.db': '{ model: service, params: { operations: [ wait exponential(100ms) ] } }',
    },
    ['api cores'],
  ],
  [
    'the streams of single connections',
    POOLS,
    {
      [POOL]: 'tcp(streams=4, single=true)',
      'nodes.db': '{ model: service, count: 2, params: { operations: [ wait 20ms ] } }',
    },
    ['api streams to db'],
  ],
  ['a minimum of connections that expire', POOLS, { [POOL]: 'postgres(min=8, maxAge=500ms)' }, ['api cores']],
  [
    'pushes, slots and memory',
    CHAT,
    MEMORY,
    ['gateways cores', 'gateways memory', 'gateways open connections', 'redis threads'],
  ],
  ['fewer sessions than keys', CHAT, { 'clients.users.keys': 'uniform(100k)' }, ['redis threads']],
  [
    'sessions that expire',
    CHAT,
    {
      'clients.readers.connection': 'websocket-tls(maxAge=3s)',
      'clients.readers.reconnect': 'constant(1ms)',
    },
    ['gateways cores', 'db cores'],
  ],
])('the estimate agrees with runs for %s', (_, text, settings, names) => {
  expect(outcomes(text, settings)).toMatchObject(agreeing(names));
});

test('an estimate without the handshakes disagrees', () => {
  expect(outcomes(POOLS, {}, estimated(POOLS, { [POOL]: 'postgres' }))['db cores']).toBe('disagrees');
});

test('the estimate says that it ignores the connections which open for bursts, if they can close', () => {
  const reasons = (connection: string) => estimated(POOLS, { [POOL]: connection }).ignored.join();
  expect(reasons('postgres(idle=1s)')).toContain('open again for bursts');
  expect(reasons('postgres')).not.toContain('open again for bursts');
});

test('sessions that only listen have no rate, and their slots decide the nodes needed', () => {
  const result = estimated(LISTENERS);
  expect(result).toMatchObject({ load: 0, availability: [], groups: [{ operations: [] }] });
  expect(result.resources).toMatchObject([{ resource: 'open connections', used: 200, nodesNeeded: 3 }]);
  expect(result.ignored.join()).not.toContain('maxOperations');
  expect(estimateText(result, { width: 200, color: false })).toContain('It saturates at 300 sessions.');
});

test('a group that only stands by behind a name holds no sessions', () => {
  const { resources } = estimated(LISTENERS, {
    'nodes.standby': '{ model: service, connections: { max: 100 } }',
    'nodes.name': '{ model: regions/dns, params: { upstream: [gateways, standby] } }',
    'clients.users.target': 'name',
  });
  expect(resources).toMatchObject([{ group: 'gateways', used: 200 }]);
});

test('sessions may fill 70 % of the memory that an idle process leaves', () => {
  // 10,000 × 6.4 kB = 61 MiB, and a node has room for 70 % × 22 MiB.
  const settings = { ...MEMORY, 'clients.users.sessions': '10k' };
  const memory = estimated(LISTENERS, settings).resources.find(({ resource }) => resource === 'memory');
  expect(memory?.nodesNeeded).toBe(4);
});

test('the minimum of a pool is divided among the nodes that it calls', () => {
  const open = (count: string) =>
    estimated(POOLS, {
      'nodes.db': `{ model: service, count: ${count}, connections: { max: 100 }, params: { operations: [wait 1ms] } }`,
      [POOL]: 'postgres(min=10)',
    }).resources.find(({ resource }) => resource === 'open connections')!.used;
  // Each of the two callers keeps 10 connections, but at least one to each node.
  expect(['1', '2', '20'].map((count) => Math.round(open(count)))).toEqual([20, 20, 40]);
});
