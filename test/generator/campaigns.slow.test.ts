/**
 * `limit` must find the planted bottleneck of random systems, and `run` must find the planted harmful fault.
 * `npm run campaign -- generator` tests 100 systems. `FIRST_SYSTEM=44` skips the systems before that number.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { LimitResult } from '../../src/analysis/results/limit.js';
import { runScenario } from '../../src/experiment/run-scenario.js';
import { openScenario } from '../../src/host/files/scenario-file.js';
import { effort } from '../support/effort.js';
import { ROOT } from '../support/repository.js';
import { runnerOf } from '../support/runner.js';
import { capacityOf, isAbout } from './decoys.js';
import { bottleneckOf } from './estimated.js';
import { bottlenecks, faultySystemOf, type System, systemOf, withOtherTiming } from './systems.js';

/** Outside campaigns, the systems are a sample of one for each kind of bottleneck, and no miss is allowed. */
const numbers = Array.from({ length: effort(bottlenecks.length, 100) }, (_, number) => number).slice(
  Number(process.env.FIRST_SYSTEM ?? 0),
);
/** A search for the limit takes about ten seconds, so only campaigns search every system. */
const searched = numbers.filter((number) => number % effort(bottlenecks.length, 1) === 0);
const faulty = numbers.filter((number) => number % effort(9, 1) === 0);
const MISSES_MAX = effort(0, 2);
const EXCESSES_MAX = effort(0, 1);

const folder = mkdtempSync(join(tmpdir(), 'foretell-generator-'));
afterAll(() => rmSync(folder, { recursive: true }));

function fileOf({ scenario }: System): string {
  const file = join(folder, 'system.yaml');
  writeFileSync(file, JSON.stringify(scenario, null, 2));
  return file;
}

/** Runs `foretell limit` in a process of its own, because a process that has run many other models is much slower. */
function limitOf(system: System) {
  const args = ['limit', fileOf(system), '--json', '--no-report', '--jobs', '1'];
  const { stdout, stderr } = spawnSync('node', [`${ROOT}dist/bundle/cli.js`, ...args], {
    cwd: folder,
    encoding: 'utf8',
    env: { ...process.env, FORETELL_NO_ADVICE: undefined },
  });
  expect(stdout, `${system.title}: ${stderr}`).not.toBe('');
  const { load, bottleneck = [] } = JSON.parse(stdout) as LimitResult;
  return { held: load?.held ?? 0, factors: bottleneck };
}

test('limit is within 10 % of the capacity, confirms the bottleneck that was planted and estimated, and is not more than 2 % too high', () => {
  const misses: string[] = [];
  const excesses: string[] = [];
  const disagreements: string[] = [];
  for (const system of searched.map((number) => systemOf(number))) {
    const { title, capacity, bottleneck } = system;
    const { held, factors } = limitOf(system);
    const named = factors.map(({ subject }) => subject).join(' and ') || 'nothing';
    const isPlanted =
      factors.length > 0 && factors.every((factor) => isAbout(factor, capacityOf(system.sites.planted)));
    const planted = `${bottleneck.group} ${bottleneck.resource}`;
    const line = `${title}: ${held}/s by ${named}; planted: ${capacity}/s by ${planted}`;
    // A campaign takes minutes, and the test runner holds `console.log` back until a test yields.
    if (effort(false, true)) process.stdout.write(`${line}\n`);
    if (Math.abs(held / capacity - 1) > 0.1 || !isPlanted) misses.push(line);
    if (held > 1.02 * capacity) excesses.push(line);
    const estimated = bottleneckOf(system.scenario).named;
    if (estimated !== planted) disagreements.push(`${line}; estimated: ${estimated}`);
  }
  console.log(
    `limit: ${searched.length - misses.length} of ${searched.length} right, ${excesses.length} too high; estimate agrees on ${searched.length - disagreements.length}`,
  );
  expect.soft(misses.length, misses.join('\n')).toBeLessThanOrEqual(MISSES_MAX);
  expect.soft(excesses.length, excesses.join('\n')).toBeLessThanOrEqual(EXCESSES_MAX);
  expect.soft(disagreements.length, disagreements.join('\n')).toBeLessThanOrEqual(MISSES_MAX);
});

async function runOf(system: System, faults: readonly unknown[]) {
  // Without a duration, the bounds apply to the outage, in which one run has too few requests.
  const runs = 'duration' in system.scenario ? 1 : undefined;
  const source = openScenario(fileOf({ ...system, scenario: { ...system.scenario, faults, runs } }));
  return (await runScenario(source, await source.load(), {}, runnerOf()))!;
}

test('run names the harmful fault, and neither of two harmless ones', async () => {
  const misses: string[] = [];
  for (const system of faulty.map((number) => withOtherTiming(faultySystemOf(number), number))) {
    const faults = system.scenario.faults as readonly unknown[];
    const harmless = await runOf(system, faults.toSpliced(system.harmful, 1));
    expect.soft(harmless.result.verdict, `${system.title}: ${JSON.stringify(faults)}`).toBe('pass');
    const { result, scenario } = await runOf(system, faults);
    const planted = scenario.faults[system.harmful]!.text;
    const named = (result as { cause?: { faults: readonly string[] } }).cause?.faults ?? [];
    if (named.length !== 1 || named[0] !== planted)
      misses.push(
        `${system.title}: ${result.verdict}, by ${named.join(' and ') || 'no fault'}; planted: ${planted}`,
      );
  }
  console.log(`causes: ${faulty.length - misses.length} of ${faulty.length} right`);
  expect(misses.length, misses.join('\n')).toBeLessThanOrEqual(MISSES_MAX);
});
