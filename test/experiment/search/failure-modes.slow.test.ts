/** The rows of a large design rest on few runs, and say so. A small `effort` makes this design count as large. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { failureFindings, failureTable, screeningTexts } from '../../../reports/pages/failure-modes.js';
import type { FailureMode } from '../../../src/analysis/results/design.js';
import { mostHarmfulOf } from '../../../src/analysis/results/harm.js';
import { runFailureModes } from '../../../src/experiment/search/failure-modes/run.js';
import { withRunner } from '../../../src/host/cli/runner.js';
import { openScenario } from '../../../src/host/files/scenario-file.js';
import { foretellIn } from '../../support/foretell.js';

const folder = mkdtempSync(join(tmpdir(), 'foretell-modes-'));
afterAll(() => rmSync(folder, { recursive: true }));

const file = join(folder, 'large.yaml');
writeFileSync(
  file,
  `
effort: 0.1
nodes:
  api:
    model: service
    count: 2
    params: { cores: 8, operations: [ compute 1ms, call stock, call prices, call db.write, call tips ] }
    calls: { db: { timeout: 200ms }, stock: { timeout: 200ms }, prices: { timeout: 200ms }, tips: { timeout: 20ms, fallback: value(null) } }
  stock: { model: service, count: 3, params: { cores: 1, operations: [ compute 2ms ] } }
  prices: { model: service, count: 10, params: { operations: [ wait 1ms ] } }
  tips: { model: service, params: { operations: [ wait 1ms ] } }
  db: { model: database, count: 2, params: { service: 0.5ms, failoverAfter: 12s } }
clients:
  users: { target: api, arrivals: poisson(300/s), balance: round-robin, timeout: 1s, keys: uniform(100k) }
expect: [ "p99(users) < 100ms" ]
`,
);

let failureModes: readonly FailureMode[];
beforeAll(async () => {
  const study = { source: openScenario(file), settings: [], failed: [] };
  ({ failureModes } = await withRunner({ jobs: 1 }, (runner) => runFailureModes(study, runner)));
}, 300_000);

const mode = (name: string) => failureModes.find(({ text }) => text === name);
const designOf = () => ({ failureModes, objectives: [], run: { rows: [] }, missing: [] });
const rowOf = (name: string) =>
  failureTable([mode(name)], designOf())
    .rows[0].map(({ text }) => text)
    .join(' | ');

test('every mode has a row, and the worst has a whole verdict', () => {
  expect(failureModes).toHaveLength(17);
  const { runs, isScreened, length_s } = mostHarmfulOf(failureModes)[0];
  expect([runs >= 3, isScreened, length_s >= 30]).toEqual([true, undefined, true]);
});

test('a failure that nothing repairs is shortened, and its row claims neither the whole fault nor a recovery', () => {
  const { length_s, errors, recovery_s, isCritical, atLightLoad, runs } = mode('one node of prices lost');
  expect([length_s, runs, recovery_s, isCritical, atLightLoad.length_s >= 30]).toEqual([
    10,
    1,
    undefined,
    true,
    true,
  ]);
  expect(errors.value).toBeCloseTo(0.1, 1);
  expect(errors.ciLow).toBeNull();
  expect(rowOf('one node of prices lost')).toMatch(/lost \(10\ss\).*not simulated.*missed in one run/);
  expect(screeningTexts(designOf()).join(' ')).toMatch(
    /rest on one run.*does not show whether the design recovers/,
  );
});

test('a failover after the shortened time is not missed, and its lost writes are counted', () => {
  const { length_s, recovery_s, isCritical, atLightLoad, lostWrites } = mode('the primary of db lost');
  expect([length_s, isCritical, atLightLoad]).toEqual([30, false, undefined]);
  expect(Math.abs(recovery_s.value - 12)).toBeLessThan(2.5);
  expect(lostWrites.value).toBeLessThan(5);
});

test('an overload that a light load would hide is found', () => {
  const { verdict, length_s, errors } = mode('one node of stock slow');
  expect([verdict, length_s]).toEqual(['fail', 30]);
  expect(errors.value).toBeCloseTo(1 / 3, 1);
});

test('a failure without harm has its whole length, and is not called harmless after one run', () => {
  expect(mode('tips unreachable')).toMatchObject({ length_s: 30, runs: 1, isHarmless: true });
  expect(rowOf('tips unreachable')).toContain('held in one run');
  const finding = failureFindings(designOf()).find(({ text }) => text.includes('tips unreachable'));
  expect(finding.label).toBe('No harm in one run');
});

test('the command of a shortened row repeats its result', () => {
  const { replay, expectations, verdict } = mode('one node of prices lost');
  const args = replay.match(/'[^']*'|\S+/g).map((word) => word.replaceAll("'", ''));
  const replayed = JSON.parse(
    foretellIn(folder)(...args.slice(1), '--json', '--no-advice', '--no-report').stdout,
  );
  expect([replayed.verdict, replayed.expectations[0].observed]).toEqual([verdict, expectations[0].observed]);
});
