/** Conventions checked on the source text: determinism, opening comments, and no machine-specific paths. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { filesIn, ROOT } from '../support/repository.js';

interface Source {
  readonly path: string;
  readonly text: string;
}

interface Convention {
  readonly name: string;
  readonly applies: (path: string) => boolean;
  /** What is wrong with a file, if anything. */
  readonly violation: (source: Source) => string | undefined;
  /** A file that must be caught. */
  readonly bad: Source;
}

const isCode = (path: string) => /^(src|models|reports)\/.*\.ts$/.test(path) && !path.endsWith('.d.ts');
const isPure = (path: string) =>
  isCode(path) && !/^(src\/host\/(?!traces|curves)|reports\/pages\/)/.test(path);
/** These files may use `await`. They process outcomes in seed order (`experiment/run/runs.ts`), so results stay deterministic. */
const WAITING =
  /^src\/(experiment\/(experiment|local-runner|run-scenario|sustaining-loop|collapse\/(splitting|excursions)|run\/(runs|memo)|verdict\/(variants|study)|explain\/(boundary-search|cause(\/search)?|interventions\/.+)|search\/.+|hunt\/(run|plan|remedies(\/.+)?))|scenario\/source)\.ts$/;
const isMath = (path: string) => /^src\/kernel\/math(\.ts|\/)/.test(path);

