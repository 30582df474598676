/** Garbage collection in a system: its pauses, its CPU, the live heap, faults, and its settings. */
import { describe, expect, test } from 'vitest';
import { estimate } from '../../../src/experiment/predict/estimate/estimate.js';
import { simulateAndFollow } from '../../../src/experiment/run/span-tracing.js';
import { assumptionsOf } from '../../../src/scenario/assumptions.js';
import { extrapolatedHeaps } from '../../../src/scenario/pods/gc-notes.js';
import { printScenario } from '../../../src/scenario/print.js';
import { evaluated, parsed } from '../../support/evaluated.js';
import { MS } from '../../support/scenario.js';
import { models, type Settings } from '../../support/small-scenario.js';

/** The live data does not fit in the old generation, so every 10th request causes a full collection of 150 ms. */
const SERVICE = `
duration: 20s
network: { latency: 0ms }
nodes:
  api:
    model: service
    params: { cores: 1, operations: [ compute 1ms ] }
    runtime:
      memory: { base: 200Mi }
      gc: { like: jvm-serial@17, heap: 256Mi, allocation: 4858Ki }
clients:
  users: { target: api, arrivals: constant(5/s), operations: { write: 100% }, timeout: 5s, history: false }
expect: [ max(users) < 100ms ]
`;
const FULL_MS = 150.5;
const BASE = 'nodes.api.runtime.memory.base';
const GC = 'nodes.api.runtime.gc';

type Run = ReturnType<typeof evaluated>;
const valuesOf = ({ record }: Run, name: string) => record.measures.find(({ key }) => key === name)!.values;
const pausesOf = (run: Run) => valuesOf(run, 'gc-pause').map((ns) => ns / MS);
const mean = (values: readonly number[]) => values.reduce((sum, each) => sum + each, 0) / values.length;

function hopsOf(settings: Settings) {
  const { traced } = simulateAndFollow(
    evaluated(SERVICE, settings).scenario,
    models,
    { seed: '1' },
    'system',
  );
  return Object.fromEntries(traced!.paths[0]!.hops.map(({ hop, mean_ms }) => [hop, mean_ms]));
}

describe('a pause', () => {
  test('delays the request that causes it, and is named in the latency breakdown', () => {
    const run = evaluated(SERVICE);
    expect(mean(pausesOf(run))).toBeCloseTo(FULL_MS, 3);
    expect(run.evaluations[0]!.value! / MS).toBeCloseTo(FULL_MS + 1, 3);
    const hops = hopsOf({});
    expect(hops['garbage collection at api']).toBeCloseTo((FULL_MS * pausesOf(run).length) / 99, 3);
    expect(hops['work at api']).toBeCloseTo(1, 3);
  });

  test('is named for requests that arrive in it, wait for a core, or wait for a response', () => {
    const hops = hopsOf({
      'nodes.db': '{ model: service, params: { cores: unlimited, operations: [ wait 1ms ] } }',
      'nodes.api.params.operations': '[ call db ]',
      'clients.users.arrivals': 'constant(20/s)',
    });
    const total = Object.values(hops).reduce((sum, each) => sum + each);
    expect(total).toBeGreaterThan(20);
    expect(total - hops['garbage collection at api']!).toBeCloseTo(1, 1);
  });

  test('is longer under a CPU limit', () => {
    // 150.5 ms of work need eight quotas of 20 ms, of which the first may be a short wait away from the second.
    for (const ms of pausesOf(evaluated(SERVICE, { 'nodes.api.resources.limits.cpu': '200m' }))) {
      expect(ms).toBeGreaterThan(600);
      expect(ms).toBeLessThan(800);
    }
  });

  test('expires a lease', () => {
    const falseFailovers = (base: string) =>
      evaluated(SERVICE, {
        [BASE]: base,
        'nodes.locks': '{ model: coordination/locks, params: { lease: 500ms, expiryCheck: 20ms } }',
        'nodes.api.count': '2',
        'nodes.api.resources.limits.cpu': '200m',
        'nodes.api.params.operations': '[ { if leader(locks): [ compute 1ms ] } ]',
        'clients.users.balance': 'round-robin',
        expect: '[ mean(api.false-failovers) < 1 ]',
      }).evaluations[0]!.value;
    expect(falseFailovers('200Mi')).toBeGreaterThan(0);
    expect(falseFailovers('100Mi')).toBe(0);
  });

  test('fails health checks', () => {
    const availability = (base: string) =>
      evaluated(SERVICE, {
        [BASE]: base,
        'nodes.lb': `{ model: traffic/load-balancer, params: { upstream: api, check: request, checkInterval: 100ms, fall: 2 } }`,
        'nodes.api.resources.limits.cpu': '200m',
        'clients.users.target': 'lb',
        expect: '[ availability(users) > 99% ]',
      }).evaluations[0]!.value;
    expect(availability('200Mi')).toBeLessThan(0.9);
    expect(availability('100Mi')).toBe(1);
  });
});

