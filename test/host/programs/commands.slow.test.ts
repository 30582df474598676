/** The commands and the test helpers work on programs, and give the same results wherever they run. */
import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { promiseHooks } from 'node:v8';
import { expect, onTestFinished, test } from 'vitest';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { loadModels } from '../../../src/host/files/model-files.js';
import { openScenario } from '../../../src/host/files/scenario-file.js';
import { createModuleFolder, packModules, unpackModules } from '../../../src/host/fleet/modules.js';
import { assertHolds, checkDeterminism, loadScenario } from '../../../src/host/testing/index.js';
import { printScenario } from '../../../src/scenario/print.js';
import { foretellIn } from '../../support/foretell.js';
import { programFolder } from '../../support/programs.js';
import { ROOT } from '../../support/repository.js';

const UNRULY = new URL('code/unruly.yaml', import.meta.url).pathname;
const REGISTER = `
duration: 300ms
nodes:
  web: { code: ./web.ts, count: 2, env: { PORT: 80, EMPTY: "", TEXT: "a: b" } }
  db: { model: replication/leader-follower, count: 1 }
clients: { app: { count: 2, target: web, driver: ./driver.ts, arrivals: poisson(80/s), keys: uniform(1), operations: { read: 50%, write: 50% } } }
expect: [linearizable(app)]`;
const FORWARDING = "export default (request) => fetch('http://db/key', request);";

const { folder, load, run, write } = programFolder({
  'web.ts': FORWARDING,
  'broken.ts': 'const a = 1;\nconst b = ;',
  'local.ts': `let value = 'null';
    export default async (request) => new Response(request.method === 'GET' ? value : (value = await request.text()));`,
  'driver.ts': `const checked = (response) => (response.ok ? response.json() : Promise.reject(new Error('failed')));
    export const read = ({ url }) => fetch(url).then(checked);
    export const write = ({ url, value }) => fetch(url, { method: 'PUT', body: JSON.stringify(value) }).then(checked);`,
});
const foretell = foretellIn(folder);

test('assertHolds passes a correct program, and finds the bug of one that keeps its data in memory', () => {
  const options = { runs: 15, shrinkTries: 10, out: join(folder, 'out') };
  expect(assertHolds(load(REGISTER), options).operations).toBeGreaterThan(100);
  expect(() => assertHolds(load(REGISTER.replace('web.ts', 'local.ts')), options)).toThrow(/linearizable/);
});

test('programs with crashes and rejections are deterministic', () => {
  checkDeterminism(loadScenario(UNRULY));
  expect(foretell('determinism', UNRULY).status).toBe(0);
});

test('two jobs give the result of one', () => {
  const [one, two] = ['1', '2'].map((jobs) =>
    foretell('run', UNRULY, '--runs', '4', '--json', '--no-report', '--jobs', jobs),
  );
  expect(one!.stdout).toContain('no-exception');
  expect(two!.stdout).toBe(one!.stdout);
});

test('the time zone and the locale of the machine have no effect', () => {
  const digests = (TZ: string, LC_ALL: string) =>
    execFileSync(process.execPath, [join(ROOT, 'test/determinism/golden-digests.mjs'), 'unruly'], {
      encoding: 'utf8',
      env: { ...process.env, TZ, LC_ALL, LANG: LC_ALL },
    });
  const usual = digests('UTC', 'en_US.UTF-8');
  expect(usual).toContain('runs ');
  for (const locale of ['tr_TR.UTF-8', 'sv_SE.UTF-8']) expect(digests('Pacific/Chatham', locale)).toBe(usual);
});

test('Temporal.Now follows the simulated clock', () => {
  const { printed } = run('{ duration: 2s, nodes: { web: { code: ./now.mjs } } }', {
    'now.mjs': `await new Promise((resolve) => setTimeout(resolve, 1500));
      for (const name of Object.getOwnPropertyNames(Temporal.Now).sort()) console.log(name, String(Temporal.Now[name]()));
      console.log(String(Temporal.Now.plainDateTimeISO('America/New_York')));`,
  });
  expect(printed).toEqual([
    'instant 2025-01-01T00:00:01.5Z',
    'plainDateISO 2025-01-01',
    'plainDateTimeISO 2025-01-01T00:00:01.5',
    'plainTimeISO 00:00:01.5',
    'timeZoneId UTC',
    'zonedDateTimeISO 2025-01-01T00:00:01.5+00:00[UTC]',
    '2024-12-31T19:00:01.5',
  ]);
});

