/** The rules of docs/contributing/verdicts.md, on systems whose answers follow from arithmetic. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { runOne, runProcedureHere } from '../../../src/experiment/run-one.js';
import { chooseTimes } from '../../../src/experiment/verdict/times/horizon.js';
import { parseScenario } from '../../../src/host/builtin.js';
import { SECOND } from '../../../src/kernel/time.js';
import type { Override } from '../../../src/scenario/settings.js';
import { decided } from '../../support/decided.js';
import { models, type Settings } from '../../support/small-scenario.js';

function parsed(text: string, given: Settings = {}, more: readonly Override[] = []) {
  const settings = [...Object.entries(given).map(([path, value]) => ({ path, value })), ...more];
  const result = parseScenario(text, { file: 'test.yaml', models, settings });
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result.scenario;
}

const caseOf = (name: string) => readFileSync(new URL(`cases/${name}.yaml`, import.meta.url), 'utf8');
const withoutTimes = (text: string) => text.replace(/^(duration|warmUp).*\n/gm, '');

const SERVICE = `
nodes:
  api: { model: service, params: { cores: 2, operations: [compute 10ms] } }
clients:
  users: { target: api, arrivals: poisson(50/s) }
expect: ["p99(users) < 1s"]
`;
const ARRIVALS = 'clients.users.arrivals';
const STEPS = 'nodes.api.params.operations';

function timesOf(settings: Settings) {
  const scenario = runProcedureHere(chooseTimes(parsed(SERVICE, settings), models), models);
  return {
    scenario,
    end_s: scenario.duration / SECOND,
    length_s: (scenario.duration - scenario.warmUp) / SECOND,
  };
}

// One seed has 4,000 reads, and a p99.9 needs 5,000. A report of 5 s in every 10 min delays over 0.8 % of them.
test.each([
  ['5s', 'fail'],
  ['5ms', 'pass'],
])('with a later report of %s, a percentile that needs several seeds must %s', (work, verdict) => {
  const settings = {
    duration: '20s',
    [ARRIVALS]: 'poisson(200/s)',
    [STEPS]: `{ read: [compute 1ms], report: [compute ${work}] }`,
    'nodes.api.params.cores': '1',
    'clients.users.operations': '{ read: 100% }',
    'clients.job': '{ target: api, arrivals: constant(6/h), operations: { report: 100% } }',
    'expect.0': 'p99.9(users) < 100ms',
  };
  expect(decided(parsed(SERVICE, settings)).verdict).toBe(verdict);
});

// One seed has 1,650 reads. If the slowdown meets the report, far more than two of them take over a second.
test('a percentile that needs several seeds fails at another time of the fault', () => {
  const { verdict, followUp } = decided(
    parsed(caseOf('fault-meets-report'), { 'expect.0': 'p99.9(users) < 1s' }),
  );
  expect([verdict, followUp.moved?.from_s]).toEqual(['fail', 30]);
});

// Each second adds 0.5 s of waiting. The latency is 10 s at the end of the measured period, and 15 s at 30 s.
test.each([
  ['300ms', 0, 0],
  ['15s', 27, 31],
])('under a growing backlog, a p99 below %s holds for %i s to %i s', (bound, least, most) => {
  const { verdict, followUp } = decided(
    parsed(SERVICE, {
      duration: '20s',
      [ARRIVALS]: 'constant(10/s)',
      [STEPS]: '[compute 150ms]',
      'nodes.api.count': '2',
      'nodes.api.params.cores': '1',
      'clients.users.balance': 'sticky',
      'clients.users.timeout': '20s',
      'expect.0': `p99(users) < ${bound}`,
    }),
  );
  expect(verdict).toBe('fail');
  expect(followUp.heldUntil_s).toBeGreaterThanOrEqual(least);
  expect(followUp.heldUntil_s).toBeLessThanOrEqual(most);
});

// The remaining threads have a load of 105 %. The backlog needs hours to stand out from its noise.
test.each(['1000', '2000', '3000'])('a slight overload after a crash fails from the seed %s', (seed) => {
  const url = new URL('../../corpus/messaging/lost-worker-with-slow-jobs.yaml', import.meta.url);
  for (const times of [{}, { duration: '5min' }])
    expect(decided(parsed(readFileSync(url, 'utf8'), { seed, ...times })).verdict).toBe('fail');
});

describe('a file without a duration', () => {
  test('measures seconds at a high rate, and hours at a low one', () => {
    expect(timesOf({ [ARRIVALS]: 'poisson(10000/s)', [STEPS]: '[wait 1ms]' }).length_s).toBe(3);
    expect(timesOf({ [ARRIVALS]: 'poisson(1/min)' }).length_s).toBeGreaterThan(10 * 3600);
  });

  test('warms up until late work has arrived', () => {
    const { shown, expectations } = decided(parsed(withoutTimes(caseOf('late-work'))));
    expect(shown.scenario.warmUp).toBeGreaterThanOrEqual(20 * SECOND);
    // 30/s × 55 ms / 2 cores
    expect(expectations[0]!.metric!.value).toBeCloseTo(0.825, 1);
  });

  test('holds daily traffic at its peak, unless it asks for a whole day', () => {
    const held = timesOf({ [ARRIVALS]: 'daily(1/min, peak=3)' }).scenario;
    expect(held.clients[0]!.arrivals).toEqual({ kind: 'poisson', rate: 0.05 });
    expect(timesOf({ [ARRIVALS]: 'daily(5/s, peak=3, day=10min)' }).length_s).toBe(600);
  });

  test('waits until the backlog of a fault has drained', () => {
    const { scenario } = timesOf({
      [STEPS]: '[compute 30ms]',
      'clients.users.timeout': '10min',
      faults: '[{ at: 10s, for: 30s, slow: api, by: 10 }]',
    });
    // 30 s × (50 - 6.7)/s = 1,300 requests drain at 16.7/s, and 90 % of them are gone at 110 s.
    expect(Math.abs(scenario.plan!.outage!.to / SECOND - 110)).toBeLessThan(15);
    expect(scenario.duration / SECOND).toBeGreaterThan(120);
  });

  test('lets a burst drain', () => {
    const burst = {
      [ARRIVALS]: 'constant(52/s)',
      'clients.users.until': '10s',
      'clients.users.timeout': '1h',
      [STEPS]: '[compute 1s]',
      'nodes.api.params.threads': '2',
    };
    // 520 jobs of one second on two cores
    expect(timesOf(burst).end_s).toBeGreaterThan(260);
  });

  test('waits until closed-loop clients have sent their last operation', () => {
    const batch = {
      [ARRIVALS]: 'closed(think=1ms)',
      'clients.users.maxOperations': '1000',
      [STEPS]: '[wait 100ms]',
    };
    expect(timesOf(batch).end_s).toBeGreaterThan(100);
  });

  test('applies a bound from the fault until the recovery', () => {
    const outage = { faults: '[{ for: 2s, crash: api }]', expect: '["availability(users) > 90%"]' };
    const { verdict, expectations } = decided(parsed(SERVICE, outage));
    const { from_s, to_s } = expectations[0]!.metric!.period!;
    expect(verdict).toBe('fail');
    expect(to_s - from_s).toBe(2);
    // Negative control: a stated minute dilutes the outage to 3 %.
    expect(decided(parsed(SERVICE, { ...outage, duration: '60s' })).verdict).toBe('pass');
  });

  test('does not let the quiet time between two faults dilute them', () => {
    const pauses = (length: string) => ({
      faults: `[{ at: 10s, for: ${length}, pause: api }, { at: 100s, for: ${length}, pause: api }]`,
      'clients.users.timeout': '200s',
      [ARRIVALS]: 'poisson(20/s)',
      expect: '["p90(users) < 100ms"]',
    });
    const { verdict, expectations } = decided(parsed(SERVICE, pauses('2s')));
    const { from_s, to_s } = expectations[0]!.metric!.period!;
    expect(verdict).toBe('fail');
    expect(to_s - from_s).toBeLessThan(10);
    expect(decided(parsed(SERVICE, pauses('10ms'))).verdict).toBe('pass');
  });

  test('waits for a late failover', () => {
    const { scenario } = timesOf({
      'nodes.api': '{ model: database, count: 2, params: { failoverAfter: 5min } }',
      [ARRIVALS]: 'poisson(5/s)',
      faults: '[{ crash: primary(api) }]',
    });
    const { from, to } = scenario.plan!.outage!;
    expect((to - from) / SECOND).toBeGreaterThanOrEqual(295);
    expect((to - from) / SECOND).toBeLessThan(340);
  });
});

describe('before a pass', () => {
  test('a settled system without timers needs no further run', () => {
    expect(decided(parsed(SERVICE, { duration: '60s' }))).toMatchObject({ verdict: 'pass', settings: [] });
    expect(decided(parsed(SERVICE, { duration: '60s' })).followUp).toEqual({});
  });

  test('a later failure says how long the bound held, unless only the stated period matters', () => {
    // 100 threads last for 100 / 0.6 = 167 s, with a standard deviation of 17 s.
    expect(Math.abs(decided(parsed(caseOf('hanging-calls'))).followUp.heldUntil_s! - 167)).toBeLessThan(40);
    expect(decided(parsed(caseOf('hanging-calls'), { continue: 'false' })).verdict).toBe('pass');
  });

  test('a crash moves into an open transaction, unless it is pinned', () => {
    const text = readFileSync(
      new URL('../../../scenarios/streaming/side-effect.yaml', import.meta.url),
      'utf8',
    );
    const lucky = { 'faults.0.at': '1095ms' };
    expect(decided(parsed(text, lucky))).toMatchObject({
      verdict: 'fail',
      followUp: { moved: { from_s: 1.095 } },
    });
    expect(decided(parsed(text, { ...lucky, 'faults.0.pinned': 'true' })).verdict).toBe('pass');
  });

  test.each(['expiry-after-the-end', 'fault-meets-report'])(
    'the settings of a failure replay it, also with chosen times: %s',
    (name) => {
      for (const text of [caseOf(name), withoutTimes(caseOf(name))]) {
        const { verdict, settings, shown } = decided(parsed(text));
        const { seed, digest } = shown.evaluator.runs[0]!;
        const replay = runProcedureHere(chooseTimes(parsed(text, {}, settings), models), models);
        expect([verdict, runOne(replay, models, seed).summary.digest]).toEqual(['fail', digest]);
      }
    },
  );
});

describe('rare calls that hold 9 threads on average', () => {
  const withThreads = (threads: string) =>
    decided(
      parsed(SERVICE, {
        duration: '15s',
        [ARRIVALS]: 'poisson(19/s)',
        [STEPS]: '[{ by chance: { 2%: [wait 24s] } }, wait 30ms]',
        'nodes.api.params.threads': threads,
        'clients.users.timeout': '1h',
        'expect.0': 'p95(users) < 100ms',
      }),
    );

  // By Erlang C, over 20 % of the requests wait for one of 13 threads, and less than 0.01 % for one of 26.
  test('fail in the long run if they sometimes hold all threads', () => {
    const { verdict, followUp } = withThreads('13');
    expect(verdict).toBe('fail');
    expect(followUp.heldUntil_s).toBeGreaterThanOrEqual(15);
  });

  test('pass with enough threads', () => {
    expect(withThreads('26').verdict).toBe('pass');
  });
});
