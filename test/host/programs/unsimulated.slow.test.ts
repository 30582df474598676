/** Whatever the simulator cannot reproduce ends the run as inconclusive, and never as a pass or a failure. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createWatch } from '../../../src/host/programs/realm.js';
import { foretellIn } from '../../support/foretell.js';
import { logged, programFolder } from '../../support/programs.js';

const SCENARIO = `
duration: 300ms
nodes: { web: { code: ./web.ts } }
clients: { app: { target: web, arrivals: constant(20/s), operations: { read: 100% } } }
expect: [linearizable(app)]`;

const { folder, load, run, write } = programFolder({ 'addon.node': '' });
const foretell = foretellIn(folder);

/** A handler that runs `code` on line 3, and hides its errors. */
const handling = (code: string, imports = '') => ({
  'web.ts': `${imports}
export default async (request) => { try {
${code};
} catch {} return Response.json(null); };`,
});

const FS = handling("symlinkSync('x')", "import { symlinkSync } from 'node:fs';");

test.each([
  ['fs.symlinkSync', "fs.symlinkSync('x')", "import fs from 'fs';"],
  ['fs/promises.symlink', "await fs.promises.symlink('x')", "import fs from 'node:fs';"],
  ['fs/promises.symlink', "await (await import('node:fs/promises')).symlink('x')", ''],
  ['child_process.execSync', "execSync('true')", "import { execSync } from 'node:child_process';"],
  ['a Unix domain socket', "net.connect('/run/x')", "import * as net from 'node:net';"],
  ['http2.connect', "require('http2').connect('http://web')", ''],
  ['worker_threads.Worker', "new Worker('x')", "import { Worker } from 'node:worker_threads';"],
  ['changes /app/x, but only /data is writable', "fs.openSync('x', 'w')", "import fs from 'fs';"],
  ['a computed name to load hono', "await import(['hono'].join())", ''],
  ['a computed name to load ./own.js', "await import(['./own.js'].join())", ''],
  ['connects to example.com', "await fetch('https://example.com')", ''],
  ['connects to example.com', "for (;;) await fetch('https://example.com').catch(() => {})", ''],
  ['WebSocket', "new WebSocket('ws://web')", ''],
  ['FormData', 'new FormData()', ''],
  [
    'multipart',
    "await new Response('', { headers: { 'content-type': 'multipart/form-data' } }).formData()",
    '',
  ],
  ['Readable.toWeb', 'Readable.toWeb(Readable.from([]))', "import { Readable } from 'node:stream';"],
  ['Hash.on', "createHash('md5').on('data', () => {})", "import { createHash } from 'node:crypto';"],
  ['process.stdin.on', "process.stdin.on('data', () => {})", ''],
  ['events.captureRejections', 'events.captureRejections = true', "import events from 'node:events';"],
  ['Temporal by a computed name', "globalThis[['Tem', 'poral'].join('')].Now.instant()", ''],
  ['navigator.locks.request', "await navigator.locks.request('a', () => {})", ''],
  ['URLPattern', "new URLPattern({ pathname: '/:key' })", ''],
  ['an endless loop', 'for (const end = Date.now() + 1; Date.now() < end; );', ''],
  ['an endless loop', 'const again = () => process.nextTick(again); again()', ''],
])('%s ends the run and names the call site: %s', (name, code, imports) => {
  const { record } = run(SCENARIO, handling(code, imports));
  expect(record).toMatchObject({ aborted: 'unsimulated', violations: [] });
  expect(record.stopped).toContain(name);
  expect(record.stopped).toMatch(/^web .*\(at web\.ts:3:\d+\)$/);
});

test('a static import of a native addon ends the run', () => {
  const { record } = run(SCENARIO, handling('a(b)', "import a, { b } from './addon.node';"));
  expect(record.stopped).toMatch(/^web uses the native addon \.\/addon\.node.*\(at web\.ts:1:\d+\)$/);
});

test.each([
  ["require('./addon.node')", 'ERR_DLOPEN_FAILED'],
  ["await import('./addon.node')", 'ERR_DLOPEN_FAILED'],
  ["require(['absent'].join())", 'MODULE_NOT_FOUND'],
  ["require(process.cwd() + '/node_modules/absent')", 'MODULE_NOT_FOUND'],
])('a program can do without an optional module: %s', (code, error) => {
  const { record, printed } = run(SCENARIO, handling(`try { ${code} } catch (e) { console.log(e.code) }`));
  expect([record.stopped, printed[0]]).toEqual([undefined, error]);
});

test.each([
  ["try { require('./addon.node'); } catch { throw new Error('no binding'); }", 'unsimulated', 0],
  ["try { require('./addon.node'); } catch { process.exit(1); }", 'unsimulated', 0],
  ["export default () => require('./addon.node');", 'unsimulated', 0],
  ["try { require('./addon.node'); } catch {} setTimeout(() => { throw new Error('bug'); });", undefined, 1],
])('only a failure that follows from an addon is inconclusive: %s', (code, aborted, violations) => {
  const { record } = run(SCENARIO, { 'web.ts': code });
  expect([record.aborted, record.violations.length]).toEqual([aborted, violations]);
});

