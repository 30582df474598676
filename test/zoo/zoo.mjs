/**
 * The bug zoo: hunts every mutant in the catalogue, checks that an expected checker finds it, and shrinks the failure.
 *
 *     npm run campaign -- zoo                      runs 20 campaigns per mutant and writes README.md (up to half a CPU hour each)
 *     npm run campaign -- zoo --quick              runs one campaign per mutant and skips the rarest bugs (half a CPU hour)
 *     npm run campaign -- zoo --only lease reads   selects the mutants whose names contain all of these words
 *     npm run campaign -- zoo --clean 10000        runs this many seeds of each hunt on the unmodified models; none may fail
 *     npm run campaign -- zoo --jobs 2             sets the number of processes (default: one per core)
 *     npm run campaign -- zoo --tries 100          shrinks each failure with at most this many runs
 *     npm run campaign -- zoo --catalogue FILE     reads the mutants from this file
 *
 * `PART=2/5` selects a fifth of the mutants, or of the clean hunts. A part does not write README.md.
 * Exits with 1 if a mutant is missed, or found by a checker that is not among the expected ones.
 */
import { spawn, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { readableOf } from '../../dist/src/experiment/hunt/generate/values.js';
import { createCases } from '../../dist/src/experiment/hunt/generate.js';
import { variations } from '../../dist/src/experiment/hunt/run.js';
import { openForHunt } from '../../dist/src/host/files/scenario-file.js';
import { loadProgram } from '../../dist/src/host/programs/load.js';
import { PART_COUNT, partOf } from '../support/part.mjs';
import { campaign } from './campaign.mjs';
import { problemsOf, readCatalogue } from './catalogue.mjs';
import { loadMutant, loadParts } from './mutant.mjs';
import { cleanSeedsIn, headText, pageText, rowText, summaryOf, withCleanSeeds } from './page.mjs';
import { tested } from './tested.mjs';

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    quick: { type: 'boolean', default: false },
    only: { type: 'boolean', default: false },
    clean: { type: 'string' },
    jobs: { type: 'string', default: String(availableParallelism()) },
    campaigns: { type: 'string' },
    tries: { type: 'string' },
    catalogue: { type: 'string' },
    /** Used by child processes. `i/n` hunts every n-th mutant from the i-th, and prints the results as JSON lines. */
    part: { type: 'string' },
  },
});

const CAMPAIGNS = Number(options.campaigns ?? (options.quick ? 1 : 20));
/** The maximum number of runs for shrinking one failure. */
const TRIES_MAX = Number(options.tries ?? (options.quick ? 30 : 1000));
/** `--quick` skips the mutants whose seed budget exceeds this number. */
const SEEDS_MAX = options.quick ? 4000 : Infinity;
/** The distance between the first seeds of consecutive campaigns. */
const STRIDE = 1_000_000;

const casesByFile = new Map();
const root = fileURLToPath(new URL('../..', import.meta.url));
const whole = options.catalogue === undefined && positionals.length === 0 && PART_COUNT === 1;
const all = readCatalogue(options.catalogue);
const problems = problemsOf(all);
if (problems.length > 0) fail(problems.join('\n'));
const chosen = all.filter(({ name }) => positionals.every((word) => name.includes(word)));
const eligible = chosen.filter(({ seeds }) => seeds <= SEEDS_MAX);
const mutants = partOf(eligible);
const rare = chosen.length - eligible.length;
if (eligible.length === 0) fail(`no mutant has ${positionals.join(' and ')} in its name`);

if (options.clean !== undefined) clean(Number(options.clean));
else if (options.part !== undefined) await huntPart(options.part);
else await huntAll();

function fail(text) {
  process.stderr.write(`${text}\n`);
  process.exit(1);
}

