/** `sendTo: quorum`: digest reads, speculative retries and dead replicas. The expected values follow from arithmetic. */
import { expect, test } from 'vitest';
import { estimated } from '../../generator/estimated.js';
import { evaluated } from '../../support/evaluated.js';

const textOf = (params: object, app: object, metric: string, more = {}, count = 3) =>
  JSON.stringify({
    duration: '30s',
    network: { latency: '1ms' },
    nodes: {
      db: {
        model: 'replication/leaderless',
        count,
        bandwidth: '1Gbps',
        params: { sendTo: 'quorum', conflicts: 'lww', antiEntropy: 'none', ...params },
      },
    },
    clients: {
      app: {
        target: 'db',
        arrivals: 'poisson(75/s)',
        operations: { read: '100%' },
        balance: 'round-robin',
        ...app,
      },
    },
    expect: [metric],
    ...more,
  });
const measured = (...args: Parameters<typeof textOf>) => evaluated(textOf(...args)).evaluations[0]!.value!;

function expectUtilisation(resource: string, wanted: number, params: object, app: object, count = 3) {
  const args = [params, app, `utilisation(db.${resource}) < 99%`, {}, count] as const;
  expect(measured(...args) / wanted).toBeCloseTo(1, 1);
  const { utilisation } = estimated(textOf(...args)).resources.find((each) => each.resource === resource)!;
  expect(utilisation! / wanted).toBeCloseTo(1, 1);
}

test.each([
  ['read', 'quorum', 0.5],
  ['read', 'all', 0.75],
  ['write', 'quorum', 0.75],
])('a %s with sendTo: %s keeps the cores %d busy', (f, sendTo, wanted) => {
  expectUtilisation('cores', wanted, { sendTo, cores: 1, service: '10ms' }, { operations: { [f]: '100%' } });
});

test.each([
  ['quorum', 1.4],
  ['all', 3.4],
])(
  'with sendTo: %s, five nodes send the data of a read %d times, even if the run has not written it',
  (sendTo, copies) => {
    expectUtilisation('network-out', (copies * 15 * 100e3) / 125e6, { sendTo }, { responseSize: '100kB' }, 5);
  },
);

/** The 90th percentile in ms, between 20 s and 30 s. The link between two replicas fails at 10 s. */
const p90With = (params: object) =>
  measured({ replicaTimeout: '200ms', ...params }, {}, 'p90(app) < 1s', {
    warmUp: '20s',
    faults: [{ at: '10s', partition: 'split(db/1, db/2)' }],
  }) / 1e6;

test('reads wait for a silent replica until it counts as dead', () => {
  expect(p90With({})).toBeGreaterThan(200);
  expect(p90With({ nodeTimeout: '5s' })).toBeLessThan(5);
});

test('a speculative retry hides a silent replica', () => {
  expect(p90With({ speculativeRetry: '99%' })).toBeLessThan(20);
});

test('more reads do not raise the percentile faster', () => {
  const p90 = measured(
    { speculativeRetry: '99%', timeout: '5s' },
    { arrivals: 'poisson(1500/s)' },
    'p90(app) < 1s',
    {
      duration: '6s',
      warmUp: '4s',
      faults: [{ at: '1s', partition: 'split(db/1, db/2)' }],
    },
  );
  expect(p90 / 1e6).toBeLessThan(10);
});

const countOf = (counter: string, params: object, more = {}) =>
  evaluated(textOf(params, {}, 'p90(app) < 1s', more)).record.counters.reduce(
    (sum, { name, value }) => sum + (name === counter ? value : 0),
    0,
  );

test('the reads above the percentile are retried', () => {
  // Each of the three coordinators first observes 100 reads.
  const retries = countOf('speculative-retries', { speculativeRetry: '90%', readDelay: 'exponential(5ms)' });
  expect(retries / (75 * 30 - 300)).toBeCloseTo(0.1, 1);
  expect(countOf('speculative-retries', { readDelay: 'exponential(5ms)' })).toBe(0);
});

test('a replica that has returned is asked again', () => {
  const avoidedUntil = (duration: string) =>
    countOf(
      'a read avoids a dead replica',
      { nodeTimeout: '1s' },
      { duration, faults: [{ at: '1s', for: '5s', crash: 'db/3' }] },
    );
  expect(avoidedUntil('8s')).toBeGreaterThan(100);
  expect(avoidedUntil('20s')).toBe(avoidedUntil('8s'));
});
