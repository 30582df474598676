/** The same programs give the same results under the simulator and on real Node, where they use the loopback interface. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { comparison } from './comparison.js';

const { folder, run, differences } = comparison();

test.each<[suite: string, server?: string]>([
  ['event-loop'],
  ['web-classes'],
  ['modules'],
  ['files'],
  ['writing'],
  ['upgrades'],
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
