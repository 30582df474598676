/** `npm run soak`: runs the tests that are too long for the gate. See "Long tests" in test/README.md. */
import { execSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { InvalidArgumentError, program } from 'commander';
import { USAGE_ERROR } from '../support/by-name.mjs';
import { allCases } from './cases.mjs';
import { hasTopic, logOf, queueOf, runCases } from './runner.mjs';

const FOLDER = 'out/soak';
const LOG_LINES_SHOWN = 40;
const UNITS_MS = { s: 1000, min: 60_000, h: 3_600_000 };

program
  .name('npm run soak --')
  .argument('[topics...]', 'parts of the names that --list shows, such as caching or corpus/messaging')
  .option(
    '--for <time>',
    'the time budget, such as 90s, 30min or 5h (default: until each case has run)',
    timeOf,
  )
  .option('--jobs <count>', 'the number of concurrent cases', countOf, availableParallelism())
  .option('--failed', 'only the cases whose last run failed')
  .option('--list', 'print the cases in their order, and run none')
  .parse();

const { for: budgetMs = Infinity, jobs, failed, list } = program.opts();
const cases = selected(allCases(), program.args);
const queue = queueOf(cases, FOLDER).filter(({ last }) => !failed || last?.outcome === 'failed');
if (list)
  for (const { id, last } of queue) console.log(last ? lineOf(last) : `${'never run'.padEnd(16)} ${id}`);
else await soak();

async function soak() {
  const beganAtMs = Date.now();
  for (const line of new Set(queue.flatMap(({ setup = [] }) => setup))) execSync(line, { stdio: 'inherit' });
  const interrupt = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(name, () => interrupt.abort());
  const revision = execSync('git describe --always --dirty', { encoding: 'utf8' }).trim();
  const entries = await runCases(queue, {
    folder: FOLDER,
    budgetMs: budgetMs - (Date.now() - beganAtMs),
    jobs,
    revision,
    signal: interrupt.signal,
    onEnd(entry) {
      console.log(lineOf(entry));
      if (entry.outcome !== 'failed') return;
      const log = readFileSync(logOf(FOLDER, entry.id), 'utf8').trimEnd().split('\n');
      for (const line of log.slice(-LOG_LINES_SHOWN)) console.log(`    ${line}`);
    },
  });
  const after = queueOf(cases, FOLDER);
  const failing = after.filter(({ last }) => last?.outcome === 'failed');
  const open = after.filter(({ last }) => last?.revision !== revision);
  const count = (wanted) => entries.filter(({ outcome }) => outcome === wanted).length;
  console.log(`\n${count('passed')} passed, ${count('failed')} failed`);
  console.log(`${open.length} of the ${cases.length} selected cases have yet to run on ${revision}.`);
  for (const { id, last } of failing) console.log(`Failed on ${last.revision}: ${id} (${logOf(FOLDER, id)})`);
  const isIdle = queue.length > 0 && count('passed') + count('failed') === 0;
  if (isIdle) console.log('No case ended within the budget.');
  process.exitCode = interrupt.signal.aborted ? 130 : Number(failing.length > 0 || isIdle);
}

function selected(all, topics) {
  const unknown = topics.find((topic) => !all.some((each) => hasTopic(each, topic)));
  if (unknown !== undefined)
    program.error(`no case has the topic ${unknown}; --list shows all cases`, { exitCode: USAGE_ERROR });
  return all.filter((each) => topics.length === 0 || topics.some((topic) => hasTopic(each, topic)));
}

function lineOf({ id, outcome, tookMs }) {
  return `${outcome.padEnd(8)}${(tookMs / 1000).toFixed(0).padStart(6)} s ${id}`;
}

function timeOf(text) {
  const [, number, unit] = /^(\d+(?:\.\d+)?)(s|min|h)$/.exec(text) ?? [];
  if (number === undefined) throw new InvalidArgumentError('Expected a time such as 90s, 30min or 5h.');
  return number * UNITS_MS[unit];
}

function countOf(text) {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError('Expected a whole number of at least 1.');
  return Number(text);
}
