/** Hunts of programs: they find the lost delete of lru-cache, shrink and explain it, and do not pass vacuously. */

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { effort } from '../../support/effort.js';
import { projectOutside } from '../../support/outside.js';
import { isNotInstalled } from '../../support/packages.js';

const project = projectOutside();
afterAll(project.remove);
const inProject = (path: string) => join(project.folder, path);
cpSync(new URL('../../../scenarios/programs', import.meta.url), project.folder, {
  recursive: true,
  filter: isNotInstalled,
});
cpSync(new URL('../../zoo/programs', import.meta.url), inProject('zoo'), { recursive: true });

function hunt(args: string) {
  const { code, output } = project.run(`foretell hunt ${args} --jobs 1 --no-report`);
  return { code, text: output.replace(/\s+/g, ' ') };
}

test('lru-cache undoes a delete; the first screen shows the late response, and the case replays', () => {
  const { code, text } = hunt('lru-cache.yaml --runs 200');
  expect(text).toMatch(/to 1 fault and 3 operations/);
  expect(text).toMatch(/prints: deleted \d from the cache .* gets 200 \w+ for GET db\/\d \(delayed by/);
  expect(code).toBe(1);
  expect(project.run('foretell replay out/lru-cache/latest/minimal.yaml').code).toBe(1);
});

test.each(['IGNORE_FETCH_ABORT', 'ALLOW_STALE_ON_FETCH_ABORT'])('the hunt passes without %s', (option) => {
  const { code, text } = hunt(`lru-cache.yaml --runs ${effort(30, 60)} --set nodes.web.env.${option}=false`);
  expect(text).not.toMatch(/never reached/);
  expect(code).toBe(0);
});

test('socket.io loses a message in a reconnect, unless the server sends it again', () => {
  const args = `socket-io.yaml --no-shrink --runs ${effort(8, 200)}`;
  expect(hunt(args)).toMatchObject({ code: 1, text: expect.stringContaining('linearizable(app) fails') });
  expect(hunt(`${args} --set nodes.chat.env.CATCH_UP=true`).code).toBe(0);
});

test('a rename loses a write, unless both the file and its folder are synced', () => {
  const withSync = (sync: string) =>
    hunt(`rename.yaml --runs ${effort(40, 500)} --set nodes.store.env.SYNC=${sync}`);
  const lost = (what: string) => ({
    code: 1,
    text: expect.stringContaining(`has lost an unsynced ${what}`),
  });
  expect(withSync('nothing')).toMatchObject(lost(''));
  expect(withSync('file')).toMatchObject(lost('rename'));
  expect(withSync('folder')).toMatchObject(lost('write'));
  expect(withSync('both').code).toBe(0);
});

test('a hunt ends at once if its program cannot start', () => {
  writeFileSync(inProject('fork.mjs'), "import { fork } from 'node:child_process'; fork('x');");
  const scenario = readFileSync(inProject('rename.yaml'), 'utf8');
  writeFileSync(inProject('fork.yaml'), scenario.replace('rename/server.ts', 'fork.mjs'));
  expect(hunt('fork.yaml --runs 100').text).toMatch(/\b1 (seed|run)\b.*child_process.fork/);
});

test('the race in the express service is found, and its fix passes', () => {
  const { code, text } = hunt(effort('express.yaml --no-shrink', 'express.yaml'));
  expect(text).toMatch(/web\/\d gets 200 \w+ for GET db\/\d \(delayed by/);
  expect([code, hunt('express.yaml --runs 20 --set nodes.web.env.FORGET_LOADS=true').code]).toEqual([1, 0]);
});

test('an unhandled rejection shrinks to one operation, and its stack names the source', () => {
  const source = readFileSync(inProject('zoo/register.ts'), 'utf8');
  writeFileSync(inProject('zoo/register.ts'), source.replace(/\.catch\(.*;/, ';'));
  const { code, text } = hunt('zoo/register.yaml --runs 200');
  expect(text).toMatch(/to 1 fault and 1 operation /);
  expect(text).toMatch(/throws, and nothing catches it: .* at .*zoo\/store\.ts:\d+/);
  expect(code).toBe(1);
});

test('shrinking keeps the program between the driver and the store', () => {
  const source = readFileSync(inProject('zoo/batch.ts'), 'utf8');
  writeFileSync(inProject('zoo/batch.ts'), source.replace(/.*acknowledge only.*/, ''));
  expect(hunt('zoo/batch.yaml --runs 200').text).toMatch(/web\/1 crashes/);
});

test('an operation that never succeeds passes neither a hunt nor a property test', () => {
  const source = readFileSync(inProject('lru-cache/driver.ts'), 'utf8');
  writeFileSync(inProject('broken.ts'), source.replace('return response.json()', "throw new Error('typo')"));
  const { code, text } = hunt('lru-cache.yaml --runs 3 --set clients.app.driver=./broken.ts --json');
  expect(JSON.parse(text.slice(text.indexOf('{'), text.lastIndexOf('}') + 1)).reasons).toContainEqual(
    expect.objectContaining({
      kind: 'never succeeded',
      operation: 'app.read',
      seed: '1',
      error: expect.stringContaining('typo'),
    }),
  );
  expect(code).not.toBe(0);
  const script = `import { assertHolds, loadScenario } from 'foretell/testing';
    assertHolds(loadScenario('lru-cache.yaml', { set: { 'clients.app.driver': './broken.ts' } }), { runs: 3 });`;
  writeFileSync(inProject('property.mjs'), script);
  expect(project.run('node property.mjs').output).toMatch(/Error: INCONCLUSIVE.*app\.read never succeeded/s);
});
