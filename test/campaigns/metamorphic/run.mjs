/**
 * Checks that verdicts do not depend on the length of a run, the time of a fault or a name. README.md lists the options.
 *
 *     npm run campaign -- metamorphic [SET]
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { partOf } from '../../support/part.mjs';
import { SIZES } from '../sizes.mjs';
import { openBuild, ROOT, yamlOf } from './build.mjs';
import { createCache } from './cache.mjs';
import { filesOf, mutantOf } from './mutants.mjs';
import { createOracle } from './oracle.mjs';
import { checkRun, checkSearches } from './relations.mjs';
import { findingText, summaryOf } from './summary.mjs';

const DEFAULT_SET = 'release-0.4';
const SEARCH_EVERY = 10;

const {
  values: options,
  positionals: [set = DEFAULT_SET],
} = parseArgs({
  allowPositionals: true,
  options: {
    checkout: { type: 'string', default: ROOT },
    before: { type: 'string' },
    mutants: { type: 'string', default: `0-${SIZES.metamorphic - 1}` },
    'no-searches': { type: 'boolean' },
    'no-twins': { type: 'boolean' },
    resume: { type: 'boolean' },
    out: { type: 'string', default: 'out/metamorphic' },
  },
});

const folderOf = (checkout) => join(options.out, set, basename(resolve(checkout)));
const outcomeFile = (checkout, index) => join(folderOf(checkout), `${index}.json`);
const readOutcome = (checkout, index) => JSON.parse(readFileSync(outcomeFile(checkout, index), 'utf8'));

const selected = options.mutants.split(',').flatMap((range) => {
  const [first, last = first] = range.split('-').map(Number);
  return Array.from({ length: last - first + 1 }, (_, i) => first + i);
});
const indices = partOf(selected);
const isListed =
  set === DEFAULT_SET && options.checkout === ROOT && !options['no-searches'] && !options['no-twins'];
const before = options.before && indices.map((index) => readOutcome(options.before, index));
const folder = folderOf(options.checkout);
const temporary = join(options.out, `temporary-${process.pid}`);
const build = await openBuild(options.checkout, temporary);
const cache = createCache(join(options.out, 'cache'));
const tools = { build, cache, oracle: createOracle(build, cache) };
const files = filesOf(build, set);

mkdirSync(folder, { recursive: true });
for (const index of indices)
  if (!options.resume || !existsSync(outcomeFile(options.checkout, index))) keep(await outcomeOf(index));
rmSync(temporary, { recursive: true, force: true });
const { lines, isAcceptable } = summaryOf(
  indices.map((index) => readOutcome(options.checkout, index)),
  before,
  isListed,
);
const { user, system } = process.cpuUsage();
console.log(['', ...lines, `${Math.round((user + system) / 1e6)} CPU seconds. Files: ${folder}`].join('\n'));
process.exitCode = isAcceptable ? 0 : 1;

async function outcomeOf(index) {
  const isSearched = index % SEARCH_EVERY === 0;
  const mutant = await cache(['mutant', set, index], () =>
    mutantOf(tools, files, `${set}/${index}`, isSearched),
  );
  // The turns shift with each search, so that searches get both twins too.
  const turn = (index + Math.floor(index / SEARCH_EVERY)) % 2 ? 'renaming' : 'unrelated system';
  const twins = options['no-twins'] ? [] : ['bound', turn];
  const outcome = { index, ...mutant, answers: [], findings: [] };
  try {
    Object.assign(outcome, await checkRun(tools, mutant, twins));
    if (!isSearched || options['no-searches']) return outcome;
    const { answers, findings } = await checkSearches(tools, mutant, twins);
    return { ...outcome, answers, findings: [...outcome.findings, ...findings] };
  } catch (error) {
    return { ...outcome, error: error.stack };
  }
}

function keep(outcome) {
  const { index, file, mutations, design, verdict, events, findings, error } = outcome;
  const origin = `${file} with ${mutations.join(', ')}`;
  const write = (name, comment, each) =>
    writeFileSync(join(folder, `${name}.yaml`), `# ${comment}\n${yamlOf(each)}`);
  for (const name of readdirSync(folder)) if (name.startsWith(`${index}-`)) rmSync(join(folder, name));
  console.log(`${index} ${verdict}, ${events} events: ${origin}${design.duration ? '' : ', no times'}`);
  if (error) console.log(`    ${error}`);
  write(index, origin, design);
  for (const [i, finding] of findings.entries()) {
    const name = `${index}-${finding.isBreak ? 'break' : 'change'}-${i + 1}`;
    console.log(`    ${name}: ${findingText(finding)}`);
    write(name, findingText(finding), finding.design);
    write(`${name}-witness`, findingText(finding), finding.witness);
  }
  writeFileSync(outcomeFile(options.checkout, index), JSON.stringify(outcome));
}
