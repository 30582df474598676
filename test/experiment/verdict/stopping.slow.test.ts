/** How many runs a verdict takes, what it says about its evidence, and that all commands agree on it. */

import { describe, expect, test } from 'vitest';
import type { Result } from '../../../src/analysis/results/result.js';
import type { SizingResult, SweepResult } from '../../../src/analysis/results/sweep.js';
import { SEEDS } from '../../../src/experiment/verdict/constants.js';
import { designs } from '../../support/designs.js';

const { runCommand } = designs();

function run(text: string, ...args: string[]) {
  const { json, output } = runCommand('run', text, ...args);
  expect(json, output).toHaveProperty('seeds');
  const result = json as Result;
  return { ...result, output, runs: result.seeds.length, first: result.expectations[0]! };
}

/** Requests hardly ever queue, so their mean latency is 10 ms. */
const service = (expectation: string, more = '') => `
duration: 10s
warmUp: 1s
network: { latency: 0s }
nodes:
  api: { model: service, params: { threads: 8, operations: [ wait exponential(10ms) ] } }
clients:
  users: { target: api, operations: { get: 100% }, arrivals: poisson(50/s), timeout: 20s }
expect: [ ${expectation} ]
${more}`;

const set = (...settings: string[]) => settings.flatMap((each) => ['--set', each]);
const pause = (length: string) => `faults: [ { at: 4s, pause: api, for: ${length} } ]`;
const CLEAR = 'mean(users) < 100ms';
const LEAST = set('effort=0.001', 'duration=200s');
const CLOSE = 'mean(users) < 10.6ms';

describe('the number of runs', () => {
  test('is one for a clear failure', () => {
    expect(run(service('mean(users) < 2ms'))).toMatchObject({ verdict: 'fail', runs: 1 });
  });

  test('is three under the smallest budget, starting at --seed, and the output says so', () => {
    const { output, ...result } = run(service(CLEAR), ...LEAST, '--seed', '7');
    expect(result).toMatchObject({ verdict: 'pass', seeds: ['7', '8', '9'] });
    expect(output).toContain('the budget allowed only 3 seeds');
  });

  test('is larger for a close bound, and does not depend on --jobs', () => {
    const { verdict, seeds, expectations, rows } = run(service(CLOSE));
    expect(verdict).toBe('pass');
    expect(seeds.length).toBeGreaterThan(3);
    expect(run(service(CLOSE), '--jobs', '2')).toMatchObject({ seeds, expectations, rows });
  });

  test('reaches the budget for a bound at the true value, which is inconclusive', () => {
    // One experiment in ten decides such a bound by chance, as the one from seed 1 does.
    const { verdict, runs, first, output } = run(
      service('mean(users) < 10ms'),
      ...set('duration=3s'),
      '--seed',
      '1000',
    );
    expect([verdict, runs]).toEqual(['inconclusive', SEEDS.max]);
    expect(first.reason).toMatchObject({ kind: 'close', runs });
    expect(output).toMatch(/% (below|above) the bound/);
  });

  test.each([CLEAR, CLOSE])('is fixed by runs, and by --runs, for %s', (bound) => {
    expect(run(service(bound, 'runs: 2')).runs).toBe(2);
    expect(run(service(bound), '--runs', '2').runs).toBe(2);
    expect(run(service(bound, 'runs: 2'), '--runs', '1').runs).toBe(1);
  });

  const store = (quorum: number, victim: string) => `
duration: 3s
network: { latency: exponential(5ms) }
nodes:
  db: { model: replication/leaderless, count: 3, params: { r: ${quorum}, w: ${quorum}, sendTo: random } }
clients:
  users: { target: db, count: 1, balance: random, operations: { read: 50%, write: 50% }, keys: uniform(1), arrivals: closed(1ms), timeout: 1s }
faults: [ { at: 1s, pause: ${victim}, for: 100ms } ]
expect: [ ${CLEAR}, linearizable(users) ]`;

  test('is one if that run violates a safety property', () => {
    expect(run(store(1, 'random(db)'))).toMatchObject({ verdict: 'fail', runs: 1 });
  });
});

test('a bound and its row have the interval on which the runs stopped', () => {
  const text = service(CLEAR, pause('100ms'));
  const { first, rows, runs } = run(text, ...LEAST);
  const { row, value, ciLow, ciHigh, isSequential } = first.metric!;
  const fixed = run(text, ...LEAST, '--runs', `${runs}`).first.metric!;
  expect([isSequential, fixed.isSequential, fixed.value]).toEqual([true, undefined, value]);
  // Student's t with two degrees of freedom, at 99 % and at 95 %.
  expect((value! - ciLow!) / (value! - fixed.ciLow!)).toBeCloseTo(9.925 / 4.303, 2);
  expect(rows).toContainEqual(expect.objectContaining({ ...row, ciLow, ciHigh }));
});

test('a bound of 100 % keeps a stated number of runs, and its line says what they could miss', () => {
  const { verdict, runs, output } = run(service('availability(users) >= 100%', 'runs: 2'));
  expect([verdict, runs]).toEqual(['pass', 2]);
  expect(output).toMatch(/, could miss 1 violation in 300\b/);
});

test('the line of a bound says if a single run gives no interval', () => {
  const faulty = run(service(CLEAR, pause('100ms')), '--runs', '1');
  expect(faulty.first).toMatchObject({ verdict: 'pass', isUnconfirmed: true, metric: { ciHigh: null } });
  expect(faulty.output).toMatch(/mean\(users\) < 100ms [\d.]+ ms \(one run, no interval\)/);
  const steady = run(service(CLEAR), '--runs', '1');
  expect(steady.first.isUnconfirmed).toBeUndefined();
  expect(steady.output).not.toContain('no interval');
});

