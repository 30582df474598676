import { expect, test } from 'vitest';
import { runOne } from '../../../src/experiment/run-one.js';
import { loadScenario } from '../../../src/host/testing/load.js';

test.each([
  ['lin-kv', 'pass'],
  ['seq-kv', 'fail'],
  ['lww-kv', 'fail'],
])('the verdict of a counter on %s is %s', (store, verdict) => {
  const loaded = loadScenario('scenarios/programs/services.yaml', { set: { 'nodes.n.env.STORE': store } });
  const runs = ['1', '2', '3', '4', '5'].map((seed) => runOne(loaded.scenario, loaded.models, seed).summary);
  const verdicts = new Set(runs.flatMap(({ evaluations }) => evaluations.map((each) => each.verdict)));
  expect(verdicts).toEqual(new Set(['pass', verdict]));
});
