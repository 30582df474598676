/**
 * The cases of `npm run soak`. They are derived from the files and the campaigns, so a new test is scheduled by itself.
 *
 * - `slow/FOLDER`: the slow tests of a folder, with small samples;
 * - `corpus/TOPIC`: all questions of a topic;
 * - `full/FILE`: a test file whose samples grow in a campaign (`support/effort.ts`);
 * - `campaigns/NAME`: a campaign that is a script.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { CAMPAIGNS, INSTALL_REDIS_LIBRARIES, VITEST } from '../campaigns/commands.mjs';
import { BUILD, INSTALL_PROGRAMS } from '../support/by-name.mjs';

const ROOT = new URL('../..', import.meta.url).pathname;
const CORPUS = 'test/corpus/corpus.slow.test.ts';

/** The files of these folders take so long that each is a case. */
const LONG_FOLDERS = /^test\/(designs|docs|every-scenario|packaging)\//;

/** The number of parts that brings a case to about ten minutes; see `support/part.mjs`. */
export const PARTS = {
  'campaigns/coverage': 3,
  'campaigns/errata': 3,
  'campaigns/metamorphic': 13,
  'campaigns/zoo/clean': 6,
  'campaigns/zoo/mutants': 10,
  'full/campaigns/advice/advice': 17,
  'full/campaigns/bad-input/bad-input': 4,
  'full/campaigns/postgres/bugs': 9,
  'full/designs/designs': 3,
  'full/designs/dilution': 3,
  'full/experiment/collapse/stable': 6,
  'full/generator/campaigns': 11,
  'full/generator/healthy': 4,
  'full/host/page/browser': 9,
  'full/sim/compiled/equality': 4,
};

/** These campaigns measure costs, and have no result that could be wrong. */
const MEASUREMENTS = ['design-events', 'hunt-speed', 'test-cpu'];

/** `docs/explanation/accuracy.md` says how to check these projects out. */
const OTHER_PROJECTS = ['../porcupine', '../knossos', '../elle-cli'].filter((path) =>
  existsSync(join(ROOT, path)),
);

/** The cases of the campaigns that need arguments, by their names. */
const ARGUMENTS = {
  conformance: OTHER_PROJECTS.length === 0 ? {} : { conformance: OTHER_PROJECTS.join(' ') },
  // An earlier folder would have the cached results of other code.
  metamorphic: { metamorphic: `--out out/metamorphic/${Date.now()}` },
  raft: { raft: '--for 1h --jobs 1' },
  zoo: { 'zoo/mutants': '--campaigns 1 --jobs 1', 'zoo/clean': '--clean 300 --jobs 1' },
};

/** @returns {import('./runner.mjs').Case[]} the cheaper kinds first */
export function allCases() {
  const files = testFiles();
  return [...slowCases(files), ...corpusCases(), ...fullCases(files), ...scriptCases()].flatMap(inParts);
}

/** @returns {string[]} paths from the root of the repository */
export function testFiles(folder = 'test') {
  return readdirSync(join(ROOT, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (entry.isDirectory()) return entry.name === 'node_modules' ? [] : testFiles(path);
    return path.endsWith('.test.ts') ? path : [];
  });
}

const nameOf = (path) => path.replace(/^test\/|(\.slow)?\.test\.ts$/g, '');

const vitestCase = (id, variables, args) => ({
  id,
  command: [...variables, ...`${VITEST} --maxWorkers 1`.split(' '), ...args],
  setup: [
    INSTALL_PROGRAMS,
    ...(id.startsWith('full/campaigns/redis') ? [INSTALL_REDIS_LIBRARIES] : []),
    BUILD,
  ],
});

function slowCases(files) {
  const slow = files.filter((path) => path.endsWith('.slow.test.ts'));
  const idOf = (path) => `slow/${nameOf(LONG_FOLDERS.test(path) ? path : dirname(path))}`;
  return [...new Set(slow.map(idOf))].map((id) =>
    vitestCase(
      id,
      [],
      slow.filter((path) => idOf(path) === id),
    ),
  );
}

const corpusCases = () =>
  readdirSync(join(ROOT, dirname(CORPUS)), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => vitestCase(`corpus/${name}`, ['CAMPAIGN=1'], [CORPUS, '-t', `^${name}/`]));

function fullCases(files) {
  const known = new Map();
  /** Whether a module of the tests, or one that it imports, reads the variable `CAMPAIGN`. */
  const grows = (path) => {
    if (known.has(path) || !path.startsWith('test/') || !existsSync(join(ROOT, path))) return known.get(path);
    known.set(path, false);
    const text = readFileSync(join(ROOT, path), 'utf8');
    const imports = Array.from(text.matchAll(/from '(\.[^']+)'/g), ([, each]) =>
      join(dirname(path), each.replace(/\.js$/, '.ts')),
    );
    return known.set(path, /env\.CAMPAIGN/.test(text) || imports.some(grows)).get(path);
  };
  return files
    .filter((path) => path !== CORPUS && grows(path))
    .map((path) => vitestCase(`full/${nameOf(path)}`, ['CAMPAIGN=1'], [path]));
}

/** The other campaigns are selections of the `full` cases. */
const scriptCases = () =>
  Object.entries(CAMPAIGNS)
    .filter(([name, lines]) => !MEASUREMENTS.includes(name) && !lines.at(-1).includes(VITEST))
    .flatMap(([name, lines]) =>
      Object.entries(ARGUMENTS[name] ?? { [name]: '' }).map(([id, args]) => ({
        id: `campaigns/${id}`,
        command: `${lines.at(-1)} ${args}`.trim().split(' '),
        setup: lines.slice(0, -1),
      })),
    );

function inParts(whole) {
  const count = PARTS[whole.id];
  if (count === undefined) return whole;
  return Array.from({ length: count }, (_, i) => ({
    ...whole,
    id: `${whole.id}/${i + 1}-of-${count}`,
    command: [`PART=${i + 1}/${count}`, ...whole.command],
  }));
}