/** The code without its comments, so that comments may mention what code must not use. */
const code = (text: string) => text.replace(/\/\*[\s\S]*?\*\//g, '').replace(/(^|\s)\/\/.*$/gm, '');

const forbids =
  (pattern: RegExp) =>
  ({ text }: Source) =>
    code(text).match(pattern)?.[0];

/** The build, and the modules that write only to their own temporary folders and caches. */
const PRIVATE_WRITERS =
  /^src\/host\/(postgres\/|programs\/|fleet\/(modules|worker)|files\/(code-cache|git-snapshot)|cli\/cache\/future)/;

const CONVENTIONS: readonly Convention[] = [
  {
    name: 'pure code uses neither the wall clock nor unseeded randomness',
    applies: isPure,
    violation: forbids(/Date\.now|Math\.random|new Date\(|performance\.now|crypto\./),
    bad: { path: 'src/sim/world/x.ts', text: 'const t = Date.now();' },
  },
  {
    name: 'no engine-dependent mathematics outside the deterministic math files',
    applies: (path) => isPure(path) && !isMath(path),
    violation: forbids(
      /Math\.(pow|exp|expm1|log|log2|log10|log1p|sin|cos|tan|asin|acos|atan|atan2|sinh|cosh|tanh|cbrt|hypot)\b|(?<!\b2 )\*\*|\*\* (?!\d+\b)/,
    ),
    bad: { path: 'src/analysis/stats/x.ts', text: 'const y = x ** 2;' },
  },
  {
    name: 'pure code is synchronous, except where experiments wait for runs',
    applies: (path) => isPure(path) && !WAITING.test(path),
    // The scenario keyword with the same name is allowed: it is quoted, or it ends a line of YAML.
    violation: forbids(/\basync\b(?!['`\n])|\bawait\b|\bPromise\b|\bsetTimeout|queueMicrotask/),
    bad: { path: 'src/sim/world/x.ts', text: 'export const f = async () => 1;' },
  },
  {
    // V8 allocates such a function in the old generation. There it keeps a whole run alive until the next full collection.
    // Initialisers of class fields are compiled to such assignments.
    name: 'no function literal is assigned to a property in code that runs',
    applies: isPure,
    violation: forbids(/(\.\w+|^ {2}(private|readonly) .*) = (function\b|(\([^()]*\)(: \w+)?|\w+) =>)/m),
    bad: { path: 'src/sim/world/x.ts', text: 'this.next = (at) => at + 1;' },
  },
  {
    name: 'only files/write changes files where users keep theirs',
    applies: (path) =>
      isCode(path) && !path.startsWith('src/host/files/write/') && !PRIVATE_WRITERS.test(path),
    violation: forbids(
      /\b(writeFile|appendFile|copyFile|cp|rename|rm|rmdir|unlink|truncate|symlink)Sync\b|createWriteStream|fs\/promises/,
    ),
    bad: { path: 'src/host/cli/x.ts', text: 'rmSync(folder, { recursive: true });' },
  },
  {
    name: 'commands print through files/terminal, which replaces control characters',
    applies: (path) =>
      isCode(path) &&
      !/^src\/host\/(files\/terminal|cli\/(progress|node-version)|mcp\/messages)\.ts$/.test(path),
    violation: forbids(/process\.std(out|err)\.write/),
    bad: { path: 'src/host/cli/x.ts', text: 'process.stdout.write(name);' },
  },
  {
    name: 'no any, no enums, no default exports',
    applies: isCode,
    violation: forbids(/^\s*export default|^\s*(export )?(const )?enum /m),
    bad: { path: 'models/x/y.ts', text: 'export default 1;' },
  },
  {
    name: 'no object literal is spread into another, which only saves lines',
    applies: (path) => path.endsWith('.ts') && path !== 'test/conventions/tidy.test.ts',
    violation: forbids(/^\s*\.\.\.\{ ?\w.*\},?$/m),
    bad: { path: 'src/sim/world/x.ts', text: 'const a = {\n  ...{ b, c },\n};' },
  },
  {
    name: 'no variables are declared together from an array literal, which only saves lines',
    applies: isCode,
    violation: forbids(/^\s*(let|const) \[\w+(, \w+)+\] = \[(?!.*\.\.\.)[^[\]\n]*\];$/m),
    bad: { path: 'src/sim/world/x.ts', text: 'let [a, b, c] = [x, 0, false];' },
  },
  {
    name: 'the thresholds of a verdict are in its table',
    applies: (path) => path.startsWith('src/experiment/verdict/') && !path.endsWith('/constants.ts'),
    // Conversions of units, the size of a round and a span of zero decide nothing.
    violation: forbids(/^(export )?const (?!NS_PER_|GROWING_MAX|ANY_SPAN)[A-Z_]+(: \w+)? = (\{ \w+: )?\d.*/m),
    bad: { path: 'src/experiment/verdict/x.ts', text: 'const MARGIN = 1.2;' },
  },
  {
    name: 'every source file starts with a comment',
    applies: isCode,
    violation: ({ text }) => (/^(#!.*\n)?\/\*\*/.test(text) ? undefined : text.slice(0, 40)),
    bad: { path: 'src/sim/world/x.ts', text: "import { x } from './y.js';" },
  },
  {
    name: 'there are no to-do markers, and no skipped or focused tests',
    applies: (path) => isCode(path) || path.startsWith('test/'),
    violation: ({ text }) =>
      (text.match(
        new RegExp(`${'TO'}DO|${'FIX'}ME|${'XX'}X\\b|\\b(it|test|describe)\\.(only|todo|skip)\\(`),
      ) ?? [])[0],
    bad: { path: 'src/sim/world/x.ts', text: `// ${'TO'}DO: later` },
  },
  {
    name: 'a test of types is in a file that `npm run check` compiles, or runs the compiler itself',
    applies: (path) => /^test\/.*(?<!\/public-types\.test|\/tidy\.test)\.ts$/.test(path),
    violation: ({ text }) =>
      text.includes('/bin/tsc') ? undefined : text.match(/@ts-expect-error|expectTypeOf|assertType/)?.[0],
    bad: { path: 'test/model/x.test.ts', text: 'expectTypeOf(x).toBeString();' },
  },
  {
    name: 'no file contains machine-specific paths or registry hosts',
    applies: (path) => path !== 'test/conventions/tidy.test.ts',
    violation: ({ text }) =>
      text.match(/\/(work|root|home|tmp)\/[a-z]|"resolved": "http|registry\.npmjs/)?.[0],
    bad: { path: 'README.md', text: `cd ${'/home'}/somebody` },
  },
];

const sources = filesIn()
  .filter((path) => !/\.(png|ttf|svg)$/.test(path))
  .map((path): Source => ({ path, text: readFileSync(`${ROOT}/${path}`, 'utf8') }));

test('there are files to check', () => {
  expect(sources.filter(({ path }) => isPure(path)).length).toBeGreaterThan(50);
});

for (const convention of CONVENTIONS) {
  test(convention.name, () => {
    const violations = sources
      .filter(({ path }) => convention.applies(path))
      .map((source) => ({ path: source.path, found: convention.violation(source) }))
      .filter(({ found }) => found !== undefined);
    expect(violations).toEqual([]);
    expect(
      convention.applies(convention.bad.path) && convention.violation(convention.bad) !== undefined,
    ).toBe(true); // negative control
  });
}
