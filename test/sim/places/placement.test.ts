/** Placement, the latency that follows from it, and faults of zones and regions. */
import { expect, test } from 'vitest';
import { printScenario } from '../../../src/scenario/print.js';
import { placesOfNodes } from '../../../src/sim/places/placement.js';
import { valuesOf } from '../../support/scenario.js';
import { models } from '../../support/small-scenario.js';
import { distinct, problemsOf, run, scenarioOf } from './support.js';

const FILE = `
duration: 2s
regions:
  us: { rtt: { eu: 70ms } }
  eu: { zones: 2, rtt: { us: 90ms } }
network: { latency: 0.25ms, zoneLatency: 1ms }
nodes:
  api: { model: service, count: 6, placement: [us, eu], params: { operations: [wait 1ms] } }
clients:
  users: { target: api, placement: us-a, arrivals: constant(100/s), balance: round-robin, timeout: 200ms }
`;
const { regions = [] } = scenarioOf(FILE);

test.each([
  [{ places: ['us'] }, 'us-a us-b us-c us-a us-b'],
  [{ places: ['us', 'eu'] }, 'us-a eu-a us-b eu-b us-c'],
  [{ places: ['us', 'us', 'eu'] }, 'us-a us-b eu-a us-c us-a'],
  [{ places: ['us-c', 'eu'] }, 'us-c eu-a us-c eu-b us-c'],
  [{ places: ['us', 'eu'], shares: [0.2, 0.8], isRegional: true as const }, 'us eu eu eu eu'],
])('%j puts five nodes in %s', (placement, places) => {
  expect(placesOfNodes(placement, regions, 5).join(' ')).toBe(places);
});

test('a round trip takes the stated time within a zone, between zones and between regions', () => {
  const times = run(FILE).operations.flatMap(({ node, latency }) => (node ? `${node} ${latency}` : []));
  expect(distinct(times)).toEqual(['api/1 1.5', 'api/2 81', 'api/3 3', 'api/4 81', 'api/5 3', 'api/6 81']);
});

test('with a varying latency, the round trip between regions has the stated median', () => {
  const { operations } = run(FILE, { 'network.latency': 'uniform(0ms, 10ms)', 'nodes.api.placement': 'eu' });
  const sorted = operations.map(({ latency }) => latency).sort((a, b) => a - b);
  expect(Math.abs(sorted[sorted.length >> 1]! - 81)).toBeLessThan(1);
  expect(sorted[0]).toBeLessThan(75);
});

test('coordinates give 1.5 ms for each 100 km, also across the date line', () => {
  const set = {
    regions: '{ us: { coordinates: [0, 175] }, eu: { coordinates: [0, -175] } }',
    'nodes.api.placement': 'eu',
  };
  expect(run(FILE, set).operations[0]!.latency).toBeCloseTo(1 + 1111.95 * 0.015, 2);
});

test.each([
  ['outage: zone(us-b)', ['api/3'], 200],
  ['crash: zone(us-b)', ['api/3'], 2],
  ['outage: region(eu)', ['api/2', 'api/4', 'api/6'], 200],
])('%s hits %j, and requests fail after %d ms until it ends', (fault, nodes, latency) => {
  const { record, operations } = run(FILE, { faults: `[{ at: 0.5s, for: 0.5s, ${fault} }]` });
  const failed = operations.filter(({ isOk, at }) => !isOk && at > 500 && at < 2000);
  expect(record.faults[0]!.nodes).toEqual(nodes);
  expect(distinct(failed.map((each) => each.latency))).toEqual([latency]);
  expect(failed.at(-1)!.at).toBeLessThanOrEqual(1000);
});

test('an instance that an outage ends is among the nodes of that fault', () => {
  const text = FILE.replace(
    'clients:',
    '  hpa: { model: scaling/autoscaler, params: { group: api, min: 6, max: 6, metric: rate(api), target: 10/s } }\nclients:',
  );
  expect(run(text, { faults: '[{ at: 1s, outage: zone(us-b) }]' }).record.faults[0]!.nodes).toEqual([
    'api/3',
  ]);
});

