/** The memory of entries and of buffered traces, against arithmetic. */
import { describe, expect, test } from 'vitest';
import { printScenario } from '../../../src/scenario/print.js';
import { evaluated, parsed } from '../../support/evaluated.js';
import { models, type Settings, textOf } from '../../support/small-scenario.js';

const MI = 2 ** 20;
const podOf = (text: string, settings: Settings) => evaluated(text, settings).record.pods![0]!;

describe('the entries of a node', () => {
  const TEN_KEYS = `
duration: 3s
nodes: { it: { model: caching/cache, runtime: { memory: { base: 100Mi } } } }
clients: { users: { target: it, arrivals: constant(50/s), operations: { write: 100% }, keys: uniform(10) } }
`;
  const PER_ENTRY = { 'nodes.it.runtime.memory.perEntry': '1Mi' };
  const bytesOf = (settings: Settings) => podOf(TEN_KEYS, settings).memory!.peak_bytes - 100 * MI;

  test.each(['caching/cache', 'database', 'consensus/raft', 'replication/leaderless'])(
    'count once per key in %s',
    (model) => {
      expect(bytesOf({ ...PER_ENTRY, 'nodes.it.model': model })).toBe(10 * MI);
    },
  );

  test('take the size of their values by default, and nothing in a model without that size', () => {
    expect(bytesOf({ 'nodes.it.params.valueSize': '2MB' })).toBe(10 * 2e6);
    expect(bytesOf({ 'nodes.it.model': 'database' })).toBe(0);
  });

  test('include those of a warm cache that the run never uses', () => {
    const many = {
      'clients.users.keys': 'uniform(5000)',
      'clients.users.operations': '{ read: 100% }',
      'nodes.db': '{ model: database }',
      'nodes.it.params.upstream': 'db',
    };
    expect(bytesOf({ ...PER_ENTRY, ...many })).toBe(5000 * MI);
  });

  test('keep their size when the scenario is printed, and are refused for a service', () => {
    const { scenario } = evaluated(TEN_KEYS, PER_ENTRY);
    expect(printScenario(scenario, models)).toContain('perEntry: 1Mi');
    expect(parsed(TEN_KEYS, { ...PER_ENTRY, 'nodes.it.model': 'service' }).ok).toBe(false);
  });
});

describe('a user id in a label', () => {
  const text = textOf('capacity/label-cardinality.yaml');
  const KEY = 100 * 2600;
  const UNLIMITED = { 'nodes.metrics.params.capacity': 'unlimited' };

  test('kills the server when the distinct keys fill its memory', () => {
    const [kill] = podOf(text, { ...UNLIMITED, duration: '80s' }).kills;
    const fit = Math.floor(((1024 - 200) * MI) / KEY);
    expect(kill!.entries!.count).toBe(fit + 1);
    // Each of the 19,800 keys that no route uses appears at a rate of 1 in 200 s. The standard deviation is 0.6 s.
    expect(Math.abs(kill!.time_s - (30 - 200 * Math.log(1 - (fit - 200) / 19_800)))).toBeLessThan(2);
  });

  test('needs memory only for the active keys, and for at most a tenth more that have just expired', () => {
    const { memory } = podOf(text, { ...UNLIMITED, 'nodes.metrics.resources.limits.memory': '4Gi' });
    const ratio = (memory!.peak_bytes - 200 * MI) / KEY / (200 + 19_800 * (1 - Math.exp(-0.3)));
    expect(ratio).toBeGreaterThan(0.97);
    expect(ratio).toBeLessThan(1 / 0.9 + 0.03);
  });

  test('is held to a budget that drops new series', () => {
    const { pods, counters } = evaluated(text, { duration: '80s' }).record;
    expect(pods![0]).toMatchObject({ restarts: 0, memory: { peak_bytes: 200 * MI + 2500 * KEY } });
    expect(counters.find(({ name }) => name === 'refused')!.value).toBeGreaterThan(1000);
  });
});

test('the buffer of a tail sampler follows Little’s law during an error storm', () => {
  const during = (threads: number) =>
    evaluated(textOf('capacity/tail-sampler.yaml'), {
      warmUp: '35s',
      duration: '80s',
      'nodes.sampler.params.threads': String(threads),
      expect: '[utilisation(sampler.threads) < 100%, availability(storm) > 99%]',
    }).evaluations;
  const held = 50 * 10 + 100 * 12;
  const [used, kept] = during(2000);
  expect((2000 * used!.value!) / held).toBeCloseTo(1, 1);
  expect(kept!.verdict).toBe('pass');
  // A full buffer admits the share of the traces for which it has places.
  expect(during(1000)[1]).toMatchObject({ verdict: 'fail', value: expect.closeTo(1000 / held, 1) });
});
