/**
 * The campaign of Raft: each of its hunts, with the model as it is. Prints the table of clean seeds.
 *
 *     npm run zoo:raft                     a million seeds of each hunt; --runs for another number
 *     npm run zoo:raft -- --for 8h         at most so long, in equal shares
 *     npm run zoo:raft -- --write          puts the table into README.md too
 *     npm run zoo:raft -- --on redis://…   on a fleet; or --jobs 2
 *
 * Each call goes on where the last one with the same build has ended, also after Ctrl-C or kill -9. Results and failures
 * are in out/campaign. Exits with 1 if a seed has failed or has no verdict.
 */
import { spawn } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { formatCount } from '../../dist/src/analysis/format.js';
import { milliseconds } from '../../dist/src/host/cli/option-values.js';
import { withCleanSeeds } from './page.mjs';

const FOLDER = 'scenarios/consensus';
const OUT = 'out/campaign';
const PAGE = 'test/zoo/README.md';
/** Empty, because `npm test` runs the past failures. */
const CORPUS = `${OUT}/corpus`;

const type = 'string';
const {
  for: time,
  write,
  ...passed
} = parseArgs({
  options: {
    runs: { type, default: '1000000' },
    for: { type },
    jobs: { type },
    on: { type },
    write: { type: 'boolean' },
  },
}).values;

let until = time === undefined ? Infinity : performance.now() + milliseconds('--for')(time);
// The terminal interrupts the current hunt too. The others only report what they had done before.
process.on('SIGINT', () => {
  until = 0;
});

mkdirSync(CORPUS, { recursive: true });
const files = readdirSync(FOLDER).filter((name) => name.startsWith('raft-hunt'));
const results = [];
for (const [i, file] of files.entries())
  results.push(await hunt(file, (until - performance.now()) / (files.length - i)));

const table = [
  `\`npm run zoo:raft\` ran these hunts on the unmodified Raft model, starting at seed 1. The version of Foretell was ${results[0].version}.`,
  '',
  '| hunt | clean seeds | failed | inconclusive | operations | faults |',
  '| --- | ---: | ---: | ---: | ---: | ---: |',
  ...results.map((result, i) => rowOf(`[${files[i].replace('.yaml', '')}](../../${result.file})`, [result])),
  rowOf('all', results),
].join('\n');
console.log(table);
if (write) writeFileSync(PAGE, withCleanSeeds(readFileSync(PAGE, 'utf8'), table));
for (const { file, failures, inconclusive, reasons, files: written } of results) {
  if (failures.length + inconclusive.length === 0) continue;
  console.error(`\n${file}: ${reasons.join('; ')}\nsee ${written.minimal ?? written.result}`);
  process.exitCode = 1;
}

async function hunt(file, ms) {
  const args = [
    ...['hunt', `${FOLDER}/${file}`, '--seed', '1', '--all', '--resume', '--json', '--no-report'],
    // The files stop broken protocols early; a few correct runs need more events.
    ...['--out', OUT, '--corpus', CORPUS, '--set', 'maxEvents=1000000'],
    ...Object.entries(passed).flatMap(([name, value]) => [`--${name}`, value]),
    ...(ms === Infinity ? [] : ['--for', ms > 0 ? `${Math.ceil(ms)}ms` : '1ns']),
  ];
  const child = spawn(process.execPath, ['dist/bundle/cli.js', ...args], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const json = await text(child.stdout);
  if (json !== '') return JSON.parse(json);
  // It was interrupted while it started, or it has printed an error.
  return until === 0 && ms > 0 ? hunt(file, 0) : process.exit(1);
}

function rowOf(name, hunts) {
  const sum = (numbersOf) => hunts.flatMap(numbersOf).reduce((all, each) => all + each, 0);
  const failed = sum(({ failures }) => failures.map(({ seeds }) => seeds.length));
  const unchecked = sum(
    ({ failures, inconclusive }) =>
      inconclusive.filter(({ seed }) => !failures.some(({ seeds }) => seeds.includes(seed))).length,
  );
  const counts = [
    sum(({ seeds }) => seeds.done) - failed - unchecked,
    failed,
    unchecked,
    sum(({ operations }) => operations),
    sum(({ faults }) => faults.map(({ count }) => count)),
  ];
  return `| ${[name, ...counts.map((count) => formatCount(count))].join(' | ')} |`;
}
