/** `rpo` and `rto`, compared with the histories of the clients. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Evidence } from '../../../src/scenario/expectations/keyword.js';
import { type Objective, rpo, rto } from '../../../src/scenario/expectations/objectives.js';
import { problemsOf, run, scenarioOf } from '../../sim/places/support.js';
import type { Settings } from '../../support/small-scenario.js';

const FILE = readFileSync('test/scenarios/regions/short-partition.yaml', 'utf8');

function evaluated(set: Settings = {}) {
  const scenario = scenarioOf(FILE, set);
  const { record } = run(FILE, set);
  const [point, time] = [rpo, rto].map((keyword) =>
    keyword.evaluate(
      scenario.expect.find(({ kind }) => kind === keyword.name) as Objective,
      { scenario, record } as unknown as Evidence,
    ),
  );
  return { point: point!, time: time!, operations: record.clients[0]!.operations };
}

test('the recovery point spans the writes that the old leader acknowledged and could not replicate', () => {
  const { point, operations } = evaluated();
  const times = operations
    .filter(({ f, node, outcome }) => f === 'write' && node === 'db/1' && outcome === 'ok')
    .flatMap(({ completedAt = 0 }) => (completedAt > 4e9 ? completedAt : []));
  const span = Math.max(...times) - Math.min(...times);
  expect(point.verdict).toBe('fail');
  expect(point.value).toBeGreaterThan(span - 1e6);
  // Writes from just before the partition may have been waiting to be sent, or on their way.
  expect(point.value).toBeLessThan(span + 100e6);
});

test('without a failover, nothing is lost', () => {
  const { point } = evaluated({ 'nodes.db.params.electionTimeout': '5s' });
  expect(point).toMatchObject({ verdict: 'pass', value: 0 });
});

test('neither objective passes without a fault, and rpo does not pass without writes', () => {
  const { point, time } = evaluated({ faults: '[]' });
  const unwritten = evaluated({ 'clients.app.operations': '{ read: 100% }' }).point;
  for (const each of [point, time, unwritten]) expect(each).toMatchObject({ verdict: 'fail', checked: 0 });
});

test('neither objective passes if the store never returns', () => {
  const { point, time } = evaluated({ faults: '[{ at: 4s, crash: db }]' });
  expect([point.verdict, time.value]).toEqual(['fail', Infinity]);
});

test('rpo of a store that does not measure it is an error', () => {
  const problems = problemsOf(FILE, { 'nodes.db.model': 'transactions/commit', 'nodes.db.params': '{}' });
  expect(problems.join()).toMatch(/\d+:\d+ .*a store that measures lost writes/);
});

test('rto of one region counts only the clients in that region', () => {
  const [east, west] = ['east', 'west'].map(
    (region) =>
      evaluated({
        'clients.app.placement': '[east, west]',
        faults: "[{ at: 4s, for: 3s, partition: 'split(db, region(west, app))' }]",
        'nodes.db.placement': 'east',
        expect: `[rpo(db) < 1s, rto(app.${region}) < 1s]`,
      }).time,
  );
  expect(east).toMatchObject({ verdict: 'pass', value: 0 });
  expect(west!.value).toBeGreaterThan(3e9);
  expect(west!.value).toBeLessThan(3.5e9);
});
