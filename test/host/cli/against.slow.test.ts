/** `compare --against` in real git repositories, and the commands on scenarios of several files. */
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { blocksOf, matchesPrinted } from '../../support/documents.js';
import { foretellIn } from '../../support/foretell.js';
import { ROOT } from '../../support/repository.js';
import { scratch } from '../files/write/scratch.js';

const EXAMPLE = join(ROOT, 'models/examples/repository');

function repository(files: Record<string, string>, prepare = (_: string) => {}) {
  const folder = scratch({ '.gitignore': 'out\n', ...files });
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...args], {
      cwd: folder.root,
      encoding: 'utf8',
    });
  const commit = () => [git('add', '-A'), git('commit', '-qm', 'change')];
  prepare(folder.root);
  git('init', '-qb', 'main');
  commit();
  git('checkout', '-qb', 'change');
  const foretell = foretellIn(folder.root);
  const against = (...args: string[]) => foretell('compare', '--against', 'main', '--no-report', ...args);
  const replace = (path: string, from: string, to: string) =>
    folder.write(path, folder.read(path).replace(from, to));
  return { ...folder, git, commit, foretell, against, replace };
}

const small = (work = 'compute 5ms') => `duration: 20s
warmUp: 1s
runs: 3
nodes: { api: { model: service, params: { cores: 2, operations: [ ${work} ] } } }
clients: { users: { target: api, arrivals: poisson(50/s) } }
expect: [ p50(users) < 20ms ]
`;

test('the shipped workflow writes the comment that the guide shows', () => {
  const { foretell, replace, git } = repository({}, (root) =>
    cpSync(join(EXAMPLE, 'designs'), join(root, 'designs'), { recursive: true }),
  );
  replace('designs/teams/catalog.yaml', '10ms', '18ms');
  const { jobs } = parse(readFileSync(join(EXAMPLE, '.github/workflows/designs.yml'), 'utf8'));
  const line = jobs.compare.steps.find(({ run = '' }) => run.includes('foretell compare')).run as string;
  const args = line.replace(/ >.*/, '').replace('"origin/$GITHUB_BASE_REF"', 'main').split(' ').slice(2);
  const { status, stdout } = foretell(...args, '--no-report');
  const shown = blocksOf('docs/how-to/write-a-design-document.md').find(
    ({ language }) => language === 'markdown',
  )!.text;
  expect(matchesPrinted(shown, stdout) ? shown : stdout).toBe(shown);
  expect(status).toBe(1);
  expect(git('status', '--short')).toBe(' M designs/teams/catalog.yaml\n');
});

