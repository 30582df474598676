/**
 * Whether ordinary questions get the right answer with default options, and how long a user waits. It needs an idle machine.
 *
 *     npm run bench -- questions [--failing] [ROW ...] [--unit SECONDS]
 *
 * It prints a Markdown table. README.md in this folder defines the unit L. `--unit` gives L in place of measuring it.
 * `--failing` selects the designs that fail.
 */
import { execFileSync } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import type { Result } from '../src/analysis/results/result.js';
import { median } from './measure.js';
import { FAILING_ROWS } from './questions/failing.js';
import { type Measured, measure } from './questions/measure.js';
import { ROWS, type Row } from './questions/rows.js';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
/** The simulated seconds in which the order service receives five million requests. */
const UNIT_SECONDS = 20_000;
/** A command is stopped at this multiple of its target. */
const STOP_FACTOR = 2;

/** `share` of the rows of a set should be right and within their targets. */
const SETS = { ordinary: { rows: ROWS, share: 1 }, failing: { rows: FAILING_ROWS, share: 0.9 } };

/** L is the elapsed time of a new process that runs the hand-written loop, as the median of three. */
function measureUnitMs(): number {
  const module = JSON.stringify(new URL('./orders/loop.js', import.meta.url));
  const code = `import(${module}).then(({ ordersLoop }) => ordersLoop(${UNIT_SECONDS}))`;
  const times = Array.from({ length: 3 }, () => {
    const began = performance.now();
    execFileSync(process.execPath, ['--eval', code]);
    return performance.now() - began;
  });
  return median(times);
}

function missedTargets(row: Row, { endMs, peakBytes, result }: Measured, unitMs: number): readonly string[] {
  const { target, bytesPerJobMax = Infinity, seedsMin } = row;
  return [
    result === undefined || endMs > target * unitMs ? 'time' : [],
    peakBytes > bytesPerJobMax * availableParallelism() ? 'memory' : [],
    seedsMin && ((result as Result | undefined)?.seeds.length ?? 0) < seedsMin ? 'seeds' : [],
  ].flat();
}

const yesUnless = (problems: readonly string[]) =>
  problems.length === 0 ? 'yes' : `no: ${problems.join('; ')}`;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { unit: { type: 'string' }, failing: { type: 'boolean' } },
});
const { rows, share } = SETS[values.failing ? 'failing' : 'ordinary'];
const names = positionals.length > 0 ? positionals : Object.keys(rows);
if (!names.every((name) => Object.hasOwn(rows, name)) || !(Number(values.unit ?? 1) > 0)) {
  console.error(
    `usage: questions [--failing] [ROW ...] [--unit SECONDS]\nrows: ${Object.keys(rows).join(', ')}`,
  );
  process.exit(64);
}

const unitMs = values.unit === undefined ? measureUnitMs() : 1000 * Number(values.unit);
const inUnit = (ms: number | undefined) => (ms === undefined ? '–' : `${(ms / unitMs).toFixed(2)} L`);
// A short run fills the code cache.
await measure(`${ROOT}dist`, [
  'run',
  `${ROOT}bench/questions/raft-ten-seconds.yaml`,
  '--runs',
  '1',
  '--no-advice',
]);

console.log(
  `L is ${(unitMs / 1000).toFixed(1)} s, with Node.js ${process.versions.node} on ${availableParallelism()} cores.\n`,
);
console.log('| question | right | answer | end | target | target met | operations | peak memory |');
console.log('|---|---|--:|--:|--:|---|--:|--:|');
const totals = { right: 0, onTarget: 0 };
for (const name of names) {
  const row = rows[name]!;
  const { command, file = `bench/questions/${name}.yaml`, options = [], target } = row;
  const measured = await measure(
    `${ROOT}dist`,
    [command, ROOT + file, ...options],
    STOP_FACTOR * target * unitMs,
  );
  const { result, error, answerMs, endMs, isStopped, operations, peakBytes } = measured;
  const problems = error === undefined ? row.problemsOf(result) : [error];
  const missed = missedTargets(row, measured, unitMs);
  if (problems.length === 0) totals.right += 1;
  if (problems.length + missed.length === 0) totals.onTarget += 1;
  const cells = [
    `\`${name}\``,
    yesUnless(problems),
    inUnit(answerMs),
    `${isStopped ? 'stopped at ' : ''}${inUnit(endMs)}`,
    `${target} L`,
    yesUnless(missed),
    operations.toLocaleString('en-US'),
    `${Math.round(peakBytes / 1e6)} MB`,
  ];
  console.log(`| ${cells.join(' | ')} |`);
}
console.log(
  `\nRight answers: ${totals.right} of ${names.length}. Right and within the target: ${totals.onTarget}, and ${Math.ceil(share * names.length)} should be.`,
);
