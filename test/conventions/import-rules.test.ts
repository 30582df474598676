/** States which folder may import which, and checks all imports, including dynamic ones and those of types. */
import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { posix } from 'node:path';
import { init, parse } from 'es-module-lexer';
import { expect, test } from 'vitest';
import { filesIn, ROOT } from '../support/repository.js';

/** Regular expressions that select files. For imported files, `$1` is the first group in the importer's `path`. */
interface Paths {
  readonly path: string;
  readonly pathNot?: readonly string[];
}

/** The imports of each file. */
type Graph = ReadonlyMap<string, readonly string[]>;

/** Each folder may import from itself and from the folders in its list. */
const MAY_IMPORT = {
  'src/kernel': [],
  'src/model': ['src/kernel'],
  'src/language': ['src/kernel', 'src/model/(change|facts|params).ts'],
  'src/analysis': ['src/kernel', 'src/language'],
  'src/sim': ['src/(kernel|model|language|analysis)'],
  'src/scenario': ['src/(kernel|model|language|analysis|sim)'],
  'src/import': ['src/(kernel|language|analysis)'],
  'src/experiment': ['src/(kernel|model|language|analysis|sim|scenario|import)'],
  'src/host': ['src', 'reports', 'models/index.ts', 'models/kit'],
  reports: ['src/(kernel|analysis)'],
  // Stricter rules for some subfolders.
  'src/sim/calls': ['src/(kernel|model|language)', 'src/analysis/record'],
  'src/sim/steps': ['src/(kernel|model|language)', 'src/sim/declared-groups.ts'],
  'src/sim/places': ['src/(kernel|model|language)'],
  'src/sim/world': ['src/(kernel|model|language|analysis)', 'src/sim/(calls|places)'],
  'src/analysis/check': ['src/(kernel|analysis)'],
  'reports/charts': ['src/(kernel|analysis)', 'reports/[^/]+.ts'],
  'models/kit/(eviction|partitioners)': ['src/kernel', 'models/kit/partitioners/index.ts'],
};

/** The folders of `src/experiment`. Each may import only from those before it, and none from the loose files. */
const EXPERIMENT = ['run', 'predict', 'verdict', 'collapse', 'episodes', 'explain', 'search', 'hunt'].map(
  (name) => `src/experiment/${name}`,
);

const OURS = '^(src|models|reports)/';
const PROCEDURES =
  '^src/experiment/verdict/((times|cell|inputs|probes)/|(trials|sample|verdict|variants|study).ts)';
const forbid = (name: string, from: Paths, to: Paths) => ({ name, from, to });
const within = (folders: readonly string[]) => folders.map((folder) => `^${folder}(/|$)`);
const MODEL_API = ['src/model/index.ts', 'models/(kit|clocks)', 'models/[^/]+/api.ts', 'models/$1'];
const LOWERING_API = ['src/sim/compiled/index.ts', 'models/messaging/compiled/watchers.ts'];
const PLUGIN_API = ['src/plugin.ts', 'src/analysis/stats/theory.ts', 'reports/charts/toolkit.ts'];
const PRIVATE_API = 'src/plugin-private.ts';
const PUBLISHED = ['src/model/index.ts', 'models/kit/index.ts', 'models/[^/]+/api.ts', ...PLUGIN_API];

/** The step and the fault that docs/how-to/add-a-family.md tells users to copy, and the files that they import. */
const TEMPLATES = 'plugin/(publish|respond|headers).ts|contract.ts|http-head.ts';

const RULES = [
  ...Object.entries(MAY_IMPORT).map(([folder, others]) =>
    forbid(folder, { path: `^${folder}/` }, { path: OURS, pathNot: within([folder, ...others]) }),
  ),
  ...EXPERIMENT.map((folder, i) =>
    forbid(
      folder,
      { path: `^${folder}/` },
      { path: '^src/experiment/', pathNot: within(EXPERIMENT.slice(0, i + 1)) },
    ),
  ),
  // A verdict knows no kind of system.
  forbid(
    'verdicts',
    { path: '^src/experiment/verdict/', pathNot: ['/hazards/'] },
    {
      path: '^src/(model|sim|experiment/verdict/hazards)/',
      pathNot: within(['src/sim/(faults|workload)', 'src/experiment/verdict/hazards/index.ts']),
    },
  ),
  // What evaluates the given runs knows nothing of the procedures that ask for others.
  forbid('evaluation', { path: '^src/experiment/verdict/', pathNot: [PROCEDURES] }, { path: PROCEDURES }),
  // Built-in families use the same APIs as those of users, and their plugins one more.
  forbid(
    'models',
    { path: '^models/([^/]+)/', pathNot: ['/(plugin/|compiled/|family.ts|eviction/|partitioners/)'] },
    { path: OURS, pathNot: within(MODEL_API) },
  ),
  forbid(
    'plugins',
    { path: '^models/([^/]+)/(plugin/|family.ts)' },
    { path: OURS, pathNot: within([...MODEL_API, ...PLUGIN_API, PRIVATE_API]) },
  ),
  forbid(
    'lowerings',
    { path: '^models/([^/]+)/compiled/' },
    { path: OURS, pathNot: within([...MODEL_API, ...LOWERING_API]) },
  ),
  forbid('private', { path: '^(src|reports)/' }, { path: `^${PRIVATE_API}` }),
  // What users copy needs only the package.
  ...['^models/(examples)/', `^models/(messaging|caching)/(${TEMPLATES})`].map((path) =>
    forbid('copied', { path }, { path: OURS, pathNot: within([...PUBLISHED, 'models/$1']) }),
  ),
  forbid('node-only-in-host', { path: OURS, pathNot: ['^src/host/', '^reports/pages/'] }, { path: '^node:' }),
];