test.each([
  ["net.connect(9092, 'db').write(Buffer.of(0, 0, 0, 17))", 'unsimulated'],
  ["net.connect(3306, 'db')", 'unsimulated'],
  ["net.connect(3306, 'cache')", 'unsimulated'],
  ["http.get('http://db/1', { headers: { connection: 'upgrade', upgrade: 'websocket' } })", 'unsimulated'],
  ["net.connect(3306, 'db').end()", undefined],
  ["net.connect(8080, 'db'); http.get('http://db:8080/1')", undefined],
])('only a protocol that the model does not speak ends the run: %s', (code, aborted) => {
  const nodes = 'web: { code: ./web.ts }, db: { model: database }, cache: { model: caching/redis-server }';
  const { record } = run(`{ duration: 300ms, nodes: { ${nodes} } }`, {
    'web.ts': `import http from 'node:http'; import net from 'node:net'; ${code}`,
  });
  expect([record.aborted, record.violations]).toEqual([aborted, []]);
});

test('an upgrade request with a body ends the run', () => {
  const { record } = run('{ duration: 300ms, nodes: { web: { code: ./web.ts } } }', {
    'web.ts': `import http from 'node:http';
      http.createServer().on('upgrade', () => {}).listen(80);
      http.request('http://web', { method: 'POST', headers: { connection: 'upgrade', upgrade: 'a' } }).end('body');`,
  });
  expect(record.stopped).toContain('web uses an upgrade request with a body, which is not simulated');
});

test("the adapter's own request object ends the run", () => {
  const { record } = run(SCENARIO, {
    'web.ts': 'export default (_, env) => Response.json(env.incoming.url);',
  });
  expect(record.stopped).toMatch(/^web uses env\.incoming.*\(at web\.ts:1:\d+\)$/);
});

test('importing and extending are harmless, and a missing optional package throws as in Node', () => {
  const imports = `import fs from 'node:fs'; import { Agent } from 'node:http'; import 'node:net'; class Own extends Agent {}`;
  const code =
    "try { require('not-installed') } catch (e) { console.log(e.code, fs.constants.R_OK, Own.name) }";
  const { record, printed } = run(SCENARIO, handling(code, imports));
  expect([record.stopped, printed[0]]).toEqual([undefined, 'MODULE_NOT_FOUND 4 Own']);
});

test('a dependency may require a package that is not installed, but may not import one', () => {
  mkdirSync(join(folder, 'vendor/node_modules'), { recursive: true });
  const requiring = "exports.load = () => require('not-installed');";
  write({
    'vendor/node_modules/requires.cjs': requiring,
    'vendor/node_modules/imports.mjs': "import 'not-installed'; export function load() {}",
    'vendor/own.cjs': requiring,
  });
  const using = (file: string) =>
    run(
      SCENARIO,
      handling(
        'try { load() } catch (e) { console.log(e.code) }',
        `import { load } from './vendor/${file}';`,
      ),
    );
  expect(using('node_modules/requires.cjs').printed[0]).toBe('MODULE_NOT_FOUND');
  for (const file of ['node_modules/imports.mjs', 'own.cjs'])
    expect(() => using(file)).toThrow(/Could\s+not\s+resolve\s+"not-installed"/);
});

test.each([['run'], ['hunt', '--runs', '3']])(
  '%s is inconclusive, and passes without the call',
  (...command) => {
    const start = () => foretell(...command, 's.yaml', '--jobs', '1', '--no-report');
    write({ ...FS, 's.yaml': SCENARIO });
    const { status, stdout } = start();
    expect(stdout.replace(/\s+/g, ' ')).toContain(
      'web uses fs.symlinkSync, which is not simulated (at web.ts:3:1)',
    );
    expect(status).toBe(2);
    write(handling(''));
    expect(start().status).toBe(0);
  },
);

const STORAGE = "import { AsyncLocalStorage } from 'node:async_hooks';";

test.each([
  ['for (;;);', ''],
  ['for (;;) await null', ''],
  ['await new AsyncLocalStorage().run(1, async () => { await null; for (;;); })', STORAGE],
])('an endless loop is stopped, and the next run works: %s', async (code, imports) => {
  const healthy = load(SCENARIO, handling("Promise.reject(new Error('x'))"));
  const before = logged(healthy).record;
  const { scenario, models } = load(SCENARIO, handling(code, imports));
  const model = models.get('./web.ts')!;
  const impatient = { ...model, program: { ...model.program!, watch: createWatch(400) } };
  // Node checks its own bookkeeping of asynchronous calls at the end of a callback.
  const { record } = await new Promise<ReturnType<typeof logged>>((resolve) =>
    setImmediate(() => resolve(logged({ scenario, models: new Map(models).set('./web.ts', impatient) }))),
  );
  expect(record).toMatchObject({
    aborted: 'hung',
    stopped: expect.stringMatching(/^web is in an endless loop/),
  });
  expect(before.violations).not.toEqual([]);
  expect(logged(healthy).record).toMatchObject({ digest: before.digest, violations: before.violations });
});
