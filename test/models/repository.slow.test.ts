/** The template repository works as a team would use it: its tests pass, its hunt finds nothing, and a bug is found. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { effort } from '../support/effort.js';

const ROOT = new URL('../..', import.meta.url).pathname;
const CLI = join(ROOT, 'dist/bundle/cli.js');
const VITEST = join(ROOT, 'node_modules/vitest/vitest.mjs');
/** Inside the package, whose other packages a team would have installed. */
const HERE = join(ROOT, 'out/docs/repository');
const MODEL = join(HERE, 'models/quorum-register.js');

beforeAll(() => {
  rmSync(HERE, { recursive: true, force: true });
  cpSync(join(ROOT, 'models/examples/repository'), HERE, { recursive: true });
  mkdirSync(join(HERE, 'node_modules'));
  symlinkSync(ROOT, join(HERE, 'node_modules/foretell'), 'dir');
});

const run = (command: string, ...args: readonly string[]) =>
  spawnSync(command, args, { cwd: HERE, encoding: 'utf8', env: { ...process.env, NO_COLOR: '1' } });
const hunt = (...args: readonly string[]) =>
  run('node', CLI, 'hunt', 'scenarios/quorum-register.yaml', '--no-report', '--jobs', '1', ...args);

test('its model is short enough to read', () => {
  expect(readFileSync(MODEL, 'utf8').split('\n').length).toBeLessThan(70);
});

describe('the unmodified template', () => {
  test('its own tests pass', () => {
    const { status, stdout } = run('node', VITEST, 'run');
    expect(stdout).toMatch(/Tests {2}\d+ passed/);
    expect(status).toBe(0);
  });

  test('its hunt replays past failures, and finds nothing', () => {
    const { status, stdout } = hunt('--runs', `${effort(40, 200)}`, '--json');
    expect(JSON.parse(stdout).regressions).toMatchObject([{ verdict: 'pass' }]);
    expect(status).toBe(0);
  });
});

test('its workflow calls only commands that exist', () => {
  const { jobs } = parse(readFileSync(join(HERE, '.github/workflows/foretell.yml'), 'utf8')) as {
    jobs: Record<string, { steps: { run?: string }[] }>;
  };
  const lines = Object.values(jobs).flatMap(({ steps }) => steps.flatMap((step) => step.run ?? []));
  const commands = lines.filter((line) => line.includes('foretell'));
  expect(commands).toHaveLength(3);
  for (const line of commands) {
    const [, command, ...words] = line
      .replace('npx ', '')
      .replace(/\$\{\{ matrix.part \}\}/, '1')
      .split(' ');
    const help = run('node', CLI, command!, '--help').stdout;
    for (const option of words.filter((word) => word.startsWith('--'))) expect(help).toContain(option);
  }
});

test('with the bug described in its guide, both the regression case and newly generated cases fail', () => {
  const text = readFileSync(MODEL, 'utf8');
  const rule = 'ctx.self, id]';
  expect(text.split(rule)).toHaveLength(2);
  writeFileSync(MODEL, text.replace(rule, 'ctx.self, 0]'));
  const back = hunt();
  expect(back.stdout).toContain('same-version-twice.yaml');
  expect(back.status).toBe(1);
  rmSync(join(HERE, 'scenarios/regressions'), { recursive: true });
  const found = hunt();
  // The bug needs no fault, but shrinking may state the random delays that it needs as a few explicit ones.
  expect(found.stdout).toMatch(/to\s+(no|\d)\s+faults?\s+and\s+\d\s+operations/);
  expect(found.status).toBe(1);
  const replay = /Replay: foretell (replay \S+)/.exec(found.stdout)![1]!;
  expect(run('node', CLI, ...replay.split(' '), '--no-report').stderr).toContain(
    'reproduced the recorded run',
  );
  expect(run('node', VITEST, 'run').status).toBe(1);
});
