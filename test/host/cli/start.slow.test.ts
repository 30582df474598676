/** Tests which modules a command loads. The code cache shows this, because it has one file for each loaded chunk. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, test } from 'vitest';

const folder = mkdtempSync(join(tmpdir(), 'foretell-start-'));
const CACHE = join(folder, 'dist/cache');
for (const part of ['package.json', 'dist/bundle'])
  cpSync(new URL(`../../../${part}`, import.meta.url), join(folder, part), { recursive: true });
writeFileSync(
  join(folder, 'a.yaml'),
  `
duration: 100ms
nodes: { server: { model: queueing/station } }
clients: { app: { target: server, arrivals: poisson(50/s), operations: { request: 100% } } }
`,
);
beforeEach(() => rmSync(CACHE, { recursive: true, force: true }));
afterAll(() => rmSync(folder, { recursive: true }));

const foretell = (...args: string[]) =>
  execFileSync(process.execPath, ['dist/bundle/cli.js', ...args], { cwd: folder, encoding: 'utf8' });

function cacheOf(entry: string): readonly string[] {
  const own = join(CACHE, `${process.version}-${process.arch}-${entry}`);
  return readdirSync(own).map((name) => join(own, name));
}

const chunksOf = (entry: string) =>
  cacheOf(entry).map((path) => join(folder, 'dist/bundle', /[^/\\]+\.cjs/.exec(path)![0]));

/** Returns the loaded modules that match. In a chunk, each module is preceded by a comment with its path. */
const modulesOf = (entry: string, pattern: RegExp): readonly string[] =>
  chunksOf(entry)
    .flatMap((path) => readFileSync(path, 'utf8').match(/(?<=^\/\/ )\S+$/gm) ?? [])
    .filter((path) => pattern.test(path));

test('run loads no other command or renderer, workers load no command, and a second run uses only the cache', () => {
  const run = () => foretell('run', 'a.yaml', '--no-report', '--jobs', '2');
  const first = run();
  expect(modulesOf('cli', /cli\/commands|vega|fleet|pages\/(index|render)|hunt\/shrink/)).toEqual([
    'src/host/cli/commands/run.ts',
  ]);
  expect(modulesOf('worker', /executors|commander|\/cli\/|reports\/(pages|charts\/index)|vega/)).toEqual([
    'src/host/executors/clock-throttle.ts',
    'src/host/executors/ticket.ts',
    'src/host/executors/worker.ts',
  ]);
  const written = () => ['cli', 'worker'].flatMap(cacheOf).map((path) => statSync(path).mtimeMs);
  const before = written();
  expect(run()).toBe(first);
  expect(written()).toEqual(before);
});

test('the help loads no parser, model or command', () => {
  foretell('--help');
  expect(modulesOf('cli', /program|cli\/commands|zod|yaml|models|world/)).toEqual([
    'src/host/cli/program.ts',
  ]);
});

test('a truncated, outdated or unwritable cache does not affect the output', () => {
  const help = foretell('--help');
  for (const path of cacheOf('cli')) writeFileSync(path, readFileSync(path).subarray(0, 200));
  expect(foretell('--help')).toBe(help);
  for (const path of chunksOf('cli'))
    writeFileSync(path, readFileSync(path, 'utf8').replace('Simulates', 'SIMULATES'));
  expect(foretell('--help')).toContain('SIMULATES');
  rmSync(CACHE, { recursive: true });
  writeFileSync(CACHE, 'no folder');
  expect(foretell('--help')).toContain('SIMULATES');
});