test.each(['max(users) < 200ms', 'mean(users) < 20ms in every 1s'])(
  '%s has the value that nine runs of ten meet',
  (bound) => {
    const singles = Array.from(
      { length: 20 },
      (_, i) => run(service(bound), '--seed', `${i + 1}`, '--runs', '1').first.metric!.value!,
    );
    const { first, output } = run(service(bound), '--runs', '20');
    expect([first.verdict, first.metric!.value]).toEqual(['pass', singles.sort((a, b) => a - b)[17]]);
    expect(output).toContain('in 9 runs of 10');
  },
);

test('a worst window does not pass on a lucky streak', () => {
  // About a quarter of all runs violate this bound, but at most one of the first ten from this seed.
  const often = service('mean(users) < 12.3ms in every 2s');
  expect(run(often, '--seed', '300', '--runs', '10').verdict).toBe('inconclusive');
  expect(run(often, '--seed', '300').verdict).toBe('fail');
});

describe('a bound that passes over a long run', () => {
  const BOUND = 'p90(users) < 100ms';
  const LONG = set('duration=60s');
  const burst = (rate: number) => (bound: string) =>
    service(bound).replace(
      'clients:',
      `clients:\n  batch: { target: api, operations: { get: 100% }, arrivals: poisson(${rate}/s), from: 4s, until: 6s, timeout: 20s }`,
    );
  const fault = (length: string) => (bound: string) => service(bound, pause(length));

  test.each([
    ['fault', fault('2s'), { isBurst: false, faults: [expect.stringContaining('pause api')] }],
    ['burst', burst(1000), { isBurst: true, faults: [] }],
  ])('reports a violation during a %s, with an expectation that fails', (_, textOf, cause) => {
    const {
      verdict,
      first: { dilution },
      output,
    } = run(textOf(BOUND), ...LONG);
    expect(verdict).toBe('pass');
    expect(dilution).toMatchObject(cause);
    expect(dilution!.value).toBeGreaterThan(200);
    expect(output).toContain(`expect "${dilution!.expectation}"`);
    expect(run(textOf(dilution!.expectation), ...LONG).first.verdict).toBe('fail');
  });

  test.each([
    ['fault', fault('50ms')],
    ['burst', burst(100)],
  ])('reports nothing for a harmless %s', (_, textOf) => {
    const { verdict, first } = run(textOf(BOUND), ...LONG);
    expect([verdict, first.dilution]).toEqual(['pass', undefined]);
  });
});

describe('searches', () => {
  const THREADS = 'nodes.api.params.threads';
  const search = (command: string, text: string, ...args: string[]) =>
    runCommand(command, text, ...args).json as SizingResult;

  test.each(['mean(users) < 25ms', 'p90(users) < 55ms'])(
    'and sweeps give the estimate of run for %s',
    (bound) => {
      const text = service(bound).replace('threads: 8', 'threads: 1');
      const sized = search('size', text, '--vary', `${THREADS}=1..2`).answer!;
      const limited = search('limit', text, '--precision', '30%').answer!;
      for (const [step, setting] of [
        [sized, `${THREADS}=${sized.text}`],
        [limited, `clients.users.arrivals=poisson(${limited.number}/s)`],
      ] as const) {
        const { value, ciLow, ciHigh, runs, duration_s = 10 } = step;
        const same = [...set(`duration=${duration_s}s`), '--runs', `${runs}`];
        expect(ciLow).toBeLessThan(ciHigh!);
        const metric = run(text, ...set(setting), ...same).first.metric!;
        expect(metric.value).toBe(value);
        // A fixed number of runs needs no allowance for stopping.
        expect(metric.ciLow).toBeGreaterThanOrEqual(ciLow!);
        expect(metric.ciHigh).toBeLessThanOrEqual(ciHigh!);
        const swept = runCommand('sweep', `${text}sweep: { ${setting.replace('=', ': [ ')} ] }`, ...same)
          .json as SweepResult;
        expect(swept.points[0]).toMatchObject({
          expectations: [{ metric: { value, ciLow: metric.ciLow, ciHigh: metric.ciHigh } }],
        });
        expect(run(text, ...set(setting), ...same, '--seed', '2000').first.metric!.value).not.toBe(value);
      }
    },
  );

  test('leave a value at the bound undecided', () => {
    const { json } = runCommand(
      'size',
      service('mean(users) < 10ms'),
      '--vary',
      `${THREADS}=7..8`,
      '--runs',
      '20',
    );
    expect((json as SizingResult).variants[0]).toMatchObject({ verdict: 'inconclusive', runs: 20 });
  });
});

test.each(['p99', 'p50', 'mean'])(
  'a %s that every request exceeds fails, even if the run is too short for a steady state',
  (metric) => {
    const text = (bound: string) => `
duration: 20s
warmUp: 4s
nodes:
  api: { model: service, params: { threads: 32, cores: 4, operations: { get: [ compute 1ms, call pay ] } } }
  pay: { model: service, params: { threads: unlimited, operations: { get: [ wait 300ms ] } } }
clients:
  users: { target: api, arrivals: poisson(100/s), operations: { get: 100% }, timeout: 5s }
expect: [ ${metric}(users) < ${bound} ]`;
    expect(run(text('250ms')).first.verdict).toBe('fail');
    expect(run(text('250ms'), '--runs', '1').first.verdict).toBe('fail');
    // Negative control: this run does not decide a bound that the fastest requests meet.
    expect(run(text('400ms'), '--runs', '1', '--set', 'continue=false').first.verdict).toBe('inconclusive');
  },
);