describe('a fault', () => {
  // After a restart the heap is empty, so the first collection lasts from 2.2 s to 2.35 s.
  const RESTART = '{ at: 1ms, for: 1ms, crash: api }';
  const withFaults = (fault: string) =>
    evaluated(SERVICE, { duration: '3.5s', faults: `[ ${fault}, ${RESTART} ]` });
  const longestMs = ({ evaluations }: Run) => evaluations[0]!.value! / MS;

  test('that pauses a collecting node outlasts the collection', () => {
    const run = withFaults('{ at: 2.25s, for: 500ms, pause: api }');
    expect(longestMs(run)).toBeCloseTo(551, 3);
    expect(run.record.faults[0]!.affected).toBe(1);
  });

  test('that ends during a collection does not end its pause', () => {
    const run = withFaults('{ at: 2.25s, for: 10ms, pause: api }');
    expect(run.record.faults[0]!.affected).toBe(1);
    expect(longestMs(run)).toBeCloseTo(FULL_MS + 1, 3);
  });

  test('that crashes a collecting node ends the collection, and the next process has an empty heap', () => {
    const faults = `[ { at: 2.25s, for: 10ms, crash: api }, ${RESTART} ]`;
    const run = evaluated(SERVICE, { duration: '5s', faults, expect: '[ availability(users) > 90% ]' });
    expect(pausesOf(run).map(Math.floor)).toEqual([Math.floor(FULL_MS)]);
    expect(run.evaluations[0]!.value).toBe(23 / 24);
  });
});

describe('the live heap', () => {
  const G1 = { [GC]: '{ like: jvm-g1@17, heap: 256Mi, allocation: 20Mi }', [BASE]: '50Mi' };
  const killsOf = ({ record }: Run) => record.pods!.flatMap(({ kills }) => kills.map(({ cause }) => cause));

  test('grows with a backlog, which raises the cost of collection', () => {
    const shareWith = (wait: string) => {
      const operations = `[ compute 5ms, wait ${wait} ]`;
      const more = {
        'nodes.api.runtime.memory.perRequest': '5Mi',
        'nodes.api.params.operations': operations,
      };
      return mean(valuesOf(evaluated(SERVICE, { ...G1, ...more }), 'gc-cpu'));
    };
    expect(shareWith('1ms')).toBeLessThan(0.05);
    expect(shareWith('4s')).toBeGreaterThan(0.4);
  });

  test('grows with a leak, until the process is killed', () => {
    const leaking = (leak: string) => evaluated(SERVICE, { ...G1, 'nodes.api.runtime.memory.leak': leak });
    expect(killsOf(leaking('12Mi/s'))).toEqual(['heap']);
    expect(killsOf(leaking('9Mi/s'))).toEqual([]);
  });

  test('counts against the memory limit together with its garbage', () => {
    const limited = (memory: string) =>
      evaluated(SERVICE, { ...G1, 'nodes.api.resources.limits.memory': memory });
    expect(killsOf(limited('200Mi'))).toContain('limit');
    expect(killsOf(limited('310Mi'))).toEqual([]);
  });
});

test('an estimate counts the CPU time against the limit, and the pauses against the cores', () => {
  const utilisations = (base: string) => {
    const { scenario, record } = evaluated(SERVICE, {
      [BASE]: base,
      duration: '100s',
      'nodes.api.resources.limits.cpu': '2',
    });
    const { resources } = estimate(scenario, models, { utilisation: 0.7, nodeAvailability: 0.999 });
    const of = (name: string) => resources.find(({ resource }) => resource === name)!.utilisation;
    const { busy, time } = record.meters.find(({ name }) => name === 'CPU limit')!;
    return { limit: of('CPU limit'), cores: of('cores'), simulated: busy / time };
  };
  const full = utilisations('200Mi');
  const roomy = utilisations('100Mi');
  expect(full.limit / full.simulated).toBeCloseTo(1, 1);
  expect(full.cores / (2 * full.simulated)).toBeCloseTo(1, 1);
  expect(full.cores).toBeGreaterThan(10 * roomy.cores);
});

test('an idle node causes no events', () => {
  const eventsIn = (duration: string) =>
    evaluated(SERVICE, { duration, 'clients.users.until': '3s' }).record.events;
  expect(eventsIn('1h')).toBe(eventsIn('10s'));
});

describe('the settings', () => {
  test('are printed and read back', () => {
    const { scenario } = evaluated(SERVICE, { duration: '1s', [`${GC}.kept`]: '2.5%' });
    const again = parsed(printScenario(scenario, models));
    expect(again.ok && again.scenario.nodes[0]!.runtime).toEqual(scenario.nodes[0]!.runtime);
  });

  test('count as approximated with a heap far above the measured one, and always name what they leave out', () => {
    const scenarioWith = (heap: string) =>
      evaluated(SERVICE, { duration: '1s', [`${GC}.heap`]: heap }).scenario;
    expect(extrapolatedHeaps(scenarioWith('8Gi'))).toHaveLength(1);
    expect(extrapolatedHeaps(scenarioWith('512Mi'))).toEqual([]);
    expect(assumptionsOf({ scenario: scenarioWith('512Mi'), models }).at(-1)).toMatchObject({
      topic: 'jvm-serial@17',
      isOmission: true,
    });
  });

  test.each([
    [GC, '{ like: zgc, heap: 1Gi, allocation: 1Ki }', `${GC}.like`],
    [GC, '{ like: node@20, allocation: 1Ki }', `${GC}.heap`],
    [GC, '{ like: jvm-g1@17, allocation: 1Ki }', `${GC}.heap`],
    [GC, '{ like: jvm-g1@17, heap: 1Gi }', `${GC}.allocation`],
    [`${GC}.heap`, '200Mi', `${GC}.heap`],
    [`${GC}.heap`, '256m', `${GC}.heap`],
    [`${GC}.allocation`, '0', `${GC}.allocation`],
    ['nodes.api.runtime', '{ gc: { like: node, heap: 1Gi, allocation: 1Ki } }', GC],
  ])('%s: %s is refused', (path, value, at) => {
    const read = parsed(SERVICE, { [path]: value });
    expect(read.ok ? [] : read.problems.map((problem) => problem.path)).toEqual([at]);
  });
});
