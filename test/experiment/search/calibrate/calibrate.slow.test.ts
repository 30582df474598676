import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type CalibrationResult, isWithinNoise } from '../../../../src/analysis/results/calibration.js';
import { descend, reach, scan } from '../../../../src/experiment/search/calibrate/search.js';
import { foretellIn } from '../../../support/foretell.js';

const folder = mkdtempSync(join(tmpdir(), 'foretell-calibrate-'));
const foretell = foretellIn(folder);
writeFileSync(
  join(folder, 'shop.yaml'),
  `name: shop
duration: 1min
warmUp: 5s
nodes:
  api:
    model: service
    params: { operations: [compute exponential(1ms), call db] }
    calls: { db: { timeout: unlimited } }
  db: { model: service, params: { operations: wait exponential(30ms) } }
clients:
  users: { target: api, arrivals: poisson(10/s), timeout: 5s, history: false, operations: { get: 100% } }
`,
);
const POOL = 'nodes.api.calls.db.limit';
const command = (...args: string[]) =>
  foretell('calibrate', 'shop.yaml', '--jobs', '1', '--runs', '5', ...args);
const calibrated = (...args: string[]): CalibrationResult =>
  JSON.parse(command('--json', '--no-report', ...args).stdout);

/** Measures the system with a pool of 3, with other seeds than the calibration uses. */
function measuredAt(rate: number): string {
  const settings = ['--set', `${POOL}=pool(3)`, '--set', `clients.users.arrivals=poisson(${rate}/s)`];
  const { stdout } = foretell(
    'run',
    'shop.yaml',
    '--seed',
    '900',
    '--runs',
    '1',
    '--json',
    '--no-report',
    '--history',
    ...settings,
    '--set',
    'clients.users.history=true',
  );
  const starts = new Map<unknown, number>();
  const rows = ['start_ns,latency_ns'];
  for (const line of readFileSync(join(folder, JSON.parse(stdout).files.history), 'utf8')
    .trim()
    .split('\n')) {
    const { type, process, time } = JSON.parse(line);
    if (type === 'invoke') starts.set(process, time);
    else if (type === 'ok') rows.push(`${starts.get(process)},${time - starts.get(process)!}`);
  }
  writeFileSync(join(folder, `${rate}.csv`), rows.join('\n'));
  return `${rate}.csv`;
}

test('the fit recovers a pool size and predicts the load that it left out, which no pool does not', () => {
  const measured = ['--measured', ...[30, 70, 85].map(measuredAt)];
  const { fitted, levels, set } = calibrated(...measured, '--fit', `${POOL}=1..12`);
  expect(fitted).toMatchObject([{ value: 'pool(3)', limited: 'both' }]);
  expect(set).toBe(`--set '${POOL}=pool(3)'`);
  expect(levels.map(({ role }) => role)).toEqual(['fitted', 'fitted', 'left out']);
  expect(isWithinNoise(levels[2]!.rows[0]!)).toBe(true);
  expect(isWithinNoise(calibrated(...measured).levels[2]!.rows[0]!)).toBe(false);
});

test('cores cannot be identified at a low load', () => {
  const args = ['--measured', measuredAt(10), measuredAt(20), '--fit', 'nodes.api.params.cores=1..8'];
  const { status, stdout } = command(...args);
  expect(stdout).toContain('cannot identify nodes.api.params.cores');
  const { fitted, set } = calibrated(...args);
  expect(fitted).toMatchObject([
    { path: 'nodes.api.params.cores', limited: expect.not.stringMatching('both') },
  ]);
  expect(set).toBe('');
  expect(stdout).not.toContain('--set');
  expect(status).toBe(2);
});

test('failures count with their duration only if the measurement counts them', () => {
  writeFileSync(join(folder, 'all.csv'), `latency_ms\n${'20\n'.repeat(1000)}`);
  const measured = ['--measured', 'all.csv@20/s', 'rate=30/s,p90=20ms'];
  const { levels } = calibrated(...measured, '--set', 'clients.users.timeout=40ms');
  const [all, answered] = levels.map(
    ({ rows }) => rows.find(({ quantile }) => quantile === 0.9)!.simulated_ms,
  );
  expect(all).toBeCloseTo(40, 0);
  expect(answered).toBeLessThan(36);
});

test('data without a rate is refused with a remedy', () => {
  writeFileSync(join(folder, 'few.csv'), 'latency_ms\n20\n');
  expect(command('--measured', 'few.csv')).toMatchObject({
    status: 64,
    stderr: expect.stringContaining('few.csv@135/s'),
  });
});

test('two parameters of which only the sum matters each fit over their whole range', async () => {
  const sizes = [21, 21];
  const loss = async ([a, b]: readonly number[]) => Math.abs(a! + b! - 20);
  const best = await descend(sizes, loss, await scan(sizes, loss));
  expect([await reach(sizes, loss, best, 0, 0, 0.5), await reach(sizes, loss, best, 0, 20, 0.5)]).toEqual([
    0, 20,
  ]);
});
