/** The same programs give the same results under the simulator and on real Node, where they use the loopback interface. */
import { execFileSync, spawnSync } from 'node:child_process';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { programFolder } from '../../support/programs.js';

const CODE = new URL('code', import.meta.url).pathname;
const { folder, run } = programFolder();
const pathOf = (name: string) => relative(folder, join(CODE, `${name}.mjs`));

type Results = Readonly<Record<string, unknown>>;

/** Runs a suite as a driver. With `server`, the hosts of `code/suite.mjs` run that program. */
function simulated(suite: string, server = 'server'): Results {
  const code = `{ code: ${pathOf(server)} }`;
  const { record, operations } = run(`
duration: 30s
nodes: { web: ${code}, down: ${code}, first: ${code}, second: ${code} }
clients:
  app: { target: web, driver: ${pathOf(suite)}, arrivals: constant(1/s), until: 1.5s, operations: { read: 100% }, timeout: 25s }
faults: [{ at: 0s, crash: down }]`);
  expect([record.stopped, record.violations, operations[0]?.outcome]).toEqual([undefined, [], 'ok']);
  return operations[0]!.output as Results;
}

function real(...files: readonly string[]): Results {
  const args = ['real', ...files].map((name) => join(CODE, `${name}.mjs`));
  const env = { ...process.env, TZ: 'UTC', LC_ALL: 'en_US.UTF-8' };
  return JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8', env, timeout: 120_000 }));
}

function differences(...files: readonly [suite: string, server?: string]): readonly string[] {
  const [ours, nodes] = [simulated(...files), real(...(files as readonly string[]))];
  expect(Object.keys(ours)).toEqual(Object.keys(nodes));
  // Two equal exceptions would hide the rest of a case.
  expect(Object.entries(nodes).filter(([, each]) => String(each).startsWith('the case threw'))).toEqual([]);
  return Object.keys(nodes).flatMap((name) => {
    const [a, b] = [JSON.stringify(ours[name]), JSON.stringify(nodes[name])];
    return a === b ? [] : `${name}: ${a}, but Node gives ${b}`;
  });
}

test.each<[suite: string, server?: string]>([
  ['event-loop'],
  ['web-classes'],
  ['modules'],
  ['fetch', 'server'],
  ['middleware', 'middleware'],
])('the suite %s gives the results of Node', (...files) => {
  expect(differences(...files).join('\n')).toBe('');
});

test('the comparison notices a planted difference, and only that', () => {
  expect(differences('planted')).toEqual([expect.stringMatching(/^folder: "\/app", but Node gives/)]);
});

test.each([
  ['an exception in a timer', 'setTimeout(() => { throw new Error("x"); }, 1);', true],
  ['an exception at the top level', 'throw new Error("x");', true],
  ['an unhandled rejection', 'Promise.reject(new Error("x"));', true],
  [
    'a rejection that is handled too late',
    'const p = Promise.reject(1); setImmediate(() => p.catch(() => {}));',
    true,
  ],
  [
    'a rejection that is handled in a tick',
    'const p = Promise.reject(1); process.nextTick(() => p.catch(() => {}));',
    false,
  ],
  ['an error event without a listener', 'setImmediate(() => process.emit("error", new Error("x")));', true],
  ['a handler that throws', 'process.on("uncaughtException", (e) => { throw e; }); Promise.reject(1);', true],
  [
    'a rejection with a handler',
    'process.on("unhandledRejection", () => console.log("seen")); Promise.reject(1);',
    false,
  ],
])('%s has the effect that it has in Node', (_, code, crashes) => {
  const text = `setTimeout(() => console.log('alive'), 300); console.log('start'); ${code}`;
  const { record, printed } = run('{ duration: 900ms, nodes: { web: { code: ./crash.mjs } } }', {
    'crash.mjs': text,
  });
  const { status, stdout } = spawnSync(process.execPath, [join(folder, 'crash.mjs')], { encoding: 'utf8' });
  expect(printed).toEqual(stdout.match(/.+/g));
  expect([status !== 0, record.violations.map(({ rule }) => rule)]).toEqual([
    crashes,
    crashes ? ['no-exception'] : [],
  ]);
});
