/** Failures that need a random network shrink to a few explicit operations and faults, which a file reproduces. */
import { describe, expect, test } from 'vitest';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { explicit } from '../../../src/experiment/hunt/explicit.js';
import { minimalText, minimise } from '../../../src/experiment/hunt/minimal.js';
import type { Models } from '../../../src/experiment/run/simulate.js';
import { parseScenario } from '../../../src/host/builtin.js';
import { assertHolds, loadScenario } from '../../../src/host/testing/index.js';
import { combineDigests } from '../../../src/kernel/digest.js';
import { huntingOf } from '../../../src/scenario/read/hunt.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { fileOf, messageOf, OUT } from '../../host/testing/register.js';
import { effort } from '../../support/effort.js';
import { models as builtin, scenarioOf } from '../../support/small-scenario.js';
import { type Bug, PAXOS, paxos } from './paxos.js';

const AGREEMENT = 'invariant(db): agreement';

const modelsWith = (bug: Bug): Models => new Map([['./paxos.js', paxos(bug)]]);

function parsed(text: string, models: Models, set: Record<string, string> = {}): Scenario {
  const settings = Object.entries(set).map(([path, value]) => ({ path, value }));
  const read = parseScenario(text, { file: 'paxos.yaml', models, settings });
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

const signaturesOf = (scenario: Scenario, models: Models) =>
  runCase(scenario, models).failures.map(({ signature }) => signature);

/** The scenario with the first seed that violates agreement. */
function failing(scenario: Scenario, models: Models): Scenario {
  for (let seed = 1; seed <= 5000; seed++)
    if (signaturesOf({ ...scenario, seed: String(seed) }, models).includes(AGREEMENT))
      return { ...scenario, seed: String(seed) };
  throw new Error('no seed fails');
}

/** Shrinks as `hunt --as-is` does, checks that the file reproduces the failure, and returns the file's scenario. */
function minimalOf(scenario: Scenario, models: Models) {
  const nothing = { faults: { min: 0, max: 0 }, network: false, workload: false };
  const cases = { variants: [scenario], hunting: { ...huntingOf(scenario), ...nothing } };
  const minimised = minimise(cases, models, {
    signature: AGREEMENT,
    seeds: [failing(scenario, models).seed],
  });
  const read = parsed(
    minimalText(minimised, models, { foundBy: '', version: '', signature: AGREEMENT }),
    models,
  );
  const outcome = runCase(read, models);
  expect(outcome.failures.map(({ signature }) => signature)).toEqual([AGREEMENT]);
  expect(combineDigests([outcome.digest])).toBe(minimised.minimal.digest);
  expect(outcome.faults.filter(({ hit }) => !hit)).toEqual([]);
  expect(outcome.operations).toBeLessThanOrEqual(10);
  expect(read.faults.length).toBeLessThanOrEqual(10);
  expect(read.network).toMatchObject({ latency: { kind: 'constant' }, loss: 0, duplicate: 0 });
  return read;
}

describe('Paxos whose acceptors keep their promise when they accept', () => {
  const models = modelsWith('accept keeps the promise');
  const random = parsed(PAXOS, models);

  test('shrinks to a few faults, without which it passes, and with which correct Paxos passes', () => {
    const minimal = minimalOf(random, models);
    expect(signaturesOf({ ...minimal, faults: [] }, models)).toEqual([]);
    expect(signaturesOf(minimal, modelsWith('none'))).toEqual([]);
  });

  test.runIf(effort(false, true))('is made explicit in several regions too', () => {
    const regions = '{ us: { rtt: { eu: 40ms } }, eu: {} }';
    const set = { regions, 'nodes.db.placement': '[us, eu]', 'clients.app.placement': 'us' };
    const minimal = minimalOf(
      parsed(PAXOS, models, { ...set, 'network.latency': 'uniform(1ms, 30ms)' }),
      models,
    );
    expect(signaturesOf(minimal, modelsWith('none'))).toEqual([]);
  });

  test('keeps its random form if shrinking is stopped early', () => {
    const scenario = failing(random, models);
    const options = { goOn: (tried: number) => tried < 3, isSame: () => true };
    const shrunk = explicit({ scenario, tried: 0, finished: true }, models, AGREEMENT, options);
    expect(shrunk).toEqual({ scenario, tried: 3, finished: false });
  });

  test('is made explicit by assertHolds too', () => {
    const text = `${PAXOS}hunt: { faults: 0..0, network: as-is, workload: as-is }\n`;
    const loaded = loadScenario(fileOf('paxos', text), { models: Object.fromEntries(models) });
    expect(messageOf(() => assertHolds(loaded, { runs: 5000, out: OUT }))).toMatch(
      /(hold|drop)-next\s+db\/\d\s+\(from:/,
    );
  });
});

test('a duplicate that the failure needs becomes a fault, and no message is lost if none was', () => {
  const models = modelsWith('duplicates count');
  const set = { 'network.loss': '0%', 'network.duplicate': '30%', 'nodes.db.count': '5', duration: '1s' };
  const minimal = minimalOf(parsed(PAXOS, models, set), models);
  expect(minimal.faults.some(({ text }) => text.includes('copy'))).toBe(true);
  expect(minimal.faults.filter(({ action }) => !action.kind.startsWith('hold'))).toEqual([]);
  expect(signaturesOf(minimal, modelsWith('none'))).toEqual([]);
});

// This search takes as long as all the others together.
test.runIf(effort(false, true))('a protocol with random election timeouts shrinks too', () => {
  const set = {
    'network.latency': 'uniform(1ms, 300ms)',
    'network.loss': '30%',
    'clients.app.arrivals': 'poisson(20/s)',
  };
  minimalOf(
    scenarioOf('consensus/vr-hunt.yaml', { ...set, 'nodes.db.params.flaw': 'state-transfer' }),
    builtin,
  );
});

test('a case with a perfect network and few operations is kept without trying any other', () => {
  const models = modelsWith('none');
  const set = { 'network.loss': '0%', 'network.latency': '1ms', 'clients.app.maxOperations': '6' };
  const shrunk = { scenario: parsed(PAXOS, models, set), tried: 7, finished: true };
  expect(explicit(shrunk, models, AGREEMENT, { isSame: () => true })).toBe(shrunk);
});

test('shrinking that is stopped after any number of runs has no more faults or operations than the original', () => {
  const models = modelsWith('accept keeps the promise');
  const scenario = failing(parsed(PAXOS, models), models);
  const nothing = { faults: { min: 0, max: 0 }, network: false, workload: false };
  const cases = { variants: [scenario], hunting: { ...huntingOf(scenario), ...nothing } };
  const stoppedAt = (limit: number) =>
    minimise(
      cases,
      models,
      { signature: AGREEMENT, seeds: [scenario.seed] },
      { goOn: (tried) => tried < limit },
    ).minimal;
  const whole = stoppedAt(Infinity);
  // Control: the explicit form of this case has more faults than the original.
  expect(whole.after.faults).toBeGreaterThan(whole.before.faults);
  for (let limit = whole.tried - 1; limit > 0; limit = Math.floor(effort(0.6, 0.98) * limit)) {
    const { before, after, finished } = stoppedAt(limit);
    expect(finished).toBe(false);
    expect(after.faults).toBeLessThanOrEqual(before.faults);
    expect(after.operations).toBeLessThanOrEqual(before.operations);
  }
});