test('a regional group survives the loss of each zone, but not that of its region', () => {
  const hit = (of: string) =>
    run(FILE, { 'nodes.api.placement': '{ in: us, regional: true }', faults: `[{ at: 1s, outage: ${of} }]` })
      .record.faults[0]!.affected;
  expect([hit('zone(us-a)'), hit('region(us)')]).toEqual([0, 6]);
});

test('each region of clients has its share of the load and its own metrics', () => {
  const set = {
    'clients.users.placement': '{ us: 75%, eu: 25% }',
    'clients.users.arrivals': 'constant(1000/s)',
    'nodes.api.placement': 'us',
  };
  const { measures } = run(FILE, set).record;
  const [us, eu] = ['us', 'eu'].map((region) => measures.find(({ key }) => key === region)!.values);
  expect([distinct(us!), distinct(eu!)]).toEqual([[3e6], [81e6]]);
  expect(Math.abs(us!.length + eu!.length - 2000)).toBeLessThanOrEqual(1);
  // Three standard deviations of the binomial distribution.
  expect(Math.abs(eu!.length - 500)).toBeLessThan(58);
});

test('traffic between zones and regions is billed to its sender, and traffic to clients is not', () => {
  const { costs } = run(FILE, {
    nodes: `{ api: { model: service, placement: us-a, params: { operations: [call near.read, call far.read] } },
      near: { model: service, placement: us-b, responseSize: 1MB }, far: { model: service, placement: eu } }`,
    'network.price': '{ betweenZones: $1/GB, betweenRegions: $2/GB }',
    warmUp: '1s',
  }).record;
  const bytesPerRequest = costs!.flatMap(({ group, item, perMonth }) =>
    perMonth === 0 ? [] : `${group} ${item}: ${Math.round((perMonth / (730 * 3600 * 100)) * 1e9)}`,
  );
  expect(bytesPerRequest).toEqual([
    'api transfer between zones: 256',
    'api transfer between regions: 512',
    'near transfer between zones: 1000000',
    'far transfer between regions: 512',
  ]);
});

test('a printed scenario parses to the same scenario', () => {
  const scenario = scenarioOf(FILE, {
    'nodes.api.placement': '{ in: [us, eu-a], maxPerZone: 3 }',
    'clients.users.placement': '{ us: 75%, eu: 25% }',
    'clients.users.prefer': 'region(pending=5)',
    'network.price': '{ betweenRegions: $0.02/GB }',
    'regions.eu.zones': '[eu-a, paris]',
    faults: '[{ at: 1s, partition: "split(region(us, users), zone(paris))" }]',
    expect: '["p99(users.eu) < 1s"]',
  });
  expect(valuesOf(scenarioOf(printScenario(scenario, models)))).toEqual(valuesOf(scenario));
});

test.each([
  ['placement: [us, eu]', 'placement: [us, ap]', '8:52 nodes.api.placement: a region or a zone'],
  ['placement: [us, eu], ', '', '8:3 nodes.api.placement: the regions or zones of this group'],
  [
    'placement: [us, eu]',
    'placement: { in: eu, maxPerZone: 2 }',
    '8:47 nodes.api.placement: at most 2 in each zone',
  ],
  ['placement: [us, eu]', 'placement: { in: us-a, regional: true }', '8:53 nodes.api.placement.in: regions'],
  [
    'network:',
    '  ap: { rtt: { us: 150ms } }\nnetwork:',
    '6:3 regions.ap: the round-trip time between ap and eu',
  ],
  ['{ eu: 70ms }', '{ us: 1ms }', '4:16 regions.us.rtt.us: another region'],
  ['zones: 2', 'zones: [us-a]', '5:3 regions.eu: a different name'],
  [
    'placement: us-a',
    'placement: { us: 60%, eu: 60% }',
    '10:36 clients.users.placement: shares that add up to 100%',
  ],
  ['placement: us-a', 'placement: [us, eu], count: 1', '10:53 clients.users.count: at least 2 clients'],
  ['clients:', 'faults: [{ at: 1s, outage: zone(us) }]\nclients:', '9:33 faults[0].outage: a zone'],
])('replacing %j by %j is an error with a position', (from, to, problem) => {
  expect(problemsOf(FILE.replace(from, to)).map((each) => each.slice(0, problem.length))).toEqual([problem]);
});
