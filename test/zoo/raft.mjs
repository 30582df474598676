/**
 * Runs every Raft hunt on the unmodified model, and prints a table of the seeds that passed.
 *
 *     npm run campaign -- raft                  runs a million seeds of each hunt, or as many as --runs says
 *     npm run campaign -- raft --for 8h         limits the total time, which the hunts share equally
 *     npm run campaign -- raft --write          also writes the table to README.md
 *     npm run campaign -- raft --on redis://…   runs on a fleet; use --jobs 2 for local threads
 *
 * The script resumes the previous campaign of the same build, even after Ctrl-C or kill -9. Results and failures are
 * written to out/campaign. The exit code is 1 if a seed failed or was inconclusive.
 */
import { spawn } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { text } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { formatCount } from '../../dist/src/analysis/format.js';
import { milliseconds } from '../../dist/src/host/cli/option-values.js';
import { withCleanSeeds } from './page.mjs';

const FOLDERS = ['scenarios/consensus', 'test/scenarios/consensus'];
const OUT = 'out/campaign';
const PAGE = 'test/zoo/README.md';
/** An empty corpus. The regression scenarios are skipped here because `npm test` runs them. */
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
// Ctrl-C also interrupts the current hunt. The remaining hunts then only report their earlier results.
process.on('SIGINT', () => {
  until = 0;
});

mkdirSync(CORPUS, { recursive: true });
const files = FOLDERS.flatMap((folder) =>
  readdirSync(folder).flatMap((name) => (name.startsWith('raft-hunt') ? [`${folder}/${name}`] : [])),
);
const results = [];
for (const [i, file] of files.entries())
  results.push(await hunt(file, (until - performance.now()) / (files.length - i)));

const table = [
  `The unmodified Raft model was hunted from seed 1 by \`npm run campaign -- raft\` with version ${results[0].version}.`,
  '',
  '| hunt | clean seeds | failed | inconclusive | operations | faults |',
  '| --- | ---: | ---: | ---: | ---: | ---: |',
  ...results.map((result, i) => rowOf(`[${basename(files[i], '.yaml')}](../../${result.file})`, [result])),
  rowOf('all', results),
].join('\n');
console.log(table);
if (write) writeFileSync(PAGE, withCleanSeeds(readFileSync(PAGE, 'utf8'), table));
for (const { file, failures, inconclusive, reasons, files: written } of results) {
  if (failures.length + inconclusive.length === 0) continue;
  console.error(
    `\n${file}: ${reasons.map(({ text }) => text).join('; ')}\nsee ${written.minimal ?? written.result}`,
  );
  process.exitCode = 1;
}

async function hunt(file, ms) {
  const args = [
    ...['hunt', file, '--seed', '1', '--all', '--resume', '--json', '--no-report'],
    // The scenario files have a low event limit to stop mutants early, but a few correct runs need more events.
    ...['--out', OUT, '--corpus', CORPUS, '--set', 'maxEvents=1000000'],
    ...Object.entries(passed).flatMap(([name, value]) => [`--${name}`, value]),
    ...(ms === Infinity ? [] : ['--for', ms > 0 ? `${Math.ceil(ms)}ms` : '1ns']),
  ];
  const child = spawn(process.execPath, ['dist/bundle/cli.js', ...args], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const json = await text(child.stdout);
  if (json !== '') return JSON.parse(json);
  // There is no JSON if the hunt was interrupted during startup, or if it printed an error.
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
