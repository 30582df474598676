/** Shrinking does not replace the bug of a design by a bug that shrinking itself introduced. */
import { expect, test } from 'vitest';
import { fewerAttempts } from '../../../src/experiment/hunt/candidates/clients.js';
import { fewerNodes, threeNodes } from '../../../src/experiment/hunt/candidates/nodes.js';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { createCases } from '../../../src/experiment/hunt/generate.js';
import { minimalText, minimise } from '../../../src/experiment/hunt/minimal.js';
import { parsed } from '../../support/evaluated.js';
import { once } from '../../support/once.js';
import { scenarioOf as fileOf } from '../../support/small-scenario.js';
import { explainedRun, models, scenarioOf } from '../explain/chain/explained.js';
import { HASTY } from '../explain/chain/hasty.js';

const signature = 'linearizable(app)';

const shrunk = once(() => {
  const read = parsed(`${HASTY}hunt: { faults: 0..0, network: as-is, workload: as-is }`, {}, models);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return minimise(createCases([read.scenario], read.hunt, models), models, { signature, seeds: ['1'] });
});

test('a reply before the sync does not shrink to a store that never writes to its disk', async () => {
  const { scenario } = shrunk();
  expect(scenario.nodes[0]!.params.logs).toBe(true);
  expect((await explainedRun({ scenario, models })).texts.join()).toContain('before wal is synced');
});

test('control: the default design fails in the same way under the same faults, and only under faults', () => {
  const other = { ...shrunk().scenario, nodes: scenarioOf(HASTY.replace('logs: true', 'logs: false')).nodes };
  expect(runCase(other, models).failures).toMatchObject([{ signature }]);
  expect(runCase({ ...other, faults: [] }, models).failures).toEqual([]);
});

test('fewer attempts are reported in the result and in the file', () => {
  expect(shrunk().minimal.settings).toEqual(['app.attempts from 3 to 1']);
  expect(minimalText(shrunk(), models, { foundBy: 'a test', version: '0', signature })).toContain(
    '# This scenario changes app.attempts from 3 to 1.',
  );
});

test('clients keep their attempts if the failure is a lack of progress', () => {
  expect([...fewerAttempts(scenarioOf(HASTY))]).toHaveLength(2);
  expect([...fewerAttempts(scenarioOf(HASTY.replace(signature, 'progress(app) within 1s')))]).toEqual([]);
});

const replicated = (set: Record<string, string> = {}) =>
  fileOf('consensus/vr-hunt.yaml', {
    'nodes.db.count': '5',
    faults: '[{ at: 1s, for: 1s, crash: db, downMax: 2 }]',
    ...set,
  });

test('crashes stay within the limit of a smaller group, and a group that tolerates none is not tried', () => {
  const limits = [...fewerNodes(replicated(), models)].map(({ scenario }) => [
    scenario.nodes[0]!.count,
    scenario.faults[0]!.action,
  ]);
  expect(limits).toMatchObject([
    [3, { downMax: 1 }],
    [4, { downMax: 1 }],
  ]);
});

test('a group shrinks early only to three nodes, and only for a failure of safety', () => {
  const tried = (set = {}) => [...threeNodes(replicated(set), models)].map(({ what }) => what);
  expect(tried()).toEqual(['db: 3 nodes, not 5']);
  expect(tried({ 'nodes.db.count': '3' })).toEqual([]);
  expect(tried({ expect: '[progress(app) within 1s]' })).toEqual([]);
});

test('a queue that is full because its consumer is slow keeps that consumer', () => {
  const read = parsed(`
duration: 3s
nodes:
  orders: { model: messaging/queue, params: { consumers: billing, queueLimit: 120, overflow: reject-publish } }
  billing: { model: service, params: { operations: [wait 3s] } }
clients: { shop: { target: orders, arrivals: constant(100/s), operations: { publish: 100% }, timeout: 150ms } }
expect: [progress(shop) within 1s]
hunt: { faults: 0..0, network: as-is, workload: as-is }`);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const found = { signature: 'progress(shop) within 1s', seeds: ['1'] };
  const { scenario } = minimise(createCases([read.scenario], read.hunt, models), models, found);
  expect(scenario.nodes.map(({ name }) => name)).toEqual(['orders', 'billing']);
});
