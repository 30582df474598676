/**
 * `foretell determinism` end to end: identical runs, differing runs, and usage errors.
 *
 * Runs the built `foretell`, so build first (`npm test` does).
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { Determinism } from '../../../src/analysis/results/determinism.js';
import { foretellIn } from '../../support/foretell.js';

const DIR = mkdtempSync(join(tmpdir(), 'foretell-determinism-'));
afterAll(() => rmSync(DIR, { recursive: true, force: true }));

const foretell = foretellIn(DIR);
const determinism = (...args: readonly string[]) => foretell('determinism', ...args);

/** Writes a model whose timer duration in ms is the expression `delay`, and returns the name of its scenario file. */
function writeScenario(name: string, delay: string): string {
  writeFileSync(
    join(DIR, `${name}.js`),
    `let runs = 0;
export const model = {
  name: 'mine/${name}', about: 'It rolls.', source: 'none', leavesOut: 'all', params: {},
  init(_durable, ctx) {
    runs += 1;
    ctx.setTimer({ kind: 'roll' }, 1e6);
    return {};
  },
  on: {
    roll(_state, _message, ctx) {
      ctx.setTimer({ kind: 'roll' }, Math.ceil(1e6 * (${delay})));
    },
  },
};
`,
  );
  writeFileSync(
    join(DIR, `${name}.yaml`),
    `name: ${name}\nquestion: Is it the same?\nduration: 1s\nnodes: { db: { model: ./${name}.js, count: 2 } }\n`,
  );
  return `${name}.yaml`;
}

test('identical runs exit with 0, as text and as JSON', () => {
  const file = writeScenario('fair', '1 + ctx.random()');
  const output = determinism(file, '--seed', '7', '--set', 'duration=100ms');
  expect(output).toMatchObject({ status: 0, stderr: '' });
  expect(output.stdout).toMatch(/^PASS {2}fair\n.*identical: seed 7, \d+ events.*\s[0-9a-f]{16}\n/);
  expect(output.stdout).toContain('Repeated run\n  No difference.\n');
  expect(output.stdout).toMatch(/reference event queue\s+No difference/);
  const json = JSON.parse(determinism(file, '--json', '--against', 'freeze').stdout) as Determinism;
  expect(json).toMatchObject({
    kind: 'determinism',
    scenario: 'fair',
    same: true,
    comparisons: [{ against: 'freeze', difference: null }],
  });
});

test.each([
  ['Math.random', '1 + Math.random()'],
  ['the system clock', '1 + (performance.now() % 1)'],
  ['a module variable', '1 + runs / 100'],
])('runs that differ by %s exit with 1 and name the event that set the timer', (_by, delay) => {
  const name = `unseeded${delay.length}`;
  const output = determinism(writeScenario(name, delay));
  expect(output).toMatchObject({ status: 1, stderr: '' });
  expect(output.stdout).toMatch(new RegExp(`^FAIL {2}${name}\n`));
  expect(output.stdout).toMatch(/Event 3 .*differs.* time/);
  expect(output.stdout).toMatch(/first run: event 3 .*\d\.\d{9} s.* roll .*db\/[12]/);
  expect(output.stdout).toMatch(/scheduled in: event [12] .*0\.001000000 s.* roll .*db\/[12]/);
  expect(output.stdout.split('\n').filter((line) => line.length > 80)).toEqual([]);
});

test('usage errors exit with 64, without a stack trace', () => {
  const file = writeScenario('right', '1');
  for (const args of [['no-such.yaml'], [file, '--against', 'time'], [file, '--set', 'duration'], []]) {
    const { status, stdout, stderr } = determinism(...args);
    expect([status, stdout]).toEqual([64, '']);
    expect(stderr).not.toContain('    at ');
    expect(stderr).not.toBe('');
  }
});
