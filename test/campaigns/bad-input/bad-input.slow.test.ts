/**
 * Damaged scenarios, traces and histories give no stack trace, no internal error and no hang.
 *
 * `MUTANTS=scenario:17,history:0-99` selects mutants. The files of a mutant that fails stay in `out/bad-input/`.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { effort } from '../../support/effort.js';
import { surpriseOf } from '../../support/known.mjs';
import { partOf } from '../../support/part.mjs';
import { ROOT } from '../../support/repository.js';
import { SIZES } from '../sizes.mjs';
import { historyMutant } from './histories.js';
import { diceOf, type Mutant } from './mutant.js';
import { scenarioMutant } from './scenarios.js';
import { cacheMutant, importMutant } from './traces.js';
import { createWatchdog, failureOf } from './watchdog.js';

/** A command usually takes less than a hundredth of this time. */
const CPU_SECONDS_MAX = Number(process.env.CPU_SECONDS_MAX ?? 30);

const watchdog = createWatchdog();
afterAll(watchdog.stop);

/** Runs the commands of a mutant, counts their results in `counts`, and describes the first failure. */
async function attempt(name: string, mutant: Mutant, counts: Map<string, number>, limit = CPU_SECONDS_MAX) {
  const folder = join(ROOT, 'out/bad-input', name);
  const count = (what: string, by = 1) => counts.set(what, (counts.get(what) ?? 0) + by);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (const [file, content] of Object.entries(mutant.files)) writeFileSync(join(folder, file), content);
  for (const [i, command] of mutant.commands.entries()) {
    const outcome = await watchdog.run(folder, command, limit);
    count('CPU seconds', outcome.cpuSeconds);
    const failure = failureOf(outcome);
    if (failure !== undefined) {
      const title = `${name}: ${failure} in foretell ${command.join(' ')}\n${mutant.origin}`;
      writeFileSync(join(folder, 'failure.txt'), `${title}\n${outcome.output}`);
      return title;
    }
    if (outcome.status === 64 && i === 0) break;
    if (i === 0) count('accepted');
    if (outcome.status !== 64) count(command[0]!);
    if (command[0] === 'run' && outcome.status !== 64 && !/limit\s+of\s+\S+\s+events/.test(outcome.output))
      count('run to the end');
  }
  rmSync(folder, { recursive: true });
  return undefined;
}

const range = (first: number, last: number) => Array.from({ length: last - first + 1 }, (_, i) => first + i);

function selected(kind: string, count: number): readonly number[] {
  if (process.env.MUTANTS === undefined) return partOf(range(0, count - 1));
  const parts = process.env.MUTANTS.matchAll(new RegExp(`${kind}:(\\d+)(?:-(\\d+))?`, 'g'));
  return [...parts].flatMap(([, first, last = first]) => range(Number(first), Number(last)));
}

test.each([
  ['scenario', scenarioMutant, effort(12, SIZES.badScenarios)],
  ['cache', cacheMutant, effort(12, 500)],
  ['import', importMutant, effort(20, 600)],
  ['history', historyMutant, effort(42, 1000)],
])('every %s mutant gives a result or an error message', async (kind, make, count) => {
  const counts = new Map<string, number>();
  const failures: string[] = [];
  const indexes = selected(kind, count);
  for (const index of indexes) {
    const name = `${kind}-${index}`;
    const failure = await attempt(name, make(index, diceOf(name)), counts);
    const surprise = surpriseOf(`bad-input/${name}`, failure);
    if (surprise !== undefined) failures.push(surprise);
  }
  const totals = [...counts].map(([what, total]) => `${what} ${Math.round(total)}`);
  if (effort(false, true))
    process.stdout.write(`${kind}: ${[`mutants ${indexes.length}`, ...totals].join(', ')}\n`);
  expect(failures).toEqual([]);
  if (process.env.MUTANTS !== undefined) return;
  // A mutator whose mutants are all rejected, or all accepted, would test only one half of the code.
  expect(counts.get('accepted')).toBeGreaterThan(indexes.length / 4);
  expect(counts.get('accepted')).toBeLessThan(indexes.length);
});

test.each([
  [
    'a script for a group that is no store',
    'nodes: { db: { model: service } }\nclients: { a: { target: db, script: "insert into test values (1, 10);" } }',
  ],
  [
    'too many nodes because of an autoscaler',
    `nodes:
  api: { model: messaging/read-model, params: { upstream: hpa } }
  hpa: { model: scaling/autoscaler, params: { group: api, min: 2, target: 60% } }`,
  ],
  [
    'a hedged fan-out to 20,000 leaves',
    `nodes:
  root: { model: queueing/fork-join, params: { upstream: leaf, fanOut: 2, hedgeAfter: 20ms } }
  leaf: { model: queueing/station, count: 20000 }
clients: { a: { target: root, arrivals: poisson(2/s) } }`,
  ],
])('%s gives a result or an error message', async (origin, text) => {
  const files = { 'a.yaml': `duration: 1s\n${text}` };
  const mutant = { origin, files, commands: [['run', 'a.yaml', '--jobs', '1', '--no-report']] };
  expect(await attempt('regression', mutant, new Map())).toBeUndefined();
});

test.each([
  [
    'exit code 70',
    'Promise.resolve("{").then(JSON.parse); await new Promise((end) => setTimeout(end, 100));',
    CPU_SECONDS_MAX,
  ],
  ['stack trace', 'process.stderr.write(new Error().stack);', CPU_SECONDS_MAX],
  ['crash', 'process.kill(process.pid, "SIGKILL");', CPU_SECONDS_MAX],
  ['hang', 'for (;;);', 3],
])('control: the campaign detects a planted %s', async (failure, code, limit) => {
  const files = { 'a.yaml': 'nodes: { a: { model: ./a.mjs } }', 'a.mjs': code };
  const mutant = { origin: 'control', files, commands: [['validate', 'a.yaml']] };
  const name = `control-${failure}`;
  expect(await attempt(name, mutant, new Map(), limit)).toContain(`: ${failure} in`);
  rmSync(join(ROOT, 'out/bad-input', name), { recursive: true });
});
