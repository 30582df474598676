/**
 * `limit` must find the planted bottleneck of random systems, and `run` must find the planted harmful fault.
 * `npm run campaign -- generator` tests 100 systems. `-t 'system.44$'` selects one.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { LimitResult } from '../../src/analysis/results/limit.js';
import { runScenario } from '../../src/experiment/run-scenario.js';
import { openScenario } from '../../src/host/files/scenario-file.js';
import { SIZES } from '../campaigns/sizes.mjs';
import { countMaxOf } from '../support/binomial.mjs';
import { effort } from '../support/effort.js';
import { expectRightOrKnown } from '../support/known.mjs';
import { PART_COUNT, partOf } from '../support/part.mjs';
import { ROOT } from '../support/repository.js';
import { runnerOf } from '../support/runner.js';
import { capacityOf, isAbout } from './decoys.js';
import { bottleneckOf } from './estimated.js';
import { bottlenecks, faultySystemOf, type System, systemOf, withOtherTiming } from './systems.js';

/** Outside campaigns, the systems are a sample of one for each kind of bottleneck. */
const numbers = partOf([...Array(effort(bottlenecks.length, SIZES.generator)).keys()]);
/** A search for the limit takes about ten seconds, so only campaigns search every system. */
const searched = numbers.filter((number) => number % effort(bottlenecks.length, 1) === 0);
const faulty = numbers.filter((number) => number % effort(9, 1) === 0);
const EXCESSES_MAX = effort(0, countMaxOf(searched.length, 0.01, PART_COUNT));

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

const excesses: string[] = [];

test.each(searched)(
  'limit is within a tenth of the capacity, and confirms the planted and estimated bottleneck of system %i',
  (number) => {
    const system = systemOf(number);
    const { title, capacity, bottleneck } = system;
    const { held, factors } = limitOf(system);
    const named = factors.map(({ subject }) => subject).join(' and ') || 'nothing';
    const isPlanted =
      factors.length > 0 && factors.every((factor) => isAbout(factor, capacityOf(system.sites.planted)));
    const planted = `${bottleneck.group} ${bottleneck.resource}`;
    const line = `${title}: ${held}/s by ${named}; planted: ${capacity}/s by ${planted}`;
    console.log(line);
    if (held > 1.02 * capacity) excesses.push(line);
    const misses: string[] = [];
    if (Math.abs(held / capacity - 1) > 0.1) misses.push(`finds ${held}/s`);
    if (!isPlanted) misses.push(`names ${named}`);
    expectRightOrKnown(`generator-limit/${number}`, misses.join(', '));
    expect(bottleneckOf(system.scenario).named).toBe(planted);
  },
);

test('at most 1 % of these limits are more than 2 % too high', () => {
  expect(excesses.length, excesses.join('\n')).toBeLessThanOrEqual(EXCESSES_MAX);
});

async function runOf(system: System, faults: readonly unknown[]) {
  // Without a duration, the bounds apply to the outage, in which one run has too few requests.
  const runs = 'duration' in system.scenario ? 1 : undefined;
  const source = openScenario(fileOf({ ...system, scenario: { ...system.scenario, faults, runs } }));
  return (await runScenario(source, await source.load(), {}, runnerOf()))!;
}

test.each(faulty)(
  'run names the harmful fault, and neither of two harmless ones, in system %i',
  async (number) => {
    const system = withOtherTiming(faultySystemOf(number), number);
    const faults = system.scenario.faults as readonly unknown[];
    const harmless = await runOf(system, faults.toSpliced(system.harmful, 1));
    expect.soft(harmless.result.verdict, `${system.title}: ${JSON.stringify(faults)}`).toBe('pass');
    const { result, scenario } = await runOf(system, faults);
    const planted = scenario.faults[system.harmful]!.text;
    const named = (result as { cause?: { faults: readonly string[] } }).cause?.faults ?? [];
    const isRight = named.length === 1 && named[0] === planted;
    const answer = `${result.verdict}, by ${named.join(' and ') || 'no fault'}; planted: ${planted}`;
    expectRightOrKnown(`generator-cause/${number}`, isRight ? undefined : answer);
  },
);
