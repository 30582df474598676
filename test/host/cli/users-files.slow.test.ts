/** Commands lose no file of the user's, keep results apart, and leave the user's text as text. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { foretellIn } from '../../support/foretell.js';
import { scratch } from '../files/write/scratch.js';

const CLI = new URL('../../../dist/bundle/cli.js', import.meta.url).pathname;

const shop = (bound = '100ms') => `
duration: 5s
warmUp: 1s
runs: 1
nodes: { api: { model: service, params: { cores: 2, operations: [ compute 3ms ] } } }
clients: { users: { target: api, arrivals: poisson(300/s) } }
expect: [ p50(users) < ${bound} ]
`;
const STORE = `
duration: 2s
nodes: { db: { model: database } }
clients: { app: { target: db, arrivals: poisson(20/s), operations: { read: 50%, write: 50% } } }
expect: [ linearizable(app) ]
`;
const QUIET = ['--no-report', '--json'];

function project(files) {
  const folder = scratch(files);
  const foretell = foretellIn(folder.root);
  const resultOf = (...args) => JSON.parse(foretell(...args, '--json').stdout);
  const start = (...args) => spawn(process.execPath, [CLI, ...args], { cwd: folder.root });
  return { ...folder, foretell, resultOf, start };
}

async function ended(child) {
  const [[status], stdout] = await Promise.all([once(child, 'close'), child.stdout.toArray()]);
  return { status, stdout: stdout.join('') };
}

async function until(isTrue) {
  while (!isTrue()) await setTimeout(20);
}

describe('folders of results', () => {
  test('a tighter bound gets its own folder, and no document passes by omitting it', () => {
    const { foretell, resultOf, read, at } = project({ 'shop.yaml': shop() });
    const tighter = ['run', 'shop.yaml', '--set', 'expect=["p50(users) < 1ms"]'];
    const passed = resultOf('run', 'shop.yaml');
    const failed = resultOf(...tighter, '--no-report');
    expect(failed.digest).toBe(passed.digest);
    const verdicts = [passed, failed].map(({ files }) => JSON.parse(read(files.result)).verdict);
    expect(verdicts).toEqual(['pass', 'fail']);
    expect(readdirSync(at(dirname(failed.files.result)))).toEqual(['.foretell.sha256', 'result.json']);
    expect(foretell('report', 'out/shop')).toMatchObject({
      status: 64,
      stderr: expect.stringContaining('is FAIL, and has no report'),
    });
    expect(existsSync(at('out/report'))).toBe(false);
    foretell(...tighter);
    expect(foretell('report', 'out/shop').status).toBe(0);
    expect(read('out/report/report.md')).toContain('FAIL');
  });

  test.each([
    ['run', []],
    ['compare', ['--set', 'nodes.api.count=2']],
    ['sweep', ['--set', 'nodes.api.count=1,2']],
  ])('%s keeps two files of one name apart, and a rerun uses its folder again', (command, args) => {
    const { resultOf } = project({ 'a/s.yaml': shop(), 'b/s.yaml': shop('1ms') });
    const folderOf = (...more) => resultOf(command, ...more, ...args, '--no-report').files.result;
    expect(folderOf('a/s.yaml')).not.toBe(folderOf('b/s.yaml'));
    expect(folderOf('a/s.yaml', '--jobs', '1', '--verbose')).toBe(folderOf('a/s.yaml'));
  });

  test('the same command, while it is running, sends another to a second folder', async () => {
    const { start, at } = project({ 'shop.yaml': shop() });
    const args = ['sweep', 'shop.yaml', '--set', 'duration=5s,1000h', '--jobs', '1', ...QUIET];
    const folders = () => (existsSync(at('out/shop')) ? readdirSync(at('out/shop')) : []);
    const hasPoints = (name) => existsSync(at(`out/shop/${name}/points.jsonl`));
    const children = [];
    for (const count of [1, 2]) {
      children.push(start(...args));
      await until(() => folders().filter(hasPoints).length === count);
    }
    const [first, second] = folders();
    for (const child of children) child.kill('SIGKILL');
    expect(second).toBe(`${first}-2`);
  });

  test('a real folder named latest stays', () => {
    const { foretell, read } = project({ 'shop.yaml': shop(), 'docs/shop/latest/notes.md': 'mine' });
    const { status, stderr } = foretell('run', 'shop.yaml', '--out', 'docs', '--no-report');
    expect([status, read('docs/shop/latest/notes.md')]).toEqual([0, 'mine']);
    expect(stderr).toMatch(
      /^docs\/shop\/latest is not a link that Foretell made.* docs\/shop\/seed-1-runs-1-/,
    );
  });
});

describe('files that the user names', () => {
  test.each(['run', 'hunt'])('%s --junit *.yaml is refused, also with --force', (command) => {
    const files = { 'a.yaml': STORE, 'b.yaml': STORE };
    const { foretell, all } = project(files);
    const { status, stderr } = foretell(command, '--force', '--junit', 'a.yaml', 'b.yaml');
    expect([status, stderr]).toEqual([64, expect.stringContaining('--junit a.yaml: expected the XML file')]);
    expect(all()).toEqual(files);
  });

  test.each([
    ['pom.xml', ['run', 'shop.yaml', '--no-report', '--junit', 'pom.xml']],
    ['index.html', ['open', 'shop.yaml', '--out', 'index.html']],
    ['docs/report.md', ['report', 'out/shop', '--out', 'docs']],
  ])('%s needs --force once, and is then Foretell’s', (path, args) => {
    const { foretell, read } = project({ 'shop.yaml': shop(), [path]: 'mine' });
    if (args[0] === 'report') foretell('run', 'shop.yaml');
    const { status, stdout, stderr } = foretell(...args);
    expect([status, stdout, read(path)]).toEqual([64, '', 'mine']);
    expect(stderr).toMatch(new RegExp(`${path}: .* not overwritten.*--force`));
    expect([foretell(...args, '--force').status, foretell(...args).status]).toEqual([0, 0]);
    expect(read(path)).toContain('shop');
  });

  test('the document of a scenario is refused before any run if the user has edited it', () => {
    const { foretell, read, write } = project({ 'shop.yaml': shop() });
    foretell('run', 'shop.yaml');
    foretell('report', 'out/shop');
    const edited = `${read('out/report/report.md')}\nMy conclusion.\n`;
    write('out/report/report.md', edited);
    const { status, stdout, stderr } = foretell('report', 'shop.yaml');
    expect([status, stdout, read('out/report/report.md')]).toEqual([64, '', edited]);
    expect(stderr).toContain('report.md: the file has been changed');
  });

  test('a failed import --force leaves the former file', () => {
    const rows = Array.from({ length: 50 }, (_, i) => `${1.7e12 + 100 * i},${20 + i},home,200,true\n`);
    const files = {
      'test.csv': `timeStamp,elapsed,label,responseCode,success\n${rows.join('')}`,
      'a.yaml': 'mine',
    };
    const { root, all } = project(files);
    const command = 'ulimit -f 0; exec "$0" "$1" import test.csv --out a.yaml --force';
    const { status, stderr } = spawnSync('sh', ['-c', command, process.execPath, CLI], { cwd: root });
    expect([status, `${stderr}`]).toEqual([64, expect.stringContaining('a.yaml: cannot be written')]);
    expect(all()).toEqual(files);
  });
});

test('SIGTERM ends a hunt as Ctrl-C does, with the result so far', async () => {
  const { start, at, read } = project({ 'store.yaml': STORE });
  const child = start('hunt', 'store.yaml', '--as-is', '--for', '1h', '--jobs', '1', ...QUIET);
  const done = ended(child);
  const names = () => (existsSync(at('out/store')) ? readdirSync(at('out/store')) : []);
  await until(() => names().some((name) => name.startsWith('.checkpoint')));
  child.kill('SIGTERM');
  const { status, stdout } = await done;
  const { seeds, files } = JSON.parse(stdout);
  expect([status, seeds.done > 0]).toEqual([130, true]);
  expect(JSON.parse(read(files.result)).seeds).toEqual(seeds);
});

describe('a JUnit file is not green', () => {
  test('if one of the scenarios is invalid', () => {
    const { foretell, read } = project({ 'shop.yaml': shop(), 'bad.yaml': `${shop()}oops: 1` });
    expect(foretell('run', 'bad.yaml', 'shop.yaml', '--junit', 'j.xml', ...QUIET).status).toBe(64);
    expect(read('j.xml')).toMatch(/<testsuites [^>]*errors="1".*<error [^>]*bad\.yaml.*p50\(users\)/s);
  });

  test('if the command is killed after an earlier one has passed', async () => {
    const { foretell, start, read } = project({ 'shop.yaml': shop() });
    const command = ['run', 'shop.yaml', '--junit', 'j.xml', '--jobs', '1', ...QUIET];
    foretell(...command);
    const passed = read('j.xml');
    expect(passed).toMatch(/<testsuites [^>]*errors="0"/);
    const child = start(...command, '--runs', '5000');
    await until(() => read('j.xml') !== passed);
    child.kill('SIGKILL');
    await ended(child);
    expect(read('j.xml')).toMatch(/<testsuites [^>]*errors="1"/);
  });
});

describe('the user’s text', () => {
  test('variants and seeds are no formulas in CSV files', () => {
    const variants = 'sweep: { mode: { "=1+1": { nodes.api.count: 1 }, "+1 node": { nodes.api.count: 2 } } }';
    const { resultOf, read } = project({ 'shop.yaml': `${shop()}${variants}` });
    const firstCells = (path) => new Set(read(path).match(/^[^,\n]+/gm));
    const { rows } = resultOf('sweep', 'shop.yaml', '--no-report').files;
    expect(firstCells(rows)).toEqual(new Set(['mode', "'=1+1", "'+1 node"]));
    const { series } = resultOf('run', 'shop.yaml', '--seed', '=2+2').files;
    expect(firstCells(series)).toEqual(new Set(['seed', "'=2+2"]));
  });

  const MARK = '\u001b[32m\u009bMARK';
  const event = (type, f, value) => JSON.stringify({ process: MARK, type, f, key: MARK, value });
  const reason = JSON.stringify(MARK);
  const FILES = {
    'a.yaml': `${shop()}name: ${reason}\nunknown: [ { setting: nodes.api.params.cores, guess: 2, reason: ${reason} } ]`,
    [`${MARK}.yaml`]: shop(),
    'h.jsonl': [event('invoke', 'read', null), event('ok', 'read', MARK)].join('\n'),
  };

  test.each([
    ['check', 'h.jsonl', '--object', 'register'],
    ['estimate', 'a.yaml'],
    ['run', 'a.yaml', '--no-report'],
    ['determinism', 'a.yaml'],
    ['validate', `${MARK}.yaml`],
    ['new', `b${MARK}.yaml`],
    ['models', MARK],
    ['partition', 'ring', `--${MARK}`],
    [MARK],
  ])('no control character reaches the terminal from %j', (...args) => {
    const { stdout, stderr } = project(FILES).foretell(...args);
    expect(stdout + stderr).toContain('MARK');
    expect(stdout + stderr).not.toMatch(/[^\P{Cc}\n]/u);
  });
});
