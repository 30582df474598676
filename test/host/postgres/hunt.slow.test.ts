/** A hunt with a real server has a budget of minutes, and announces a failure before it shrinks it. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { defaultSeedsOf } from '../../../src/experiment/hunt/default-seeds.js';
import { createCases, generateScenario } from '../../../src/experiment/hunt/generate.js';
import { minimise } from '../../../src/experiment/hunt/minimal.js';
import { loadScenario } from '../../../src/host/testing/load.js';
import { huntingOf } from '../../../src/scenario/read/hunt.js';
import { foretellIn } from '../../support/foretell.js';
import { programFolder } from '../../support/programs.js';
import { ROOT } from '../../support/repository.js';

const { folder } = programFolder();
const FILE = join(ROOT, 'scenarios/sql/write-skew.yaml');
const { scenario, models } = loadScenario(FILE, { set: { 'clients.app.arrivals': 'poisson(5/s)' } });
const cases = createCases([scenario], huntingOf(scenario), models);

test('the budget counts the statements of the generated load, and has at least 100 seeds', () => {
  const seedsWith = (responses: number) =>
    defaultSeedsOf({ ...cases, probeResults: { ...cases.probeResults!, responses } }, models);
  const seeds = defaultSeedsOf(cases, models);
  expect(seeds).toBeGreaterThan(100);
  expect(seeds).toBeLessThanOrEqual(400);
  expect(seedsWith(0)).toBeGreaterThan(2 * seeds);
  expect(seedsWith(1e6)).toBe(100);
});

test('without shrinking, a case whose outcome is known is not run again', () => {
  const outcome = runCase(generateScenario(cases, models, '1'), models);
  const found = { signature: outcome.failures[0]!.signature, seeds: ['1'] };
  let messages = 0;
  const options = { goOn: () => false, onSend: () => void messages++ };
  const { minimal } = minimise(cases, models, { ...found, outcome }, options);
  expect(messages).toBe(0);
  expect(minimise(cases, models, found, options).minimal).toEqual(minimal);
  expect(messages).toBeGreaterThan(0);
});

test('a hunt in a pipe that gets SIGTERM while it shrinks has printed a command that repeats its failure', async () => {
  const settings = [
    'clients.app.keys=uniform(2)',
    'clients.app.arrivals=poisson(900/s)',
    'clients.app.until=10ms',
  ];
  const args = ['hunt', FILE, '--as-is', ...settings.flatMap((each) => ['--set', each])];
  const child = spawn(process.execPath, [join(ROOT, 'dist/bundle/cli.js'), ...args], { cwd: folder });
  const [line] = await once(child.stdout, 'data');
  child.kill();
  expect(await once(child, 'exit')).toEqual([130, null]);
  const replay = /foretell (hunt .*)/.exec(String(line))![1]!.replace(/['"]/g, '').split(' ');
  const { stdout } = foretellIn(folder)(...replay, '--json', '--no-report');
  expect(JSON.parse(stdout)).toMatchObject({
    verdict: 'fail',
    seeds: { done: 1 },
    failures: [{ minimal: { tried: 0 } }],
  });
});
