/** The parts of the benchmark of a real stack that decide what counts as a result. They need none of the real programs. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { meetsTarget } from '../../bench/stack/comparison.js';
import { EXPERIMENTS } from '../../bench/stack/experiments.js';
import { invalidity } from '../../bench/stack/machine.js';
import { predict } from '../../bench/stack/predict.js';
import { findPrograms } from '../../bench/stack/programs.js';
import { type Answer, type Measurement, Results } from '../../bench/stack/results.js';
import { NoMapping, settingsOf } from '../../bench/stack/settings.js';
import { answerOf, capacityOf, outageOf, type Repetition } from '../../bench/stack/statistics.js';
import { QUANTITY } from '../../bench/stack/studies.js';
import { correctionsOf, summaryOf, tablesOf } from '../../bench/stack/tables.js';

const POOL = 'nodes.web.calls.postgresql.limit';
const IDLE = { ownCores: 0.6, otherCores: 0.05, latenessMsP99: 2, pauseMsMax: 30 };

/** 100 requests a second for 13 s, of which the first 3 s are the warm-up. */
const repetition = (
  latencyAt: (at: number) => number,
  backlog: Repetition['backlog'] = [0, 0],
): Repetition => ({
  samples: Array.from({ length: 1300 }, (_, i) => ({
    at: i / 100,
    latenessMs: 0,
    latencyMs: latencyAt(i / 100),
  })),
  backlog,
});

const measured = (answer: Answer, invalid?: string): Measurement => ({
  ...answer,
  at: '',
  strain: IDLE,
  invalid,
  requests: 1,
  repetitions: [],
});

function emptyResults(): Results {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-stack-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return new Results(folder);
}

test('the real system takes the changes of every experiment', () => {
  const changed = EXPERIMENTS.filter(({ changes }) => changes !== undefined);
  expect(changed.length).toBeGreaterThan(0);
  for (const { changes } of changed) expect(settingsOf(changes)).not.toEqual(settingsOf());
});

test('a remedy is translated exactly, or refused', () => {
  expect(settingsOf({ [POOL]: 'pool(3, queueTimeout=1.5s)' }).pool).toEqual({
    size: 3,
    queueTimeoutMs: 1500,
  });
  expect(settingsOf({ 'clients.users.budget': 'share(10%)' }).retryShare).toBe(0.1);
  expect(() => settingsOf({ [POOL]: 'aimd(min=2)' })).toThrow(NoMapping);
  expect(() => settingsOf({ 'nodes.web.params.cores': 2 })).toThrow(NoMapping);
});

test('the missing programs are named by their packages', () => {
  const absent = () => {
    throw new Error('not found');
  };
  expect(() => findPrograms('', absent)).toThrow('apt-get install nginx redis-server postgresql');
});

test.each([{ ownCores: 1.1 }, { otherCores: 0.4 }, { latenessMsP99: 11 }, { pauseMsMax: 300 }])(
  'a measurement with %o is invalid',
  (strain) => {
    expect(invalidity(IDLE, 2)).toBeUndefined();
    expect(invalidity({ ...IDLE, ...strain }, 2)).toBeDefined();
  },
);

test('the warm-up is excluded, and the interval comes from the repetitions', () => {
  const { meanMs } = answerOf([90, 100, 110].map((ms) => repetition((at) => (at < 3 ? 9999 : ms))));
  expect(meanMs!.value).toBeCloseTo(100);
  expect(meanMs!.high).toBeCloseTo(100 + (4.303 * 10) / Math.sqrt(3), 1);
});

test('failed requests are slower than any bound, and are not in the mean', () => {
  const answer = answerOf([repetition((at) => (at >= 12.8 ? Infinity : 50))]);
  expect(answer).toMatchObject({ meanMs: { value: 50 }, p99Ms: undefined, failedShare: 0.02, slo: 'fail' });
});

