/** Versions, strategies and gates, against arithmetic. Each release begins at 10 s. */
import { expect, test } from 'vitest';
import { effort } from '../../support/effort.js';
import { MS, S } from '../../support/scenario.js';
import { apiOf, monitoringOf, released, rolloutOf, usersOf } from './released.js';

const GATE = { monitoring: 'prom', gate: 'error-rate < 1%', bake: '1min' };

const release = (v2: object, params: object, more: object = {}, seed = '1') =>
  released(
    {
      duration: '200s',
      nodes: { api: apiOf(10, { v2 }, { start: '4s' }), prom: monitoringOf(), deploy: rolloutOf(params) },
      clients: { users: usersOf('constant(100/s)') },
      ...more,
    },
    seed,
  );

const course = ({ events }: ReturnType<typeof released>) =>
  events.map(({ at, what }) => `${at} ${what}`).join(', ');
const valuesOf = ({ evaluations }: ReturnType<typeof released>) => evaluations.map(({ value }) => value!);

test('a good canary bakes at each step, and loses no request', () => {
  const run = release({}, { strategy: 'canary', stages: ['10%', '50%'], ...GATE });
  expect(course(run)).toBe('10 begins, 15 bakes, 75 passes, 80 bakes, 140 passes, 144 is complete');
  expect([50, 100, 150].map((time) => run.sizesAt(time))).toEqual(['9/1', '5/5', '0/10']);
  expect([run.measured('failed-requests'), run.measured('time-to-detect')]).toEqual([0, Infinity]);
});

test('a bad canary fails its share of the requests until it is rolled back', () => {
  const run = release({ errors: '100%' }, { strategy: 'canary', stages: '10%', ...GATE });
  expect(course(run)).toBe('10 begins, 15 bakes, 75 fails, 79 is rolled back');
  expect(run.measured('time-to-detect')! / S).toBeCloseTo(65, 1);
  expect(run.measured('time-to-roll-back')! / S).toBeCloseTo(1, 1);
  // It receives 10 requests per second from 15 s to 76 s. The budget is 0.1 % of 100 per second for 30 days.
  expect(Math.abs(run.measured('failed-requests')! - 610)).toBeLessThanOrEqual(2);
  expect(run.measured('budget-spent')).toBeCloseTo(610 / 259_200, 4);
  expect(run.sizesAt(100)).toBe('10/0');
});

test('a gate with an interval does not wait for the end of the bake time', () => {
  const run = release(
    { errors: '100%' },
    { strategy: 'canary', stages: '10%', ...GATE, gateInterval: '30s' },
  );
  expect(run.events.find(({ what }) => what === 'fails')!.at).toBe(45);
});

test('blue-green switches all traffic at once, and back without starting a node', () => {
  const run = release({ errors: '100%' }, { strategy: 'blue-green', ...GATE });
  expect(course(run)).toBe('10 begins, 15 bakes, 75 fails, 76 is rolled back');
  expect(run.sizesAt(50)).toBe('10/10');
  expect(Math.abs(run.measured('failed-requests')! - 6100)).toBeLessThanOrEqual(2);
  expect(run.record.deployments![0]!.created).toBe(10);
});

test('a configuration reaches its stages without a restart', () => {
  const run = release({ errors: '100%' }, { strategy: 'config', stages: '20%', propagation: '5s', ...GATE });
  expect(course(run)).toBe('10 begins, 15 bakes, 75 fails, 80 is rolled back');
  expect(Math.abs(run.measured('failed-requests')! - 20 * 65)).toBeLessThanOrEqual(2);
  expect(run.record.deployments![0]!.created).toBe(0);
});

test('a version that never becomes ready is rolled back at the progress deadline', () => {
  const run = release({ neverReady: true }, { progressDeadline: '1min' });
  expect(course(run)).toBe('10 begins, 70 stalls, 74 is rolled back');
  expect(run.measured('duration')).toBe(Infinity);
});

test('a gate does not pass while the monitoring is down', () => {
  const params = { strategy: 'canary', stages: '10%', ...GATE, progressDeadline: '1min' };
  const run = release({}, params, { faults: [{ at: '1s', crash: 'prom' }] });
  expect(course(run)).toBe('10 begins, 15 bakes, 135 stalls, 139 is rolled back');
});

test('a release continues after its controller has restarted', () => {
  const faults = [{ at: '20s', for: '10s', crash: 'deploy' }];
  const run = release({}, { strategy: 'canary', stages: '10%', ...GATE }, { faults });
  expect(course(run)).toBe('10 begins, 15 bakes, 75 passes, 83 is complete');
});

