/** Groups that change size over zones. D1 to D12 are measurements of Kubernetes 1.34. */
import { expect, test } from 'vitest';
import { SECOND } from '../../../src/kernel/time.js';
import { run } from './support.js';

const FILE = `
duration: 700s
regions: { us: { zones: 3 } }
nodes:
  pool: { model: scaling/machine, count: 6 }
  api: { model: service, count: 6, lifecycle: { machines: pool }, params: { operations: [wait 1ms] } }
  controller: { model: scaling/node-controller, params: { machines: pool } }
clients:
  users: { target: api, arrivals: constant(0.1/s), timeout: 1s }
faults: [{ at: 20s, for: 500s, outage: zone(us-a) }]
`;

/** The number of ready pods at each time, in seconds. */
function readyAt(times: readonly number[], set: Record<string, string> = {}, file = FILE) {
  const { readiness } = run(file, set).record.deployments!.find(({ group }) => group === 'api')!;
  return times.map((time) => readiness.findLast(({ at }) => at <= time * SECOND)!.ready);
}

test('D3, D12: pods turn unready after the grace period, and are replaced 300 s after each taint', () => {
  expect(readyAt([59, 76, 359, 390])).toEqual([6, 4, 4, 6]);
});

test('D11: with DoNotSchedule, the pods are pending until the zone returns', () => {
  const set = { 'nodes.api.placement': '{ whenUnsatisfiable: DoNotSchedule }' };
  expect(readyAt([519, 530], set)).toEqual([4, 6]);
});

test('D6: nothing is evicted while all zones are down', () => {
  expect(readyAt([76, 519, 522], { 'faults.0.outage': 'region(us)' })).toEqual([0, 0, 6]);
});

test('without a controller, the pods are replaced at once', () => {
  expect(readyAt([21], {}, FILE.replace(/ {2}controller.*\n/, ''))).toEqual([6]);
});
