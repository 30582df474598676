/** What a program finds in its writable folder after a crash. `code/writing.mjs` compares the functions with Node's. */
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { logged, programFolder } from '../../support/programs.js';

const { folder, load } = programFolder();

const crashAt = (ms: number, disk = 'lose') => `{ at: ${ms}ms, for: 1ms, crash: web, disk: ${disk} }`;

/** Runs `code` in the first process. Each later one prints its files. */
const running = (code: string, faults = crashAt(50)) =>
  load(`{ duration: 2s, nodes: { web: { code: ./web.mjs, disk: { sync: 10ms } } }, faults: [${faults}] }`, {
    'web.mjs': `import fs from 'node:fs';
      const [a, b] = ['/data/a', '/data/b'];
      const { writeFile, appendFile, rename, open, mkdir, rm, link } = fs.promises;
      const sync = async (path) => (await open(path)).sync();
      const show = (name) => name + (fs.statSync('/data/' + name).isFile() ? '=' + fs.readFileSync('/data/' + name) : '');
      if (Date.now() % 10_000 === 0) { ${code} }
      else console.log(fs.readdirSync('/data', { recursive: true }).map(show).sort().join() || 'nothing');`,
  });

test.each([
  ["await writeFile(a, 'x')", 'nothing'],
  ["await writeFile(a, 'x'); await sync(a); await appendFile(a, 'y')", 'a=x'],
  ["await writeFile(a, 'x'); (await open(a)).sync(); await appendFile(a, 'y')", 'a=x'],
  ["await writeFile(a, 'x'); await writeFile(b, 'y'); await sync(b)", 'a=,b=y'],
  ["await writeFile(a, 'x'); await sync(a); await rename(a, b)", 'a=x'],
  ["await writeFile(a, 'x'); await rename(a, b); await sync('/data')", 'b='],
  ["await writeFile(a, 'x'); await link(a, b); await rm(a); await sync(b)", 'b=x'],
  ["await mkdir(a); await writeFile(a + '/c', 'x'); await rename(a, b); await sync(b + '/c')", 'a,a/c=x'],
  [
    "await mkdir(a); await writeFile(a + '/c', 'x'); await rename(a, b); await sync(b + '/c'); await sync(b)",
    'b,b/c=x',
  ],
  [
    "await writeFile(a, 'x'); await sync(a); await writeFile(b, 'y'); await rename(b, b + '2'); await writeFile(a, ''); await sync(a)",
    'a=',
  ],
  [
    "await mkdir(a + '/c/d', { recursive: true }); await rm(a + '/c', { recursive: true }); await sync(a)",
    'a',
  ],
  [
    "const f = await open(a, 'w'); fs.unlinkSync(a); await writeFile(a, ''); await f.write('x'); await f.sync(); await sync(a)",
    'a=',
  ],
  ["fs.writeFileSync(a, 'x', { flush: true })", 'a=x'],
  ["await writeFile(a, 'x', { flag: 'as' })", 'a=x'],
  ["fs.createWriteStream(a, { flush: true }).end('x')", 'a=x'],
])('after %s, a crash leaves %s', (code, files) => {
  expect(logged(running(code)).printed).toEqual([files]);
});

test('a sync takes the time of the disk, and disk faults delay it', () => {
  const after = (faults: string) =>
    logged(running("setTimeout(writeFile, 1, a, 'x', { flush: true })", faults)).printed;
  expect([after(crashAt(10)), after(crashAt(12))]).toEqual([['nothing'], ['a=x']]);
  for (const fault of ['sync: 60ms', 'full: true'])
    expect(after(`{ at: 0s, disk: web, ${fault} }, ${crashAt(50)}`)).toEqual(['nothing']);
});

test('a process that ends itself loses nothing', () => {
  const code = "fs.writeFileSync(a, 'x'); try { process.exit(); } finally { fs.writeFileSync(b, 'y'); }";
  expect(logged(running(code, '')).printed).toEqual(['a=x']);
});

test('a torn write keeps a prefix, which depends only on the seed and survives the next crash', () => {
  const code = "await writeFile(a, 'xy'); await sync('/data')";
  const system = running(code, `${crashAt(50, 'tear')}, ${crashAt(60, 'tear')}`);
  const results = () => Array.from({ length: 25 }, (_, seed) => logged(system, `${seed}`).printed.join(' '));
  const first = results();
  expect(new Set(first)).toEqual(new Set(['a= a=', 'a=x a=x', 'a=xy a=xy']));
  expect(results()).toEqual(first);
});

test('nothing reaches the real disk', () => {
  const inside = logged(running(`await mkdir('/data${folder}', { recursive: true }); await sync('/data')`));
  const outside = logged(running(`await writeFile('/data/..${folder}/a', 'x')`));
  expect([inside.record.aborted, outside.record.aborted]).toEqual([undefined, 'unsimulated']);
  expect([`/data${folder}`, `${folder}/a`].filter(existsSync)).toEqual([]);
});
