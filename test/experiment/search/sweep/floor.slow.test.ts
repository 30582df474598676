/** The points of a sweep get the evidence that `run` would give them, within one budget. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { SweepResult } from '../../../../src/analysis/results/sweep.js';
import { foretellIn } from '../../../support/foretell.js';
import { ROOT } from '../../../support/repository.js';

const out = mkdtempSync(join(tmpdir(), 'foretell-floor-'));
afterAll(() => rmSync(out, { recursive: true }));

/** With 4 threads, the true p99 is about five times the bound. The first seed happens to meet it. */
const LUCKY = ['bench/questions/rare-exports.yaml', '--seed', '201', '--no-report', '--out', out];

const sweep = (threads: string, ...flags: string[]): string =>
  foretellIn(ROOT)('sweep', ...LUCKY, '--vary', `nodes.web.params.threads=${threads}`, ...flags).stdout;

const resultOf = (...flags: string[]): SweepResult => JSON.parse(sweep('4,8', '--json', ...flags));

test('a lucky seed passes no point', () => {
  const { points, rerun } = resultOf();
  expect(points.map(({ verdict }) => verdict)).toEqual(['fail', 'pass']);
  expect(points[1]!.runs).toBeGreaterThanOrEqual(10);
  expect(rerun).toMatch(/--seed 201$/);
  expect(resultOf('--jobs', '1').points).toEqual(points);
});

test('a stated number of runs replaces the floor', () => {
  const { points } = resultOf('--runs', '1');
  expect(points.map(({ verdict, runs }) => `${verdict} ${runs}`)).toEqual(['pass 1', 'pass 1']);
});

test('the points share the ceiling, and the output says so', () => {
  const textOf = (threads: string) => sweep(threads, '--set', 'effort=0.06').replace(/\s+/g, ' ');
  expect(textOf('8,9')).not.toContain('the budget allowed');
  expect(textOf('8..15')).toContain('at 8 passing points, the budget allowed as few as 3 seeds');
});
