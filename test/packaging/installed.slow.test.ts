/**
 * Installs the archive of `npm pack` in an empty folder, with the commands of the first tutorial. The dependencies come
 * from the npm registry, so nothing of this repository can stand in for a missing file or package.
 */
import { existsSync, mkdtempSync, readdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { blocksOf, matchesPrinted, type Ran, runAll, unwrapped } from '../support/documents.js';
import { read } from '../support/links.js';
import { DOCUMENTED_URL, packInto, projectIn, QUIET } from '../support/outside.js';

const ROOT = new URL('../..', import.meta.url).pathname;
const TUTORIAL = 'docs/tutorials/first-scenario.md';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'foretell-installed-')));
const installed = join(folder, 'node_modules/foretell');
const env = { ...QUIET, npm_config_prefer_offline: 'true', npm_config_audit: 'false' };
const project = projectIn(folder, env, (line) => ['-ec', line]);

beforeAll(() => {
  const { text } = blocksOf(TUTORIAL).find(({ language }) => language === 'sh')!;
  const { code, output } = project.run(text.replace(DOCUMENTED_URL, `./${packInto(folder)}`));
  expect(code, output).toBe(0);
});
afterAll(project.remove);

describe('the first tutorial', () => {
  let ran: readonly Ran[];
  beforeAll(() => {
    ran = runAll(TUTORIAL, project, { hasReports: true });
  });

  test('each command prints what the page shows, with the expected exit code', () => {
    expect(ran.filter(({ printed, output }) => !matchesPrinted(printed, output))).toEqual([]);
    expect(ran.map(({ code }) => code)).toEqual([0, 1, 0, 1, 1, 0, 0, 0]);
  });

  test('the crash lowers the availability to 82 %', () => {
    expect(ran[1]!.output).toMatch(/✗ availability\(users\) > 99%\s+82\.\d %/);
  });

  test('the order service needs 3 nodes, or 4 to survive a crash, and 4 nodes sustain 144/s', () => {
    const [size, surviving, limit] = ran.slice(-3).map(unwrapped);
    expect([size, surviving].map((text) => /count = (\d+)/.exec(text!)?.[1])).toEqual(['3', '4']);
    expect(/\d+\/s/.exec(limit!)?.[0]).toBe('144/s');
    expect(limit).toMatch(/vulnerable/);
  });

  test('the report is at the path that the page gives', () => {
    const [path] = /out\/\S+\.html/.exec(read(TUTORIAL))!;
    expect(existsSync(join(folder, path))).toBe(true);
  });
});

describe('the entry points', () => {
  const families = readdirSync(join(ROOT, 'models')).filter((name) =>
    existsSync(join(ROOT, 'models', name, 'api.ts')),
  );
  const entries = Object.keys(JSON.parse(read('package.json')).exports)
    .flatMap((path) => (path.includes('*') ? families.map((name) => path.replace('*', name)) : [path]))
    .map((path) => path.replace('.', 'foretell'));
  const withoutPeers = entries.filter((name) => name !== 'foretell/testing');
  const importsOf = (names: readonly string[]) =>
    names.map((name, index) => `export * as entry${index} from '${name}';\n`).join('');

  /** Checks the types of a module and of all declarations that it imports. Returns the errors and the files read. */
  function compile(source: string, types: readonly string[] = []) {
    const compilerOptions = { module: 'nodenext', strict: true, skipLibCheck: false, noEmit: true, types };
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: ['entries.mts'] }));
    writeFileSync(join(folder, 'entries.mts'), source);
    const tsc = join(ROOT, 'node_modules/typescript-native/bin/tsc');
    const lines = project.run(`node '${tsc}' --singleThreaded --listFiles`).output.split('\n');
    return {
      errors: lines.filter((line) => line.includes('error TS')),
      files: lines
        .filter((line) => line.startsWith(`${installed}/`))
        .map((line) => relative(installed, line)),
    };
  }

  test('they load without the optional packages', () => {
    expect(withoutPeers).toContain('foretell/families/messaging');
    writeFileSync(join(folder, 'entries.mjs'), importsOf(withoutPeers));
    expect(project.run('node entries.mjs')).toEqual({ code: 0, output: '' });
  });

  test('their types need no other package, and the only error is a deliberate one', () => {
    const control =
      "import type { Result } from 'foretell';\nexport const verdict: Result['verdict'] = 'good';\n";
    expect(compile(control + importsOf(withoutPeers)).errors).toEqual([
      expect.stringMatching(/^entries\.mts\(2,14\): error TS2322/),
    ]);
  });

  test('with vitest and fast-check, all have types, and every declaration file is used', () => {
    for (const name of ['vitest', 'fast-check', '@types'])
      symlinkSync(join(ROOT, 'node_modules', name), join(folder, 'node_modules', name), 'dir');
    const { errors, files } = compile(importsOf(entries), ['node']);
    expect(errors).toEqual([]);
    const shipped = readdirSync(installed, { recursive: true, encoding: 'utf8' });
    expect(files.toSorted()).toEqual(shipped.filter((file) => file.endsWith('.d.ts')).toSorted());
  });
});
