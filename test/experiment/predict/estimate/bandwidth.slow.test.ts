/** The estimated use of bandwidth and its cost agree with a run within 10 %, wherever the data goes. */
import { expect, test } from 'vitest';
import { compare, readingsOf } from '../../../campaigns/agreement/compare.js';
import { estimated } from '../../../generator/estimated.js';
import { parsed } from '../../../support/queues.js';
import { resultOf } from '../../../support/result-of.js';

const CARD = 'bandwidth: 40MB/s, price: { transfer: $0.01/GB }';
const node = (model: string, params = '', more = '') =>
  `{ model: ${model}, params: { ${params} }, ${CARD}, ${more} }`;
const service = (steps: string, more = '') => node('service', `operations: [ ${steps} ]`, more);
const client = (operation: string, more = '', name = 'users') =>
  `${name}: { target: api, balance: round-robin, arrivals: constant(50/s), keys: uniform(12), operations: { ${operation}: 100% }, ${more} }`;
const system = (nodes: string, clients: string, rest = '') =>
  `{ duration: 3s, warmUp: 1s, nodes: { ${nodes} }, clients: { ${clients} }, ${rest} }`;

const READS = client('read', 'size: 100kB');
const WRITES = client('write', 'size: 100kB');
const WORK = service('wait 1ms');
const FILES = service('wait 1ms', 'responseSize: 100kB');
const SESSIONS = 'fans: { target: lb, sessions: 48, keys: uniform(12) }';

const SYSTEMS: Readonly<Record<string, string>> = {
  'downloads and uploads through a proxy': system(
    `api: ${node('traffic/load-balancer', 'upstream: app')}, app: ${service('wait 1ms', 'count: 3')}`,
    `${READS}, ${client('write', 'size: "uniform(40kB, 60kB)"', 'authors')}`,
  ),
  'a cache beside the store': system(
    `api: ${service('call cache, if missing: [ call db, call cache.fill ]')}, cache: ${node('caching/cache', 'hitRatio: 50%')}, db: ${FILES}`,
    client('read'),
  ),
  'a cache in front of the store': system(
    `api: ${node('caching/cache', 'upstream: db, hitRatio: 25%')}, db: ${FILES}`,
    client('read'),
  ),
  'values that are replicated and read back': system(
    `api: ${service('call db')}, db: ${node('database', '', 'count: 3')}`,
    `${WRITES}, ${client('read', '', 'readers')}`,
  ),
  'writes to a leaderless store that does not read first': system(
    `api: ${node('replication/leaderless', 'conflicts: lww', 'count: 3')}`,
    WRITES,
  ),
  'a queue': system(
    `api: ${service('publish jobs')}, jobs: ${node('messaging/queue', 'consumers: workers')}, workers: ${WORK}`,
    WRITES,
  ),
  'a log': system(
    `api: ${service('publish log')}, log: ${node('streaming/log', 'partitions: 1', 'count: 3')},
     workers: ${node('streaming/consumer', 'log: log, operations: [ call db.write ]')}, db: ${WORK}`,
    WRITES,
  ),
  'a batch': system(`api: ${service('{ "batch(size=2, wait=1s)": [ call db ] }')}, db: ${WORK}`, WRITES),
  'calls from every node': system(
    `api: ${service('call every shards')}, shards: ${service('call db', 'count: 3')}, db: ${FILES}`,
    client('read'),
  ),
  'failures, which carry no data': system(
    `api: ${service('fail 25%, call db')}, db: ${FILES}`,
    client('read'),
  ),
  'pushes through a broker and a proxy': system(
    `api: ${service('push fans via redis')}, redis: ${node('caching/cache')}, lb: ${node('traffic/load-balancer', 'upstream: hub')}, hub: ${WORK}`,
    `${WRITES}, ${SESSIONS}`,
  ),
  'links that two groups share': system(
    `api: ${service('call near, call far', 'placement: us-a')}, near: ${service('call far', 'placement: us-b')}, far: ${service('wait 1ms', 'placement: eu')}`,
    client('write', 'size: 100kB, placement: us'),
    `regions: { us: { zones: [ us-a, us-b ] }, eu: { rtt: { us: 20ms } } },
     network: { zoneBandwidth: 20MB/s, regionBandwidth: 25MB/s, price: { betweenZones: $0.01/GB, betweenRegions: $0.02/GB } }`,
  ),
};

/** Also compares what the estimate lists as uncertain. `changed` applies only to the estimate. */
function differences(text: string, changed = {}): string[] {
  const scenario = parsed(text);
  const isOfTraffic = (name: string) => /^(network-|link |transfer)/.test(name);
  const all = estimated(text, changed);
  const resources = all.resources.filter(({ resource }) => isOfTraffic(resource));
  expect(resources[0]!.utilisation).toBeGreaterThan(0.05);
  return compare({ ...all, resources, omitted: [] }, scenario, (seed) =>
    readingsOf(scenario, seed).filter(({ name }) => isOfTraffic(name)),
  )
    .filter(({ outcome }) => outcome !== 'agrees')
    .map(
      ({ group, name, estimated, measured }) =>
        `${group} ${name}: ${estimated} estimated, ${measured} measured`,
    );
}

test.each(Object.keys(SYSTEMS))('the estimate agrees with a run: %s', (name) => {
  expect(differences(SYSTEMS[name]!)).toEqual([]);
});

test('an estimate with a size that is 20 % larger disagrees', () => {
  expect(differences(system(`api: ${WORK}`, READS), { 'clients.users.size': '120kB' })).toHaveLength(2);
});

test('each hop takes the time of its narrowest channel', () => {
  const text = system(
    `api: ${service('call db')}, db: ${FILES.replace('40MB/s', '10MB/s')}`,
    client('read'),
    'network: { latency: 0s }, expect: [ mean(users) < 1s ]',
  );
  expect(1000 * estimated(text).clients[0]!.latency_s).toBeCloseTo(1 + 10 + 2.5, 1);
  expect(resultOf(text).expectations[0]!.metric!.value).toBeCloseTo(1 + 10 + 2.5, 1);
});

test('the estimate also agrees on reads of keys that the run has not written', () => {
  const text = SYSTEMS['values that are replicated and read back']!;
  expect(differences(text.replaceAll('uniform(12)', 'uniform(1M)'))).toEqual([]);
});