test.each(['rolling', 'recreate', 'blue-green', 'config'])(
  'without stages, %s compares with the baseline before the release',
  (strategy) => {
    const params = { strategy, at: '30s', ...GATE, gate: 'mean < 1.5 x baseline' };
    const ends = [1, 2].map((slowdown) => release({ slowdown }, params).events.at(-1)!.what);
    expect(ends).toEqual(['is complete', 'is rolled back']);
  },
);

const AT_ONCE = { strategy: 'config', propagation: '0s' };

test('metrics can be selected by version', () => {
  const expectations = [
    'mean(api.v1) < 1s',
    'p50(api.v2) < 1s',
    'error-rate(api.v1) < 1%',
    'availability(api.v2) > 1%',
  ];
  const v2 = { params: { operations: 'compute 5ms' }, slowdown: 2, errors: '10%' };
  const [v1, p50, errors, availability] = valuesOf(release(v2, AT_ONCE, { expect: expectations }));
  expect([v1, p50, errors]).toEqual([MS, 10 * MS, 0]);
  expect(Math.abs(availability! - 0.9)).toBeLessThan(3 * Math.sqrt(0.09 / 19_000));
});

test('errors begin at an age, and grow in steps of 5 s', () => {
  // From 60 s, they are 0, 5 %, … 95 % for 5 s each, and then 100 % for the last 40 s.
  const failed = release({ errors: '100%', after: '50s', rampUp: '100s' }, AT_ONCE).measured(
    'failed-requests',
  )!;
  expect(Math.abs(failed - 4750 - 4000)).toBeLessThan(3 * Math.sqrt(10_000 / 6));
});

test('errors above a load occur only above it', () => {
  const failedAbove = (above: string) =>
    release({ errors: '100%', above }, AT_ONCE).measured('failed-requests')!;
  expect(failedAbove('11/s')).toBe(0);
  expect(Math.abs(failedAbove('9/s') - 18_500)).toBeLessThanOrEqual(2);
});

test('a version that crashes restarts at once, and 10 s after its next crash', () => {
  // Each start takes 4 s.
  const { ready } = release({ crashAfter: '1min' }, AT_ONCE);
  const changes = ready.filter((each, i) => each.ready !== (ready[i - 1]?.ready ?? 10));
  expect(changes.map(({ at, ready }) => `${ready}@${at}`)).toEqual(['0@70', '10@74', '0@134', '10@148']);
});

test('a gate stops a release as often as the binomial distribution says', () => {
  // The canary gets 2 requests per second between the scrapes at 15 s and 60 s, and fails with 2 errors in 90.
  const nodes = {
    api: apiOf(2, { v2: { errors: '2%' } }),
    prom: monitoringOf(),
    deploy: rolloutOf({ strategy: 'canary', stages: '50%', ...GATE, gate: 'error-rate < 1.7%' }),
  };
  const tree = { duration: '75s', nodes, clients: { users: usersOf('constant(4/s)') } };
  // A gate that is off by one error stops 27 % or 84 % of the releases instead of 54 %, which 100 runs detect.
  const runs = effort(100, 400);
  const stopped = Array.from(
    { length: runs },
    (_, seed) => released(tree, String(seed)).measured('rolled-back')!,
  );
  const expected = 1 - 0.98 ** 90 - 90 * 0.02 * 0.98 ** 89;
  const share = stopped.reduce((sum, each) => sum + each, 0) / runs;
  expect(Math.abs(share - expected)).toBeLessThan(3 * Math.sqrt((expected * (1 - expected)) / runs));
});

test('pages counts from the release, and no-pages is its opposite', () => {
  const verdicts = (v2: object) =>
    release(v2, AT_ONCE, {
      nodes: {
        api: apiOf(10, { v2 }),
        deploy: rolloutOf(AT_ONCE),
        prom: monitoringOf({ alerts: { errors: { when: 'error-rate(api) > 1%', for: '1min' } } }),
      },
      expect: [
        'pages within 85s',
        'pages(prom.errors) within 84s',
        'pages within 30s of 70s',
        'no-pages',
        'pages within 1h',
      ],
    }).evaluations.map(({ verdict }) => verdict);
  // The series of v2 has its second sample at 30 s, so the condition holds from the evaluation at 35 s.
  expect(verdicts({ errors: '50%' })).toEqual(['pass', 'fail', 'pass', 'fail', 'pass']);
  expect(verdicts({})).toEqual(['fail', 'fail', 'fail', 'pass', 'inconclusive']);
});
