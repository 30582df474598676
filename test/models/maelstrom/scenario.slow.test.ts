import { expect, test } from 'vitest';
import { loadScenario, runScenario } from '../../../src/host/testing/index.js';

test.each([
  ['lin-kv', 'pass'],
  ['seq-kv', 'fail'],
  ['lww-kv', 'fail'],
])('the verdict of a counter on %s is %s', (store, verdict) => {
  const loaded = loadScenario('scenarios/programs/services.yaml', { set: { 'nodes.n.env.STORE': store } });
  expect(runScenario(loaded, { runs: 5 }).verdict).toBe(verdict);
});
