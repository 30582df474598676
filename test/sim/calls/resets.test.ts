/** The callers of a killed process get a connection reset. A lost machine and a partitioned peer are silent. */
import { describe, expect, test } from 'vitest';
import { generateScenario } from '../../../src/experiment/hunt/generate.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { casesOf } from '../../experiment/hunt/generate-support.js';
import { evaluated } from '../../support/evaluated.js';
import { MS } from '../../support/scenario.js';
import { models } from '../../support/small-scenario.js';

const API = { model: 'service', params: { operations: 'wait 500ms' } };

/** One request is sent at 1 s. It arrives at 1010 ms, is answered at 1510 ms, and times out at 2 s. */
function ending(faults: readonly object[], nodes: object = { api: API }) {
  const app = {
    target: 'api',
    arrivals: 'closed(think=1s)',
    maxOperations: 1,
    operations: { write: '100%' },
    timeout: '1s',
    attempts: 1,
    history: true,
  };
  const tree = {
    duration: '3s',
    warmUp: '0s',
    network: { latency: '10ms' },
    nodes,
    clients: { app },
    faults,
  };
  const { outcome, completedAt } = evaluated(JSON.stringify(tree)).record.clients[0]!.operations[0]!;
  return [outcome, completedAt! / MS];
}

const crashAt = (at: string, crash = 'api') => ({ at, crash });
const TIMED_OUT = ['info', 2000];

describe('a killed process', () => {
  test('resets a request that it holds, after the network delay', () => {
    expect(ending([])).toEqual(['ok', 1520]);
    expect(ending([crashAt('1200ms')])).toEqual(['info', 1210]);
  });

  test('resets a request that arrived while it was paused', () => {
    expect(ending([{ at: '900ms', pause: 'api' }, crashAt('1200ms')])).toEqual(['info', 1210]);
  });

  test('refuses a request that is on its way, and serves it if it has restarted by then', () => {
    expect(ending([crashAt('1005ms')])).toEqual(['fail', 1020]);
    expect(ending([{ ...crashAt('1002ms'), for: '1ms' }])).toEqual(['ok', 1520]);
  });

  test('does not reset a request whose response is on its way', () => {
    const slow = { at: '1500ms', for: '15ms', degrade: 'api', latency: '100ms' };
    expect(ending([slow, crashAt('1520ms')])).toEqual(['ok', 1610]);
  });

  test('resets its requests when its version crashes', () => {
    const api = { ...API, versions: { v2: { crashAfter: '1s' } } };
    const params = { group: 'api', version: 'v2', at: '100ms', strategy: 'config', propagation: '100ms' };
    expect(ending([], { api, deploy: { model: 'releases/rollout', params } })).toEqual(['info', 1210]);
  });
});

describe('the caller waits for its timeout', () => {
  test('after an outage', () => {
    expect(ending([{ at: '1200ms', outage: 'api' }])).toEqual(TIMED_OUT);
  });

  test('if a partition drops the reset', () => {
    expect(ending([{ at: '1100ms', partition: 'split(api, app)' }, crashAt('1200ms')])).toEqual(TIMED_OUT);
  });

  const hosted = {
    api: { ...API, lifecycle: { machines: 'pool', start: '0s', discovery: '200ms' } },
    pool: { model: 'scaling/machine' },
  };
  const controller = { model: 'scaling/node-controller', params: { machines: 'pool' } };

  test.each([
    ['replaced at once', hosted],
    ['watched by a controller', { ...hosted, controller }],
  ])('if the machine is lost, and its pods are %s', (_, nodes) => {
    expect(ending([crashAt('1200ms')], nodes)).toEqual(['info', 1210]);
    expect(ending([crashAt('1200ms', 'pool')], nodes)).toEqual(TIMED_OUT);
    expect(ending([crashAt('950ms', 'pool')], nodes)).toEqual(TIMED_OUT);
    expect(ending([{ ...crashAt('100ms', 'pool'), for: '100ms' }], nodes)).toEqual(['ok', 1520]);
  });
});

test('a default hunt generates crashes that reset requests, and crashes that are silent', () => {
  const app = { target: 'api', arrivals: 'constant(10/s)', timeout: '1s', attempts: 1, history: true };
  const { scenario } = evaluated(JSON.stringify({ duration: '5s', nodes: { api: API }, clients: { app } }));
  const cases = casesOf(scenario, { workload: false });
  const errors: unknown[] = [];
  for (let seed = 1; seed <= 200; seed++) {
    const generated = generateScenario(cases, models, String(seed));
    const { record } = simulate(generated, models, { seed: String(seed) });
    const { from } = record.faults.find(({ kind, affected }) => kind === 'crash' && affected > 0) ?? {};
    // The last request that the node is likely to hold at the crash.
    const held = record.clients[0]!.operations.findLast(({ invokedAt }) => invokedAt < from! - 100 * MS);
    if (held?.outcome === 'info') errors.push(held.error);
  }
  expect(new Set(errors)).toEqual(new Set(['connection reset', 'timeout']));
});