test('comments, and later commits of main, change no scenario', () => {
  const { against, git, commit, write } = repository({ 'a.yaml': small() });
  git('checkout', '-q', 'main');
  write('a.yaml', small('compute 9ms'));
  commit();
  git('checkout', '-q', 'change');
  write('a.yaml', `# A comment\n${small()}`);
  const { status, stdout } = against('.');
  expect(stdout).toMatch(/^## Foretell: no scenario has changed\n[\s\S]*Skipped 1 unchanged/);
  expect(status).toBe(0);
});

test('a change of data, or of a module that a model imports, is a change of the scenario', () => {
  const model = `import { delay } from './delay.mjs';
    export const model = { name: 'own', params: {}, on: {}, init: () => { if (delay > 1) throw new Error('late'); return {}; } };`;
  const { against, write } = repository({
    'designs/data.yaml': small('compute empirical(../times.txt)'),
    'designs/code.yaml': small().replace('nodes: {', 'nodes: { own: { model: ../own.mjs },'),
    'designs/same.yaml': small(),
    'times.txt': '5ms\n',
    'own.mjs': model,
    'delay.mjs': 'export const delay = 1;',
  });
  write('times.txt', '8ms\n');
  write('delay.mjs', 'export const delay = 2;');
  const { stdout } = against('designs');
  expect(stdout).toContain('| designs/code.yaml | PASS | **FAIL** |');
  expect(stdout).toContain('| ../delay.mjs |  | changed |');
  expect(stdout).toMatch(
    /\.\.\/times\.txt \|[\s\S]*p50 latency of users \| 7\S* ms \| 10\S* ms \| \\\+\S+ ms \(/,
  );
  expect(stdout).toContain('Skipped 1 unchanged scenario');
});

test('a scenario with code runs after a change of any file that the code may read', () => {
  const model = `import { readFileSync } from 'node:fs';
    const delay = Number(readFileSync(new URL('./delay.json', import.meta.url)));
    export const model = { name: 'own', params: {}, on: {}, init: () => { if (delay > 1) throw new Error('late'); return {}; } };`;
  const { against, write } = repository({
    'designs/code.yaml': small().replace('nodes: {', 'nodes: { own: { model: ../own.mjs },'),
    'own.mjs': model,
    'delay.json': '1',
  });
  write('delay.json', '2');
  expect(against('designs').stdout).toContain('| designs/code.yaml | PASS | **FAIL** |');
});

test('a program that uses a package has changed only if its code has', () => {
  const program = `import { createServer } from 'node:http';
    import { text } from 'words';
    createServer((_, response) => response.end(text)).listen(80);`;
  const { against, write } = repository({
    '.gitignore': 'out\nnode_modules\n',
    'package.json': '{ "type": "module" }',
    'node_modules/words/index.js': "exports.text = 'a';",
    'node_modules/words/package.json': '{}',
    'server.js': program,
    'a.yaml': small().replace('nodes: {', 'nodes: { own: { code: ./server.js },'),
  });
  expect(against('a.yaml').stdout).toContain('no scenario has changed');
  write('server.js', program.replace('end(text)', 'end(text + 1)'));
  expect(against('a.yaml').stdout).toContain('| server.js |  | changed |');
});

test('a repair passes, and new, removed and formerly invalid scenarios are named', () => {
  const { against, write, at } = repository({
    'a.yaml': small('wait 30ms'),
    'b.yaml': small(),
    'c.yaml': 'nodes: 1',
  });
  for (const name of ['a', 'c', 'd']) write(`${name}.yaml`, small());
  rmSync(at('b.yaml'));
  const { status, stdout, stderr } = against('.');
  for (const row of [
    'a.yaml | FAIL | **PASS**',
    'b.yaml | present | removed',
    'c.yaml | cannot be loaded | **PASS**',
    'd.yaml | absent | **PASS**',
  ])
    expect(stdout).toContain(row);
  expect(stderr).toContain('main:c.yaml:1:');
  expect(status).toBe(0);
});

test('a setting applies to both sides, and a removed expectation is the first change', () => {
  const { against, write } = repository({ 'a.yaml': small().replace('20ms ]', '20ms, mean(users) < 1s ]') });
  write('a.yaml', small('compute 6ms'));
  const set = ['--set', 'network.latency=20ms'];
  const { a, b } = JSON.parse(against('a.yaml', ...set, '--json').stdout);
  expect([a, b]).toMatchObject([{ verdict: 'fail', file: 'main:a.yaml' }, { verdict: 'fail' }]);
  expect(against('a.yaml', ...set).stdout).toMatch(/--- \|\n\| expect \| mean\(users\) &lt; 1s \| – \|/);
});

test('an invalid scenario is an error in the comment, and its text stays text', () => {
  const { against, write } = repository({ 'a.yaml': small(), 'b.yaml': small() });
  write('a.yaml', small('"``` @all"'));
  write('b.yaml', `question: "@all <img> [a](b) | c"\n${small()}`);
  const { status, stdout } = against('.');
  expect(stdout).toMatch(/a\.yaml \| {2}\| \*\*ERROR\*\*[\s\S]*````\na\.yaml:4:/);
  expect(stdout).toContain('&#64;all &lt;img&gt; \\[a\\](b) \\| c');
  expect(status).toBe(64);
});

test('a missing ref, file, history or repository is explained', () => {
  const { foretell, against, git, root } = repository({ 'a.yaml': small() });
  expect(foretell('compare', '--against', '--all', 'a.yaml').stderr).toContain('no such branch');
  expect(against('b.yaml').stderr).toContain('there is no scenario file');
  expect(foretellIn(scratch().root)('compare', '--against', 'main', '.').stderr).toContain(
    'needs a file in a git',
  );
  git('commit', '--allow-empty', '-qm', 'second');
  const clone = scratch().root;
  git('clone', '-q', '--depth', '1', '--no-single-branch', `file://${root}`, clone);
  expect(foretellIn(clone)('compare', '--against', 'origin/main', '.').stderr).toContain('fetch-depth: 0');
});

test('a bound that fails in runs that are too short for a steady state shows its value and its difference', () => {
  const text = `nodes: { api: { model: service, count: 2, params: { cores: 2, operations: [ compute exponential(12ms) ] } } }
clients: { users: { target: api, arrivals: poisson(235/s) } }
expect: [ p99(users) < 150ms ]
duration: 20s
warmUp: 2s`;
  const foretell = foretellIn(scratch({ 'a.yaml': text }).root);
  const set = 'nodes.api.params.operations=["compute exponential(16ms)"]';
  const { stdout } = foretell('compare', 'a.yaml', '--set', set, '--runs', '6', '--no-report');
  const flat = stdout.replace(/\s+/g, ' ');
  expect(flat).toMatch(
    /higher p99 latency of users: \d+ ms versus \S+ ms, a difference of \+\d+ ms \(95 % interval/,
  );
  expect(flat).toContain('B are too short for a steady state');
});

test('a hunt of shared files writes a replay file that needs none of them, and whose digest covers them', () => {
  const { root, write, at } = scratch({
    'a.yaml': 'extends: team/base.yaml\nduration: 1s',
    'team/base.yaml': `vars: { n: 3 }
nodes: { db: { model: replication/leaderless, count: \${n}, params: { r: 1, w: 1 } } }
clients: { app: { target: db, count: 3, arrivals: poisson(100/s), keys: uniform(1) } }
expect: [ linearizable(app) ]
hunt: { vary: { vars.n: 3..5 } }`,
  });
  const foretell = foretellIn(root);
  const hunt = (...args: string[]) =>
    foretell('hunt', 'a.yaml', '--runs', '8', '--no-report', '--json', ...args);
  const { source, verdict } = JSON.parse(hunt().stdout);
  expect(verdict).toBe('fail');
  cpSync(at('out/a/latest/minimal.yaml'), at('minimal.yaml'));
  write('team/base.yaml', readFileSync(at('team/base.yaml'), 'utf8').replace('100/s', '90/s'));
  expect(JSON.parse(hunt('--no-shrink').stdout).source).not.toBe(source);
  rmSync(at('team'), { recursive: true });
  expect(foretell('replay', 'minimal.yaml', '--no-report').stderr).toContain('reproduced the recorded run');
});

test('run takes a folder, and resolve and the page show a scenario as one file', () => {
  const { root, read } = scratch({
    'd/a.yaml': 'include: part.yaml',
    'd/part.yaml': small(),
    'd/b.yaml': small('wait 30ms'),
  });
  const foretell = foretellIn(root);
  const { status, stdout } = foretell('run', 'd', '--no-report');
  expect([status, stdout.match(/^(PASS|FAIL) +\w+/gm)]).toEqual([1, ['PASS  a', 'FAIL  b']]);
  expect(parse(foretell('resolve', 'd/a.yaml').stdout)).toEqual(parse(small()));
  foretell('open', 'd/a.yaml', '--out', 'page.html');
  const { original } = JSON.parse(/id="opened">(.*?)<\/script>/s.exec(read('page.html'))![1]!);
  expect([parse(original.text), original.data]).toEqual([parse(small()), []]);
});
