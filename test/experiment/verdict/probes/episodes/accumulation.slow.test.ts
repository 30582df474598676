/** An episode that is harmless alone allows no pass if its effect does not end, and those of 30 days add up to a miss. */
import { expect, test } from 'vitest';
import { runOne } from '../../../../../src/experiment/run-one.js';
import { decided } from '../../../../support/decided.js';
import { parsed } from '../../../../support/evaluated.js';
import { models, type Settings } from '../../../../support/small-scenario.js';

const fileOf = (branch: string) => `
duration: 32s
warmUp: 2s
effort: 0.02
nodes:
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, params: { threads: 8, operations: [ wait 100ms, by chance: { ${branch} } ] } }
clients:
  users: { target: jobs, arrivals: poisson(20/s) }
expect: [ backlog(jobs) < 100 ]`;

function scenarioOf(branch: string, settings: Settings = {}) {
  const read = parsed(fileOf(branch), settings);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

const POISON = '0.0005%: [ fail ]';

test('poison messages that each hold one of 6 free slots are named', () => {
  const { verdict, reasons } = decided(scenarioOf(POISON), 3);
  expect(verdict).toBe('inconclusive');
  expect(reasons).toMatchObject([{ kind: 'lasting episode', name: '0.0005% branch', count: 16 }]);
});

test.each<[string, string, Settings]>([
  ['their deliveries are limited', POISON, { 'nodes.jobs.params.maxDeliveries': '5' }],
  ['their deliveries end after the measured period', POISON, { 'nodes.jobs.params.maxDeliveries': '600' }],
  ['30 days have too few of them', '0.000006%: [ fail ]', {}],
])('poison messages pass if %s', (_, branch, settings) => {
  expect(decided(scenarioOf(branch, settings), 3).verdict).toBe('pass');
});

// One request in 2.8 h hangs, so 30 days have 259.
test.each([
  ['1000h', [{ kind: 'lasting episode', count: 64 }]],
  ['4h', []],
])('requests that keep one of 40 threads for %s leave the reasons %o', (time, reasons) => {
  const file = `
duration: 32s
warmUp: 2s
effort: 0.02
nodes:
  api: { model: service, params: { threads: 40, operations: [ wait 10ms, by chance: { 0.0005%: [ wait ${time} ] } ] } }
clients:
  users: { target: api, arrivals: poisson(20/s), timeout: 1s }
expect: [ availability(users) > 90% ]`;
  const read = parsed(file, {});
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  expect(decided(read.scenario, 3).reasons).toMatchObject(reasons);
});

test('the redeliveries of a poison message are no further occurrences', () => {
  const { implied } = runOne(scenarioOf('0.5%: [ fail ]'), models, '1', { histories: 'needed' }).summary;
  const { seen, expected } = implied!.find(({ name }) => name === '0.5% branch')!;
  expect(expected).toBeLessThan(3.5);
  expect(seen).toBeGreaterThan(0);
  expect(seen).toBeLessThanOrEqual(8);
});
