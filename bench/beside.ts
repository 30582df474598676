/**
 * Compares the speed of this build with that of another commit.
 *
 *     npm run bench -- beside [rows] [--turns 9] [--commit HEAD]
 *
 * The two builds run each benchmark alternately, each time in a new process. The result is the median ratio of their
 * CPU times (for the page, elapsed times), with a confidence interval.
 * The command fails if a benchmark is significantly slower than in that commit.
 */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { quantileInterval } from '../src/analysis/stats/ranks.js';
import { buildOf } from './beside/build.js';
import { COMMANDS, measureCommand } from './beside/commands.js';
import { measure, ROWS } from './beside/rows.js';
import { measureWait, WAITS } from './beside/waits.js';
import { median } from './measure.js';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
/** A row fails if its whole confidence interval is above this ratio. */
const RATIO_MAX = 1.05;
const ALL = { ...ROWS, ...COMMANDS, ...WAITS };

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    turns: { type: 'string', default: '9' },
    commit: { type: 'string', default: 'HEAD' },
    /** With `--build dist`, measures one row in this process with the build in that folder, and prints the time. */
    build: { type: 'string' },
  },
});

const COLUMNS = [17, 12, 10, 10, 7, 15, 7];
const print = (...cells: readonly string[]) =>
  console.log(
    cells.map((cell, i) => (i < 2 ? cell.padEnd(COLUMNS[i]!) : cell.padStart(COLUMNS[i]!))).join(' '),
  );

/** Formats nanoseconds, as microseconds or milliseconds if the value is large. */
function time(ns: number): string {
  const [size, unit] = ns < 1e4 ? [1, 'ns'] : ns < 1e7 ? [1e3, 'µs'] : [1e6, 'ms'];
  return `${(ns / size).toFixed(0)} ${unit}`;
}

/** Returns whether the row is significantly slower in this build. */
async function compare(name: string, turns: number): Promise<boolean> {
  const old = buildOf(values.commit, ROOT);
  const took = (build: string) =>
    name in WAITS
      ? measureWait(name, build, old)
      : name in COMMANDS
        ? measureCommand(name, build, old)
        : Number(execFileSync(process.execPath, [fileURLToPath(import.meta.url), name, '--build', build]));
  const pairs = [];
  while (pairs.length < turns) pairs.push({ old: await took(old), new: await took(`${ROOT}/dist`) });
  const ratios = pairs.map((pair) => pair.new / pair.old).toSorted((a, b) => a - b);
  const interval = quantileInterval(ratios, 0.5);
  const { unit } = ALL[name]!;
  const isOver = median(ratios) > RATIO_MAX;
  const isCertain = interval !== undefined && interval.low > RATIO_MAX;
  const cost = COMMANDS[name]?.by === 'memory' ? (bytes: number) => `${(bytes / 1e6).toFixed(0)} MB` : time;
  print(
    name,
    unit,
    cost(median(pairs.map((pair) => pair.old))),
    cost(median(pairs.map((pair) => pair.new))),
    median(ratios).toFixed(2),
    interval === undefined ? 'too few turns' : `${interval.low.toFixed(2)} to ${interval.high.toFixed(2)}`,
    !isOver ? 'ok' : isCertain ? 'slower' : 'unsure',
  );
  return isCertain;
}

async function main(): Promise<void> {
  const names = positionals.length > 0 ? positionals : Object.keys({ ...ROWS, ...COMMANDS });
  const unknown = names.find((name) => ALL[name] === undefined);
  if (unknown !== undefined) throw new Error(`no row ${unknown}; there are ${Object.keys(ALL).join(', ')}`);
  const turns = Number(values.turns);
  if (!(turns >= 1)) throw new Error('--turns is a number from 1');
  print('row', 'cost of a', 'old', 'new', 'ratio', 'interval', '');
  for (const name of names) if (await compare(name, turns)) process.exitCode = 1;
}

if (values.build !== undefined) console.log(await measure(positionals[0]!, values.build));
else await main();
