/** Tests the files that `foretell open` and `run --open` write, and the scenarios that they reject. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { POLICY } from '../../../reports/pages/html.js';
import { foretellIn } from '../../support/foretell.js';

const folder = mkdtempSync(join(tmpdir(), 'foretell-open-'));
const foretell = foretellIn(folder);
afterAll(() => rmSync(folder, { recursive: true }));
const read = (path: string) => readFileSync(join(folder, path), 'utf8');
const write = (path: string, text: string) => writeFileSync(join(folder, path), text);
const run = (...args: string[]) => JSON.parse(foretell('run', ...args, '--json', '--jobs', '1').stdout);

test('the page is under 3 MB, and its content security policy allows only its own scripts and workers', () => {
  foretell('open', '--out', 'page.html');
  const page = read('page.html');
  expect(Buffer.byteLength(page)).toBeLessThan(3e6);
  expect(page.slice(0, 500).replace(/sha256-[^']+/g, '…')).toContain(
    `"${POLICY}; script-src '…' '…'; worker-src blob:"`,
  );
});

test('a report links to the page only if it was written, and the page includes the settings', () => {
  write('a.yaml', 'duration: 1s\nnodes: { db: { model: consensus/raft, count: 3 } }');
  const args = ['a.yaml', '--set', 'nodes.db.count=5', '--seed', '007', '--runs', '2'];
  const alone = read(run(...args).files.report);
  expect(alone).toContain('foretell open a.yaml --set nodes.db.count=5');
  expect(alone).not.toContain('page.html');
  const { files, digest } = run(...args, '--open');
  expect(read(files.report)).toContain('<a href="./page.html">Edit and rerun this scenario in the browser');
  write('b.yaml', JSON.parse(/id="opened">(.*?)<\/script>/.exec(read(files.page))![1]!).original.text);
  expect(run('b.yaml', '--no-report').digest).toBe(digest);
});

test('custom models are refused, and no scenario is overwritten', () => {
  write('mine.js', '');
  write('own.yaml', 'nodes: { db: { model: ./mine.js } }');
  expect(foretell('open', 'own.yaml', '--out', 'own.html')).toMatchObject({
    status: 64,
    stderr: expect.stringContaining('cannot load ./mine.js'),
  });
  expect(existsSync(join(folder, 'own.html'))).toBe(false);
  expect(foretell('open', '--out', 'own.yaml').status).toBe(64);
});

test.each([
  ['web-stack', 'pass', 'nodes.postgres.count=2', 'fail'],
  ['service', 'pass', 'nodes.api.params.threads=2', 'fail'],
  ['balancer', 'fail', 'nodes.lb.params.attempts=2', 'pass'],
  ['store', 'pass', 'nodes.db.params.reads=stale', 'fail'],
  ['quorums', 'pass', 'nodes.db.params={ r: 1, w: 1 }', 'fail'],
  ['consistent-hashing', 'pass', 'nodes.store.params.partitioner=modulo', 'fail'],
  ['work-queue', 'pass', 'nodes.orders.params.ack=auto', 'fail'],
  ['transactions', 'fail', 'nodes.db.params.isolation=serializable-snapshot', 'pass'],
  ['retry-storm', 'fail', 'clients.users.budget=share(10%)', 'pass'],
])('the verdict of template %s is %s, and with %s it is %s', (name, before, setting, after) => {
  foretell('new', name, '--template', name);
  const verdict = (...more: string[]) => run(`${name}.yaml`, '--no-report', '--runs', '1', ...more).verdict;
  expect([verdict(), verdict('--set', setting)]).toEqual([before, after]);
});
