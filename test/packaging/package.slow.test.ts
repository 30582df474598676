/**
 * Tests the package that `npm pack` creates. Links in its documents must point to files and headings in the package,
 * and it must work without its optional dependencies.
 */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { deadLinks, read } from '../support/links.js';
import { projectOutside } from '../support/outside.js';

const ROOT = new URL('../..', import.meta.url).pathname;

/** The file name of the archive that `npm pack` creates, and the paths in it. */
function packed(): { readonly filename: string; readonly files: readonly string[] } {
  const args = ['pack', '--dry-run', '--json', '--ignore-scripts'];
  const { stdout } = spawnSync('npm', args, { cwd: ROOT, encoding: 'utf8', maxBuffer: 1e8 });
  const [{ filename, files }] = JSON.parse(stdout) as [
    { filename: string; files: readonly { path: string }[] },
  ];
  return { filename, files: files.map(({ path }) => path) };
}

const { filename, files } = packed();

test('links in the packaged documents point to packaged files', () => {
  const documents = files.filter((file) => file.endsWith('.md'));
  expect(documents.length).toBeGreaterThan(8);
  expect(documents.flatMap((document) => deadLinks(document, read(document), files))).toEqual([]);
  const named = documents.flatMap((document) => read(document).match(/foretell-\d[\w.-]+\.tgz/g) ?? []);
  expect([...new Set(named)]).toEqual([filename]);
  const bad =
    '[a](test/docs/guides.slow.test.ts) [b](scenarios) [c](#there) [d](#not-there) [e](nowhere.md)\n# There\n';
  expect(deadLinks('README.md', bad, files)).toEqual([
    'README.md: test/docs/guides.slow.test.ts',
    'README.md: #not-there',
    'README.md: nowhere.md',
  ]);
});

test('the package has no compiled modules, no pages for contributors and no installation script', () => {
  const unwanted =
    /^dist\/(?!bundle\/).*\.js$|^(test|bench|docs\/contributing)\/|^(src|models\/kit)\/.*\.ts$/;
  expect(files.filter((file) => unwanted.test(file))).toEqual([]);
  const scripts = Object.keys(JSON.parse(read('package.json')).scripts);
  expect(scripts.filter((name) => /^(pre|post)?install$/.test(name))).toEqual([]);
});

test.each(['dist/bundle/LICENSES.txt', 'dist/page.html'])(
  '%s has the notices of seedrandom and fdlibm',
  (file) => {
    expect(files).toContain(file);
    const holders = ['David Bau', 'Johannes Baagøe', 'Sun Microsystems'];
    expect(holders.filter((holder) => !read(file).includes(holder))).toEqual([]);
  },
);

test('the changelog begins with the version of the package, unless that is in development', () => {
  const version = /^foretell-(.+)\.tgz$/.exec(filename)![1]!;
  expect(/^## (\S+)/m.exec(read('CHANGELOG.md'))![1]).toBe(version.endsWith('-dev') ? 'Unreleased' : version);
});

test('if Node loads a model as CommonJS, the error explains how to make it a module', () => {
  const project = projectOutside({ without: ['fast-check', 'vitest'] });
  const [, model] = /^```js file=register\.mjs\n([\s\S]*?)^```$/m.exec(
    read('docs/tutorials/write-a-model.md'),
  )!;
  const [, scenario] = /^```yaml file=register\.yaml\n([\s\S]*?)^```$/m.exec(
    read('docs/tutorials/write-a-model.md'),
  )!;
  writeFileSync(join(project.folder, 'register.js'), model!);
  writeFileSync(join(project.folder, 'register.yaml'), scenario!.replace('.mjs', '.js'));
  const { code, output } = project.run('npx foretell run register.yaml');
  project.remove();
  expect(output).toMatch(
    /^\.\/register\.js: cannot be loaded: .*; rename the file to end in \.mjs, or add "type"/m,
  );
  expect(code).toBe(64);
});

describe('without fast-check', () => {
  const project = projectOutside({ without: ['fast-check'] });
  afterAll(project.remove);
  const TEST = `
import { assertHolds, loadScenario, matchers, runScenario, scenarios, testScenario } from 'foretell/testing';
import { expect, test, vi } from 'vitest';
expect.extend(matchers);
vi.setConfig({ testTimeout: 600_000 });
const FILE = 'node_modules/foretell/scenarios/consensus/raft-leader-partition.yaml';
const set = { 'clients.app.arrivals': 'poisson(70/s)' };
testScenario(FILE, { set, runs: 1, timeout: 600_000 });
test('a run', () => expect(runScenario(loadScenario(FILE, { set }))).toBeLinearizable());
test('a property', () => assertHolds(loadScenario(FILE, { set }), { runs: 1, expectations: ['linearizable'] }));
test('an arbitrary', () => scenarios(loadScenario(FILE)));
`;

  test('scenarios run and are checked, and generators report the missing package', () => {
    writeFileSync(join(project.folder, 'some.test.js'), TEST);
    const { output } = project.run('npx vitest run --reporter=verbose');
    expect(output).toMatch(/✓ some\.test\.js > a run/);
    expect(output).toMatch(/✓ some\.test\.js > Raft loses its leader to a partition > linearizable\(app\)/);
    expect(output).toMatch(/✓ some\.test\.js > a property/);
    expect(output).toMatch(/× some\.test\.js > an arbitrary/);
    expect(output).toContain(
      'creating an arbitrary needs fast-check 3.0.0 or later, but it is not installed',
    );
    expect(output).toContain('npm install --save-dev fast-check');
    expect(output).toMatch(/Tests {2}1 failed/);
  });
});

test('partitioning, sketches and queueing theory are exported', () => {
  const project = projectOutside({ type: 'module', without: ['fast-check', 'vitest'] });
  writeFileSync(
    join(project.folder, 'libraries.js'),
    `import { countMin, hashOf, keyOf, layoutOf, member, partitionerOf } from 'foretell/kit';
import { erlangC } from 'foretell/theory';
const sketch = countMin.create(100, 3);
countMin.add(sketch, hashOf('a'), 2);
const { owner } = partitionerOf(layoutOf('jump', [member('only')]));
console.log(countMin.estimate(sketch, hashOf('a')), owner(keyOf('a', 'md5')), erlangC(1, 0.5));
`,
  );
  const { output } = project.run('node libraries.js');
  project.remove();
  expect(output.trim()).toBe('2 0 0.5');
});
