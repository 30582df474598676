/**
 * Each scenario of `scenarios/sql` fails under conditions that provoke its bug, and its corrected version passes under the
 * same conditions. `npm run campaign -- postgres` checks that hunts find such conditions by themselves.
 */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { subjectOf } from '../../../src/experiment/explain/chain/subject.js';
import { replayChain } from '../../../src/experiment/explain/chain.js';
import { DESIGN_PASSES } from '../../../src/experiment/hunt/candidates.js';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { shrink } from '../../../src/experiment/hunt/shrink.js';
import { evaluateRuns } from '../../../src/host/testing/evaluate.js';
import { loadScenario } from '../../../src/host/testing/load.js';
import { runScenario } from '../../../src/host/testing/run.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { ROOT } from '../../support/repository.js';
import { BUGS } from './bugs.js';

type Settings = Readonly<Record<string, string>>;

const CONTENDED: Settings = {
  'network.latency': 'exponential(3ms)',
  'clients.app.arrivals': 'poisson(150/s)',
  'clients.app.until': '250ms',
};

const CONDITIONS: Readonly<Record<(typeof BUGS)[number]['name'], Settings>> = {
  'lost-update': { ...CONTENDED, 'clients.app.keys': 'uniform(1)' },
  'write-skew': { ...CONTENDED, 'clients.app.keys': 'uniform(2)' },
  'check-then-insert': { ...CONTENDED, 'clients.app.keys': 'uniform(8)' },
  'double-charge': { faults: '[{ at: 0s, for: 1s, reset: web, share: 5% }]' },
  outbox: { ...CONTENDED, 'network.latency': 'exponential(8ms)', duration: '3s' },
  // A read and its ROLLBACK time out during the pause. The crash closes the connection of the later insert.
  'query-timeout': {
    duration: '3s',
    'nodes.web.count': '1',
    faults: '[{ at: 150ms, for: 1200ms, pause: db }, { at: 1600ms, for: 100ms, crash: web }]',
    'clients.app': `{ target: web, driver: ./shared/driver.ts, timeout: 2s, schedule: [
      { at: 100ms, client: 1, f: add, key: 0, value: 1 }, { at: 200ms, client: 1, f: read, key: 0 },
      { at: 1500ms, client: 1, f: add, key: 0, value: 2 }, { at: 2500ms, client: 1, f: read, key: 0 }] }`,
  },
};

/** The statements without which a bug cannot be seen. They are listed even if the run is not shrunk. */
const DECISIVE: Partial<Record<keyof typeof CONDITIONS, RegExp>> = {
  outbox: /INSERT INTO outbox.*COMMIT.*FROM outbox WHERE id >/s,
  'query-timeout': /BEGIN.*INSERT INTO comments.*ends add.*rolled back/s,
};

/** A race needs luck, so the test tries several seeds. */
const SEEDS = ['1', '2', '3', '4', '5', '6', '7', '8'];

test.each(BUGS)('$name fails, and passes with $fix', ({ name, file, failure, fix }) => {
  function outcomeOf(seed: string, more: Settings = {}) {
    const { scenario, models } = loadScenario(join(ROOT, file), { set: { ...CONDITIONS[name], ...more } });
    return runCase({ ...scenario, seed }, models);
  }
  const seed = SEEDS.find((each) =>
    outcomeOf(each).failures.some(({ explanation }) => failure.test(explanation)),
  );
  expect(seed).toBeDefined();
  if (DECISIVE[name]) {
    const { scenario, models } = loadScenario(join(ROOT, file), { set: CONDITIONS[name] });
    const run = runScenario({ scenario: { ...scenario, seed: seed! }, models });
    const { evaluation } = evaluateRuns([run], scenario.expect[0]!);
    const subject = subjectOf(scenario.expect, [evaluation], run.record)!;
    const kept = replayChain(run.scenario, models, run.record, subject);
    expect(kept.map(({ text }) => text).join('\n')).toMatch(DECISIVE[name]);
  }
  const { failures, unknown, expectations } = outcomeOf(seed!, Object.fromEntries([fix.split('=')]));
  expect([failures, unknown]).toEqual([[], undefined]);
  expect(expectations[0]!.checked).toBeGreaterThan(0);
});

test('a case in which no read returns a comment has nothing to check, which leaves a hunt undecided only if all do', () => {
  const set = { 'clients.app.operations': '{ add: 100% }', 'clients.app.maxOperations': '2' };
  const { scenario, models } = loadScenario(join(ROOT, 'scenarios/sql/query-timeout.yaml'), { set });
  expect(runCase(scenario, models)).toMatchObject({ unknown: undefined, expectations: [{ checked: 0 }] });
});

test('shrinking removes operations before it simplifies faults, and never returns to the whole workload or another schema', () => {
  const faults = '[{ at: 0s, for: 1s, pause: db }, { at: 1s, for: 1s, crash: relay }]';
  const { scenario, models } = loadScenario(join(ROOT, 'scenarios/sql/outbox.yaml'), { set: { faults } });
  const large: Scenario[] = [];
  const fails = (candidate: Scenario) => {
    const { maxOperations = 0 } = candidate.clients[0] ?? {};
    const isChanged = candidate.faults.some(
      (fault) => !scenario.faults.some(({ text }) => text === fault.text),
    );
    if (maxOperations > 10 && isChanged) large.push(candidate);
    return maxOperations >= 10 && candidate.faults.length === 2;
  };
  expect(shrink(scenario, fails, { models }).scenario.clients[0]!.maxOperations).toBe(10);
  expect(large).toEqual([]);
  const designs = DESIGN_PASSES.flatMap(({ propose }) => [...propose(scenario, { models })]);
  expect(designs.filter(({ what }) => what.includes('schema'))).toEqual([]);
});
