/**
 * Whether ordinary questions get the right answer with default options, and how long a user waits. It needs an idle machine.
 *
 *     npm run bench -- questions [--failing] [ROW ...] [--unit SECONDS]
 *
 * It prints a Markdown table, which README.md in this folder explains. `--failing` selects the designs that fail.
 * `--unit` gives T or L in place of measuring it.
 */
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import type { Result } from '../src/analysis/results/result.js';
import { FAILING_ROWS } from './questions/failing.js';
import { type Measured, measure } from './questions/measure.js';
import { ROWS, type Row } from './questions/rows.js';
import { L, T, type Unit } from './questions/units.js';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
/** A command is stopped at this multiple of its target. */
const STOP_FACTOR = 2;

/** `share` of the rows of a set should be right and within their targets. */
const SETS = {
  ordinary: { rows: ROWS, unit: T, share: 1 },
  failing: { rows: FAILING_ROWS, unit: L, share: 0.9 },
};

async function medianOfThreeMs({ measureMs }: Unit): Promise<number> {
  const times: number[] = [];
  for (let i = 0; i < 3; i++) times.push(await measureMs(ROOT));
  return times.toSorted((a, b) => a - b)[1]!;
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
const { rows, unit, share } = SETS[values.failing ? 'failing' : 'ordinary'];
const names = positionals.length > 0 ? positionals : Object.keys(rows);
if (!names.every((name) => Object.hasOwn(rows, name)) || !(Number(values.unit ?? 1) > 0)) {
  console.error(
    `usage: questions [--failing] [ROW ...] [--unit SECONDS]\nrows: ${Object.keys(rows).join(', ')}`,
  );
  process.exit(64);
}

const unitMs = values.unit === undefined ? await medianOfThreeMs(unit) : 1000 * Number(values.unit);
const inUnit = (ms: number | undefined) =>
  ms === undefined ? '–' : `${(ms / unitMs).toFixed(2)} ${unit.name}`;
// A short run fills the code cache, as the first of the three runs does for T.
await measure(`${ROOT}dist`, [
  'run',
  `${ROOT}bench/questions/raft-ten-seconds.yaml`,
  '--runs',
  '1',
  '--no-advice',
]);

console.log(
  `${unit.name} is ${(unitMs / 1000).toFixed(1)} s, with Node.js ${process.versions.node} on ${availableParallelism()} cores.\n`,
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
    `${target} ${unit.name}`,
    yesUnless(missed),
    operations.toLocaleString('en-US'),
    `${Math.round(peakBytes / 1e6)} MB`,
  ];
  console.log(`| ${cells.join(' | ')} |`);
}
console.log(
  `\nRight answers: ${totals.right} of ${names.length}. Right and within the target: ${totals.onTarget}, and ${Math.ceil(share * names.length)} should be.`,
);