function importsOf(file: string, text: string): readonly string[] {
  // The lexer skips type declarations, which may contain `import()`.
  const inTypes = text.match(/(?<=\bimport\(\s*')[^']+/g) ?? [];
  return [...parse(text, file)[0].map(({ specifier }) => specifier), ...inTypes].flatMap((specifier) => {
    if (!specifier) return [];
    if (isBuiltin(specifier)) return specifier.replace(/^(node:)?/, 'node:');
    if (!specifier.startsWith('.')) return specifier;
    const path = posix.join(posix.dirname(file), specifier);
    return files.has(path) ? path : path.replace(/\.js$/, '.ts');
  });
}

function match(file: string, { path, pathNot = [] }: Paths, group = '') {
  return pathNot.some((each) => file.match(each.replace('$1', group))) ? null : file.match(path);
}

function violationsOf(graph: Graph): readonly string[] {
  return [...graph].flatMap(([file, imports]) =>
    RULES.flatMap(({ name, from, to }) => {
      const groups = match(file, from);
      const forbidden = groups ? imports.filter((each) => match(each, to, groups[1])) : [];
      return forbidden.map((each) => `${name}: ${file} -> ${each}`);
    }),
  );
}

function cyclesOf(graph: Graph): readonly string[] {
  const visited = new Set<string>();
  const visit = (file: string, path: readonly string[]): readonly string[] => {
    if (path.includes(file)) return [[...path.slice(path.indexOf(file)), file].join(' -> ')];
    if (visited.has(file)) return [];
    visited.add(file);
    return (graph.get(file) ?? []).flatMap((next) => visit(next, [...path, file]));
  };
  return [...graph.keys()].flatMap((file) => visit(file, []));
}

await init();
const files = new Set(
  filesIn().filter((file) =>
    match(file, { path: `${OURS}.*\\.[cm]?[jt]s$`, pathNot: ['^models/examples/repository/'] }),
  ),
);
const graph: Graph = new Map(
  [...files].map((file) => [file, importsOf(file, readFileSync(`${ROOT}/${file}`, 'utf8'))]),
);

test('no import violates the rules or closes a cycle', () => {
  expect([...violationsOf(graph), ...cyclesOf(graph)]).toEqual([]);
  expect(graph.size).toBeGreaterThan(100); // the check is not vacuous
});

test.each([
  ['node-only-in-host', 'src/kernel/x.ts', "import { readFileSync } from 'node:fs';"],
  ['node-only-in-host', 'src/kernel/x.ts', "const fs = import('fs');"],
  ['src/kernel', 'src/kernel/x.ts', "import '../sim/world/world.js';"],
  ['src/kernel', 'src/kernel/x.ts', "import type { World } from '../sim/world/world.js';"],
  ['src/kernel', 'src/kernel/x.ts', "type World = import('../sim/world/world.js').World;"],
  ['verdicts', 'src/experiment/verdict/x.ts', "import './hazards/pods/memory.js';"],
  ['verdicts', 'src/experiment/verdict/x.ts', "import '../../model/extensions.js';"],
  ['evaluation', 'src/experiment/verdict/bounds/x.ts', "import '../trials.js';"],
  ['models', 'models/caching/x.ts', "export * from '../traffic/family.js';"],
  ['models', 'models/caching/x.ts', "import { put } from '../../src/plugin-private.js';"],
  ['plugins', 'models/caching/plugin/x.ts', "import { put } from '../../../src/kernel/collect.js';"],
  ['private', 'src/plugin.ts', "export { put } from './plugin-private.js';"],
  ['copied', 'models/examples/x.ts', "import { shared } from '../kit/params.js';"],
  ['copied', 'models/examples/plugin/x.ts', "import { put } from '../../../src/plugin-private.js';"],
  ['copied', 'models/caching/plugin/respond.ts', "import { put } from '../../../src/plugin-private.js';"],
])('the rule %s rejects %s with %s', (rule, file, text) => {
  expect(violationsOf(new Map([[file, importsOf(file, text)]])).join()).toContain(`${rule}: ${file}`);
});

test('a cycle is caught', () => {
  expect(cyclesOf(new Map(graph).set('src/kernel/invariant.ts', ['src/index.ts']))).not.toEqual([]);
});
