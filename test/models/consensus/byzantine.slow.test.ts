/** Raft and PBFT with twins, and their cost by arithmetic. `npm run campaign -- pbft` hunts 20,000 seeds. */
import { expect, test } from 'vitest';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { generateScenario } from '../../../src/experiment/hunt/generate.js';
import { casesOf } from '../../experiment/hunt/systems.js';
import { evaluated } from '../../support/evaluated.js';
import { models, scenarioOf, textOf } from '../../support/small-scenario.js';

const TWINS = 'consensus/byzantine-twins.yaml';

test.each([
  ['PBFT with one twin', []],
  ['PBFT with two twins', ['invariant(db): agreement', 'linearizable(app)']],
  ['Raft with one twin', ['invariant(db): log-matching', 'linearizable(app)']],
])('%s violates %j', (system, violated) => {
  const { failures } = runCase(scenarioOf(TWINS, { system }), models);
  expect(failures.map(({ signature }) => signature)).toEqual(
    violated.length === 0 ? [] : expect.arrayContaining(violated),
  );
});

test.each([1, 2, 3])('Raft does not blame honest nodes for a twin db/%i that behaves correctly', (node) => {
  const faults = `[{ at: 0s, for: 1ms, twin: db/${node}, with: app }, { at: 1s, for: 1s, crash: leader(db) }]`;
  const settings = { faults, duration: '3s', 'nodes.db.model': 'consensus/raft', 'nodes.db.params': '{}' };
  expect(evaluated(textOf('consensus/vr-hunt.yaml'), settings).verdicts).toEqual(['pass', 'pass']);
});

test('a hunt of PBFT has exactly one twin in each seed, and finds no failure', () => {
  const cases = casesOf(textOf('consensus/pbft-hunt.yaml'));
  for (let seed = 1; seed <= 15; seed++) {
    const scenario = generateScenario(cases, models, String(seed));
    const twins = scenario.faults.flatMap(({ action }) => (action.kind === 'twin' ? action.nodes : []));
    expect([...new Set(twins)]).toMatchObject([{ kind: 'node' }]);
    expect(runCase(scenario, models).failures).toEqual([]);
  }
});

test.each([
  ['db/1', 'pass'],
  ['[db/1, db/2]', 'fail'],
])('if PBFT loses %s for good, progress has the verdict %s', (nodes, verdict) => {
  const settings = {
    faults: `[{ at: 1s, crash: ${nodes} }]`,
    hunt: '{}',
    expect: '[progress(app) within 500ms, linearizable(app)]',
  };
  expect(evaluated(textOf('consensus/pbft-hunt.yaml'), settings).verdicts).toEqual([verdict, 'pass']);
});

// One message more or less per request is outside the bounds.
test.each([1, 2, 3])(
  'with f = %i, PBFT takes five message delays, and 2n(n - 1) messages and its checkpoints',
  (f) => {
    const n = 3 * f + 1;
    const messages = n * (n - 1) * (2 + 1 / 100);
    const bounds = [
      `mean(db.messages) > ${messages - 0.5}`,
      `mean(db.messages) < ${messages + 0.5}`,
      // The primary first spends its service time of 0.1 ms.
      'p50(app) > 5ms',
      'p50(app) < 5.2ms',
    ];
    const settings = { protocol: `PBFT f=${f}`, duration: '2s', expect: JSON.stringify(bounds) };
    expect(evaluated(textOf('consensus/byzantine-cost.yaml'), settings).verdicts).toEqual(
      bounds.map(() => 'pass'),
    );
  },
);
