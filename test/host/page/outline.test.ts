/** What the controls of the page offer. */
import { expect, test } from 'vitest';
import { outlineOf } from '../../../src/host/page/engine/outline.js';
import { scenarioWith, station, users } from '../../sim/spans/followed.js';
import { parsed } from '../../support/evaluated.js';
import { models } from '../../support/small-scenario.js';

function peakFactorOf(...arrivals: readonly string[]): number | undefined {
  const clients = Object.fromEntries(arrivals.map((each, i) => [`users-${i}`, users({ arrivals: each })]));
  const nodes = { a: station({ service: '1ms' }) };
  return outlineOf(scenarioWith(nodes, {}, { clients }), JSON.stringify({ nodes, clients }), models)
    .peakFactor;
}

test('the peak factor is that of the combined rate of all clients', () => {
  const daily = 'daily(400/s, peak=3, at=20:00)';
  expect(peakFactorOf(daily)).toBeCloseTo(3);
  expect(peakFactorOf(daily, 'poisson(400/s)')).toBeCloseTo(2);
  // One group is at its lowest, a third of its mean, while the other peaks.
  expect(peakFactorOf(daily, 'daily(400/s, peak=3, at=08:00)')).toBeCloseTo((3 + 1 / 3) / 2);
  expect(peakFactorOf('poisson(400/s)')).toBeUndefined();
});

const SYSTEM = `duration: 4s
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: api } }
  api: { model: service, never: [ crash ], params: { operations: [ call db, call kv ] } }
  db: { model: database }
  kv: { model: consensus/raft, count: 3 }
clients:
  users: { target: lb, arrivals: poisson(50/s), operations: { read: 100% } }
`;
const outlineFor = (text) => outlineOf(parsed(text).scenario, text, models);

test('every offered fault is valid on every offered target, and a group offers the roles of its model', () => {
  const { kinds, reaches } = outlineFor(SYSTEM).offers;
  const selectors = Object.fromEntries(reaches.map(([group, each]) => [group, Object.values(each)]));
  expect(selectors.db).toEqual(['db/1', 'db', 'primary(db)']);
  expect(selectors.kv).toEqual(['kv/1', 'kv', 'leader(kv)', 'follower(kv)']);
  expect(kinds.find(({ label }) => label === 'Crash').groups).toEqual(['lb', 'db', 'kv']);
  expect(kinds.find(({ label }) => label === 'Slow').groups).toEqual(['api', 'db', 'kv']);
  const all = kinds.flatMap(({ entry, groups }) =>
    groups
      .flatMap((group) => selectors[group])
      .map((nodes) => `{ at: 1s, ${entry.replace('$nodes', nodes).replace('$caller', 'users')} }`),
  );
  expect(parsed(SYSTEM, { faults: `[${all}]` }).problems).toBeUndefined();
});

test('a file whose faults have rates is offered none with a time', () => {
  const text = `${SYSTEM.replace('4s', '30d')}faults: [ { mtbf: 10d, mttr: 1min, crash: db } ]\nexpect: [ availability(users) > 99% ]`;
  expect(outlineFor(text).offers.kinds).toEqual([]);
});

test('the sliders of a fault end where its values stop being valid', () => {
  const [{ parameters }] = outlineFor(`${SYSTEM}faults: [ { at: 500ms, slow: db, by: 2 } ]`).faults;
  expect(parameters).toMatchObject([{ max: expect.closeTo(4000) }, {}, { min: 1 }]);
  expect(parameters[0].max).toBeLessThan(4000);
});

test('the settings of retries are offered only if there are retries', () => {
  const ofRetries = (text) =>
    outlineFor(text)
      .parts[0].groups.flatMap(({ parameters }) => parameters.map(({ path }) => path.split('.').at(-1)))
      .filter((key) => ['backoff', 'budget'].includes(key));
  expect(ofRetries(SYSTEM)).toEqual([]);
  expect(ofRetries(SYSTEM.replace('target: lb', 'target: lb, attempts: 2'))).toEqual(['backoff', 'budget']);
});