test("a fleet's worker runs the bundles without the sources", async () => {
  const { scenario, models, modelFiles } = await openScenario(UNRULY).load();
  const there = createModuleFolder();
  onTestFinished(() => rmSync(there, { recursive: true }));
  const sent = await loadModels(unpackModules(await packModules(modelFiles), there));
  const [here, worker] = [models, sent.models].map((each) => simulate(scenario, each, { seed: '1' }).record);
  expect(JSON.stringify(here!.clients)).toMatch(/at describe \(test.host.programs.code.unruly\.mjs:\d+/);
  expect([worker!.digest, worker!.violations]).toEqual([here!.digest, here!.violations]);
});

test('a run creates no promise of the host', () => {
  const { scenario, models } = loadScenario(UNRULY);
  const count = { host: 0, program: 0 };
  const stop = promiseHooks.onInit((promise) => count[promise instanceof Promise ? 'host' : 'program']++);
  simulate(scenario, models, { seed: '1' });
  const during = count.host;
  Promise.resolve(); // negative control
  stop();
  expect([during, count.host]).toEqual([0, 1]);
  expect(count.program).toBeGreaterThan(1000);
});

test('one byte on a socket changes the digest', () => {
  const digest = (byte: string) =>
    run(REGISTER.replace('web.ts', `${byte}.ts`), {
      [`${byte}.ts`]: `export default () => Response.json(null, { headers: { ignored: '${byte}' } });`,
    }).record.digest;
  expect(digest('a')).toBe(digest('a'));
  expect(digest('a')).not.toBe(digest('b'));
});

test('a printed scenario is read as the same scenario', () => {
  const { scenario, models } = load(`${REGISTER}\nfaults: [{ at: 1ms, for: 5ms, reset: web, share: 10% }]`);
  const { nodes, clients, faults } = load(printScenario(scenario, models)).scenario;
  expect(nodes[0]!.env).toEqual({ PORT: '80', EMPTY: '', TEXT: 'a: b' });
  expect([nodes, clients, faults]).toEqual([scenario.nodes, scenario.clients, scenario.faults]);
});

test.each([
  ['./web.ts', './absent.ts', /s\.yaml:4:16[\s\S]*a TypeScript or JavaScript file/],
  ['./web.ts', 'web.ts', /s\.yaml:4:16[\s\S]*as in \.\/web\.ts/],
  ['./web.ts', './web.ts, model: service', /s\.yaml:4:16[\s\S]*either model or code/],
  ['./web.ts', './broken.ts', /broken\.ts:2:11/],
  ['PORT: 80', 'PORT: [80]', /s\.yaml:4:49[\s\S]*text or a number/],
  ['count: 1', 'env: { A: b }', /s\.yaml:5:50[\s\S]*only a group with code/],
  ['./driver.ts', './absent.ts', /s\.yaml:6:50[\s\S]*a TypeScript or JavaScript file/],
])('%s replaced by %s is an error with its position', (from, to, message) => {
  expect(() => load(REGISTER.replace(from, to))).toThrow(message);
});

test('the browser page refuses programs', () => {
  write({ 's.yaml': REGISTER });
  const { status, stderr } = foretell('open', 's.yaml');
  expect([status === 0, stderr]).toEqual([
    false,
    expect.stringMatching(/browser page .* cannot load \.\/web\.ts/),
  ]);
});

test('only a scenario with programs loads esbuild and the code that runs them', () => {
  const loads = (scenario: string) => {
    write({
      's.yaml': scenario,
      'spy.cjs': `process.on('exit', () => require('fs').writeFileSync('loaded.txt', Object.keys(require.cache) + compiled));
        const [fs, compiled] = [require('fs'), []];
        const { readFileSync } = fs;
        fs.readFileSync = (...args) => {
          const content = readFileSync(...args);
          if (/\\.cjs$/.test(args[0])) compiled.push(String(content).match(/host.programs.realm/));
          return content;
        };
        require('module').syncBuiltinESMExports();`,
    });
    const cli = [join(ROOT, 'dist/bundle/cli.js'), 'run', 's.yaml', '--no-report', '--jobs', '1'];
    execFileSync(process.execPath, ['--require', join(folder, 'spy.cjs'), ...cli], { cwd: folder });
    const loaded = readFileSync(join(folder, 'loaded.txt'), 'utf8');
    return ['node_modules/esbuild', 'programs/realm'].filter((name) => loaded.includes(name));
  };
  expect(loads(REGISTER)).toHaveLength(2);
  expect(
    loads(
      '{ duration: 1s, nodes: { db: { model: database } }, clients: { app: { target: db, arrivals: poisson(9/s) } } }',
    ),
  ).toEqual([]);
});

test('a trace shows a whole WebSocket frame with its peer', () => {
  const frame = `${'.'.repeat(200)}end`;
  write({
    'frames.yaml': '{ duration: 100ms, nodes: { peer: { code: ./frames.mjs, count: 2 } } }',
    'frames.mjs': `import { WebSocket, WebSocketServer } from 'ws';
      new WebSocketServer({ port: 80 });
      if (process.env.HOSTNAME === 'peer-1') new WebSocket('ws://peer-2').on('open', function () { this.send('${frame}'); });`,
  });
  const args = [join(ROOT, 'dist/bundle/cli.js'), 'replay', 'frames.yaml', '--trace'];
  const stdout = execFileSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
  expect(stdout).toContain(`peer/1  sends ${frame} to peer/2`);
  expect(stdout).toContain(`peer/2  receives ${frame} from peer/1`);
});
