/** Flaws that show only if a smaller fault coincides with a failover, in a protocol that spans two groups. */
import { describe, expect, test } from 'vitest';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { defaultSeedsOf } from '../../../src/experiment/hunt/default-seeds.js';
import { createCases, generateScenario } from '../../../src/experiment/hunt/generate.js';
import { minimise } from '../../../src/experiment/hunt/minimal.js';
import { partsToExercise } from '../../../src/experiment/hunt/unexercised-parts.js';
import { parseScenario } from '../../../src/host/builtin.js';
import { contradictionsIn } from '../../../src/scenario/never.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { models as builtin } from '../../support/small-scenario.js';
import { explainedRun } from '../explain/chain/explained.js';
import { arbiter, type Flaw, store } from './primary-backup.js';

const MS = 1e6;
const models = new Map([...builtin, ['./arbiter.js', arbiter], ['./store.js', store]]);

const STEADY =
  '{ count: 4, target: lb, arrivals: poisson(40/s), operations: { read: 50%, write: 50% }, keys: uniform(2) }';

function load(flaw: Flaw, { app = STEADY, faults = '[]', never = '[clock]', network = '{}' } = {}) {
  const text = `duration: 5s
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: store } }
  store: { model: ./store.js, count: 2, params: { peer: arbiter, flaw: ${flaw} }, disk: { sync: 2ms } }
  arbiter: { model: ./arbiter.js, params: { peer: store, flaw: ${flaw} }, disk: { sync: 2ms }, never: ${never} }
clients: { app: ${app} }
network: ${network}
faults: ${faults}
expect: [ linearizable(app) ]`;
  const parsed = parseScenario(text, { file: 'a.yaml', models });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return { scenario: parsed.scenario, cases: () => createCases([parsed.scenario], parsed.hunt, models) };
}

const hasFailover = ({ faults }: Scenario) =>
  faults.some(({ text }) => /^partition split\(store.*others/.test(text));

/** The scenarios of a default hunt that have a failover. */
function* failoversOf(cases: ReturnType<typeof createCases>): Iterable<Scenario> {
  for (let seed = 1; seed <= defaultSeedsOf(cases, models); seed++) {
    const scenario = generateScenario(cases, models, String(seed));
    if (hasFailover(scenario)) yield scenario;
  }
}

function firstFailure(cases: ReturnType<typeof createCases>, runsMax = Infinity): Scenario | undefined {
  let runs = 0;
  for (const scenario of failoversOf(cases)) {
    if (runCase(scenario, models).failures.length > 0) return scenario;
    if (++runs === runsMax) break;
  }
  return undefined;
}

describe('the trial runs', () => {
  const { groups } = load('none').cases().probeResults!;
  const [ofStore, ofArbiter] = ['store', 'arbiter'].map(
    (name) => groups.find(({ group }) => group === name)!,
  );

  test('measure a timeout that no timer reveals', () => {
    expect(ofStore!.timers).toEqual([50 * MS]);
    // The arbiter waits for 400 ms after the last heartbeat, which may be up to 50 ms before the cut.
    expect(ofStore!.reaction).toBeGreaterThan(350 * MS);
    expect(ofStore!.reaction).toBeLessThan(500 * MS);
  });

  test('measure none for a single node', () => {
    expect(ofArbiter!.reaction).toBeUndefined();
  });
});

describe('a default hunt', () => {
  test.each(['ack-before-sync', 'lease-from-receipt', 'restart-forgets-lease'] as const)(
    'finds %s',
    (flaw) => {
      expect(firstFailure(load(flaw).cases())).toBeDefined();
    },
  );

  test('finds nothing in the correct protocol', () => {
    expect(firstFailure(load('none').cases(), 300)).toBeUndefined();
  });

  test('forces failovers without crashing a group that never crashes', () => {
    const all = [...failoversOf(load('none', { never: '[crash]' }).cases())];
    expect(all.length).toBeGreaterThan(100);
    expect(all.filter((scenario) => contradictionsIn(scenario) > 0)).toEqual([]);
  });

  test('keeps the parameters that connect the groups when it shrinks a failure', () => {
    const cases = load('restart-forgets-lease').cases();
    const found = { signature: 'linearizable(app)', seeds: [firstFailure(cases)!.seed] };
    const { settings = [] } = minimise(cases, models, found).minimal;
    expect(settings.filter((text) => text.includes('.peer'))).toEqual([]);
  });
});

test('the steps of a stale read show the late lease and the takeover', async () => {
  const app = `{ target: lb, schedule: [ { at: 1550ms, f: read, key: 0 }, { at: 1600ms, f: write, key: 0, value: 7 }, { at: 1800ms, f: read, key: 0 } ] }`;
  const faults = `[ { at: 940ms, for: 800ms, hold-next: store/1, message: view }, { at: 1s, partition: "one-way(store/1, arbiter)" }, { at: 1s, partition: "split(store/1, store/2)" } ]`;
  const { chain } = await explainedRun({
    scenario: load('lease-from-receipt', { app, faults }).scenario,
    models,
  });
  const texts = chain.map(({ text }) => text);
  expect(texts).toContainEqual(expect.stringMatching(/^store\/1 receives view .*delayed by .*leaseUntil/));
  expect(texts).toContainEqual(expect.stringMatching(/^store\/2 receives view .*isPrimary false → true/));
});

test('a hunt says that it duplicates no message of the protocol, unless the network does', () => {
  const spared = (network: string) =>
    partsToExercise(load('none', { network }).cases(), models).flatMap(({ group, why }) =>
      why === 'network' ? group : [],
    );
  expect([spared('{}'), spared('{ duplicate: 1% }')]).toEqual([['store', 'arbiter'], []]);
});

test('a hunt states the limit on clock drift that the models assume', () => {
  const parts = partsToExercise(load('none').cases(), models).filter(({ kind }) => kind === 'assumption');
  expect(parts.map(({ group, name }) => `${group}.${name}`)).toEqual([
    'store.clockDriftMax = 1%',
    'arbiter.clockDriftMax = 1%',
  ]);
});