/** Runs the same hunts on the unmodified models, and fails if any hunt reports a failure. */
function clean(seeds) {
  const cli = fileURLToPath(new URL('../../dist/bundle/cli.js', import.meta.url));
  const failing = partOf([...new Set(eligible.map((mutant) => mutant.scenario))]).filter((scenario) => {
    const args = ['hunt', scenario, '--seed', '1', '--runs', String(seeds), '--all', '--jobs', options.jobs];
    return spawnSync(process.execPath, [cli, ...args], { cwd: root, stdio: 'inherit' }).status !== 0;
  });
  if (failing.length > 0) fail(`these hunts fail on the unmodified models: ${failing.join(', ')}`);
}

async function huntAll() {
  const jobs = Number(options.jobs);
  const results = [];
  process.stdout.write(`${headText}\n`);
  const take = (result) => {
    results.push(result);
    process.stdout.write(`${rowText(result)}\n`);
  };
  if (jobs === 1) for (const mutant of mutants) take(await huntOne(mutant));
  else await Promise.all(Array.from({ length: jobs }, (_, i) => startPart(`${i + 1}/${jobs}`, take)));
  const inOrder = mutants.map((mutant) => results.find(({ name }) => name === mutant.name));
  const { text, bad } = summaryOf(inOrder);
  process.stdout.write(`\n${text}\n`);
  if (rare > 0) process.stdout.write(`skipped ${rare} mutants that may need more than ${SEEDS_MAX} seeds\n`);
  if (whole && !options.quick && bad === 0) {
    const path = fileURLToPath(new URL('README.md', import.meta.url));
    writeFileSync(
      path,
      withCleanSeeds(pageText(mutants, inOrder, CAMPAIGNS), cleanSeedsIn(readFileSync(path, 'utf8'))),
    );
  }
  process.exitCode = bad === 0 ? 0 : 1;
}

/** Hunts a share of the mutants in a child process. Resolves when that process has exited. */
function startPart(part, take) {
  const args = [fileURLToPath(import.meta.url), ...process.argv.slice(2), '--part', part];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  createInterface(child.stdout).on('line', (line) => take(JSON.parse(line)));
  return new Promise((resolve, reject) => {
    child.on('close', (code) =>
      code === 0 ? resolve() : reject(new Error(`part ${part} ended with ${code}`)),
    );
  });
}

async function huntPart(part) {
  for (const mutant of partOf(mutants, part))
    process.stdout.write(`${JSON.stringify(await huntOne(mutant))}\n`);
}

async function huntOne(mutant) {
  if (mutant.test !== undefined) return { name: mutant.name, campaigns: [tested(mutant)] };
  const loaded = await loadMutant(mutant);
  const file = join(loaded.root, mutant.scenario);
  // A parsed scenario contains the steps of its families, so a mutant of their code needs a parse of its own.
  const isOfSteps = /^models\/\w+\/(plugin|client)\//.test(mutant.file);
  const { cases, programs } = isOfSteps ? readCases(file, loaded) : await casesOf(file);
  const parts = { ...loaded, models: new Map([...loaded.models, ...programs]) };
  const campaigns = [];
  for (let i = 0; i < CAMPAIGNS; i++)
    campaigns.push(campaign(mutant, parts, cases, { first: 1 + i * STRIDE, triesMax: TRIES_MAX }));
  parts.remove();
  return { name: mutant.name, campaigns };
}

/** Returns the input from which `foretell hunt` generates cases for this file, and its programs. It is cached. */
async function casesOf(file) {
  if (!casesByFile.has(file)) casesByFile.set(file, readCases(file, await loadParts()));
  return casesByFile.get(file);
}

function readCases(file, { models: builtin, families }) {
  const source = openForHunt(file);
  const programs = source.modelFiles([]).programs.map((each) => [each.path, loadProgram(each)]);
  const models = new Map([...builtin, ...programs]);
  const { hunting } = source.loadWith(models, [], families);
  const variants = variations(hunting.vary, []).map(
    (each) => source.loadWith(models, each, families).scenario,
  );
  const readable = readableOf(source, hunting.vary, [], families);
  return { cases: createCases(variants, hunting, models, readable), programs };
}