test('a collapse needs failures at the end, and a backlog that does not drain', () => {
  const verdict = (until: number, backlog: Repetition['backlog']) =>
    answerOf([repetition((at) => (at < until ? Infinity : 50), backlog)], 13).slo;
  expect([verdict(9, [0, 0]), verdict(13, [500, 900]), verdict(13, [900, 500])]).toEqual([
    'pass',
    'fail',
    'inconclusive',
  ]);
});

test('the capacity is interpolated between the last load that passes and the first that fails', () => {
  const level = (ratePerS: number, ms: number) => ({ ratePerS, repetitions: [repetition(() => ms)] });
  expect(capacityOf([level(270, 3000), level(200, 250), level(220, 1000)]).all.value).toBeCloseTo(210);
});

test('an outage lasts until the SLO holds for good, and its errors are those during the fault', () => {
  const slowUntil = (end: number) =>
    outageOf([repetition((at) => (at >= 4 && at < 5 ? Infinity : at >= 6 && at < end ? 900 : 50))], {
      at: 4,
      for: 4,
    });
  expect(slowUntil(10)).toMatchObject({ slo: 'fail', errors: { value: 0.25 }, recoveryS: { value: 6 } });
  expect(slowUntil(13).recoveryS).toBeUndefined();
});

test.each([
  [0.009, 0, true],
  [0.011, 0, false],
  [0.59, 0.5, true],
  [0.61, 0.5, false],
])('whether errors of %d are within a fifth or one point of %d is %s', (ours, real, isMet) => {
  expect(QUANTITY.errors.meets({ errors: { value: ours } }, { errors: { value: real } })).toBe(isMet);
});

test('a missing value or an undecided outcome meets no target', () => {
  const p99 = (value: number) => ({ p99Ms: { value } });
  expect([p99(124), p99(126), p99(74), {}].map((each) => meetsTarget('p99Ms', each, p99(100)))).toEqual([
    true,
    false,
    false,
    false,
  ]);
  expect(meetsTarget('slo', { slo: 'inconclusive' }, { slo: 'inconclusive' })).toBe(false);
});

test('a prediction after its measurement needs a reason, even if the measurement was invalid', () => {
  const results = emptyResults();
  results.write('measured', { 'hot-row': measured({}, 'a busy machine') });
  expect(() => predict(results, ['hot-row'], undefined)).toThrow('--because');
});

test('the report keeps a miss beside its correction, and does not count invalid measurements', () => {
  const results = emptyResults();
  const mean = (value: number) => ({ at: '', meanMs: { value } });
  results.write('first', { 'hot-row': mean(80), 'higher-load': mean(100) });
  results.write('corrected', { 'hot-row': { ...mean(95), because: 'Waiters race.' } });
  results.write('measured', { 'hot-row': measured(mean(100)), 'higher-load': measured(mean(100), 'busy') });
  expect(tablesOf(results)).toContain('| mean | 100 ms | 80.0 ms, −20.0 %, **missed** | 95.0 ms, −5.0 % |');
  expect(correctionsOf(results)).toContain('`hot-row`: Waiters race.');
  expect(summaryOf(results)).toMatch(/ 0 of 18 first predictions .*, 1 did after corrections/);
});

test('a remedy works only if the real system failed without it, and passed with it', () => {
  const results = emptyResults();
  const summaryWith = (set: Record<string, string>, before: 'pass' | 'fail') => {
    results.write('first', { 'small-pool': { at: '', remedy: { label: 'a remedy', set } } });
    const after = { [`small-pool ${POOL}=pool(3)`]: measured({ slo: 'pass' }) };
    results.write('measured', { 'small-pool': measured({ slo: before }), ...after });
    return summaryOf(results);
  };
  expect(summaryWith({ [POOL]: 'pool(3)' }, 'fail')).toContain('1 of 3 first remedies');
  expect(summaryWith({ [POOL]: 'pool(3)' }, 'pass')).toContain('0 of 3 first remedies');
  expect(summaryWith({ 'nodes.web.params.cores': '2' }, 'fail')).toContain('0 of 3 first remedies');
  expect(tablesOf(results)).toContain(
    'not applied: the real system has no setting for nodes.web.params.cores',
  );
});
