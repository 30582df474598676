/** The utilisation that `estimate` calculates must agree with the utilisation in a run of the same design. */
import { expect, test } from 'vitest';
import { resourcesIn } from '../../../../src/analysis/metrics/resource.js';
import { estimated } from '../../../generator/estimated.js';
import { evaluated } from '../../../support/evaluated.js';
import { metered } from '../../../support/metered.js';
import { type Settings, textOf } from '../../../support/small-scenario.js';

/** An estimate leaves out faults. */
const HEALTHY = { faults: '[]', expect: '[]' };
const DESIGNS: Readonly<Record<string, Settings>> = {
  // The small cache makes the load of the database depend on the estimated hit ratio.
  'web-stack': { duration: '12s', warmUp: '5s', 'nodes.redis.params.capacity': '10k' },
  checkout: { duration: '30s' },
  'ticket-sale': { duration: '10s', 'clients.fans.arrivals': 'poisson(200/s)' },
};
/** Resources that are less busy than this do not matter for a design. */
const BUSY_MIN = 0.1;

const settingsOf = (design: string, more: Settings = {}) => ({ ...HEALTHY, ...DESIGNS[design], ...more });

/** Describes the busy resources whose estimate is more than 10 % off. `changed` applies only to the estimate. */
function differences(design: string, changed: Settings = {}): string[] {
  const text = textOf(`designs/${design}.yaml`);
  const run = metered(text, settingsOf(design));
  const { resources } = estimated(text, settingsOf(design, changed));
  const estimates = new Map(resources.map((each) => [`${each.group} ${each.resource}`, each.utilisation]));
  const busy = [...new Set([...estimates.keys(), ...Object.keys(run)])]
    .map((name) => ({ name, calculated: estimates.get(name) ?? 0, simulated: run[name]?.utilisation ?? 0 }))
    .filter(({ calculated, simulated }) => Math.max(calculated, simulated) > BUSY_MIN);
  expect(busy).not.toEqual([]);
  return busy
    .filter(({ calculated, simulated }) => Math.abs(calculated / simulated - 1) > 0.1)
    .map(({ name, calculated, simulated }) => `${name}: ${calculated} estimated, ${simulated} simulated`);
}

test.each(Object.keys(DESIGNS))(
  'the estimated utilisation is within 10 percent of the simulated one: %s',
  (design) => {
    expect(differences(design)).toEqual([]);
  },
);

test('an estimate with a larger cache than the run disagrees about the database', () => {
  expect(differences('web-stack', { 'nodes.redis.params.capacity': '30k' })).toEqual([
    expect.stringContaining('postgres cores'),
  ]);
});

test('a call holds its thread only until its timeout, even if few calls are that slow', () => {
  const busyThreads = (timeout: string) =>
    estimated(textOf('designs/webhooks.yaml'), {
      'nodes.senders.calls.customers.timeout': timeout,
    }).resources.find(({ resource }) => resource === 'threads')!.used;
  // 2 % of 500 calls per second take a minute.
  expect((busyThreads('1min') - busyThreads('10s')) / (10 * 50)).toBeCloseTo(1, 1);
});

const FEW_KEYS = `duration: 60s
nodes:
  api: { model: service, count: 4, params: { threads: 1, operations: [ wait 5ms, publish kafka ] } }
  kafka: { model: streaming/log, count: 3, params: { partitions: 6 } }
  appliers: { model: streaming/consumer, count: 3, params: { log: kafka, operations: [ wait 20ms ] } }
clients:
  users: { target: api, balance: hash, arrivals: poisson(50/s), operations: { write: 100% }, keys: uniform(14) }
`;

test.each<Settings>([
  {},
  { 'clients.users.keys': 'zipf(1000, 1.2)', 'nodes.appliers.params.assignor': 'round-robin' },
])('the busiest partition, consumer and hashed node agree with a run: %j', (settings) => {
  const { resources } = estimated(FEW_KEYS, settings);
  const run = resourcesIn(evaluated(FEW_KEYS, settings).metrics);
  for (const [group, estimate, measured] of [
    ['api', 'threads', 'threads'],
    ['appliers', 'handlers', 'handlers'],
    ['appliers', 'busiest partition', 'partition'],
  ] as const) {
    const calculated = resources.find((each) => each.group === group && each.resource.startsWith(estimate))!;
    const simulated = run.filter((each) => each.group === group && each.name.startsWith(measured));
    const busiest = Math.max(...simulated.map((each) => each.busiest / each.time));
    expect(Math.abs(calculated.utilisation / busiest - 1), estimate).toBeLessThan(0.1);
  }
});

test('the busiest replica of a leaderless store with few keys agrees with a run', () => {
  const text = `duration: 10s
nodes:
  store: { model: replication/leaderless, count: 9, params: { cores: 1, service: 4ms } }
clients:
  users: { target: store, balance: round-robin, arrivals: constant(60/s), operations: { write: 100% }, keys: uniform(5) }
`;
  const [calculated] = estimated(text).resources;
  const { busiest, time } = resourcesIn(evaluated(text).metrics).find(({ name }) => name === 'cores')!;
  expect(Math.abs(calculated!.utilisation / (busiest / time) - 1)).toBeLessThan(0.1);
});
