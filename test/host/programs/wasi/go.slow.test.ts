/** Go programs as nodes. These tests need `go` on the PATH. */
import { cpSync, existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { simulate } from '../../../../src/experiment/run/simulate.js';
import { createWatch } from '../../../../src/host/programs/realm.js';
import { moduleOf } from '../../../../src/host/programs/wasi/load.js';
import { once } from '../../../support/once.js';
import { programFolder, stepped } from '../../../support/programs.js';

const { folder, load, write } = programFolder({ 'settings.txt': 'quiet' });
cpSync(join(import.meta.dirname, 'code/calls'), join(folder, 'calls'), { recursive: true });
afterEach(() => vi.unstubAllEnvs());

const built = once(() => write({ 'calls.wasm': moduleOf(`file://${folder}/calls`, 'go').bytes }));

function doing(action: string, faults = '', more = '') {
  built();
  return load(`{ duration: 2s, faults: [${faults}], nodes: { n: {
    code: ./calls.wasm, env: { DO: ${action} }, files: [./settings.txt], disk: { sync: 100ms }, ${more} } } }`);
}

test('a folder of Go source runs, and its timers take simulated time', () => {
  const loaded = load('{ duration: 2s, nodes: { n: { code: ./calls, env: { DO: sleep } } } }');
  expect(stepped(loaded).printed).toEqual(['1.5s 2025-01-01T00:00:01Z']);
});

test('a jump of the clock moves the time of day, and not the timers', () => {
  const { printed } = stepped(doing('sleep', '{ at: 1s, clock: n, jump: 1h }'));
  expect(printed).toEqual(['1.5s 2025-01-01T01:00:01Z']);
});

test('random numbers depend on the seed alone', () => {
  const loaded = doing('random');
  const [first, other, again] = ['1', '2', '1'].map((seed) => stepped(loaded, seed).printed[0]);
  expect(again).toBe(first);
  expect(other).not.toBe(first);
});

test('nodes start at different times', () => {
  expect(new Set(stepped(doing('time', '', 'count: 5')).printed).size).toBe(5);
});

test('a program sees its variables and listed files, and nothing of the real machine', () => {
  expect(stepped(doing('environment')).printed).toEqual(['n-1 true quiet', 'true <nil>']);
  expect(existsSync('/tmp/foretell-calls.log')).toBe(false);
});

test('files behave as on Linux, with simulated times', () => {
  expect(stepped(doing('files')).printed).toEqual(['5 !?', 'b jell 2025-01-01 00:00:01 +0000 UTC']);
});

test.each([
  ['unsynced', 500, 'true'],
  ['synced', 500, 'x false'],
  ['synced', 50, 'true'],
  ['o-sync', 500, 'x false'],
])('a write that is %s, and a crash after %i ms, leave "%s"', (action, ms, left) => {
  const crash = `{ at: ${ms}ms, for: 1s, crash: n, disk: lose }`;
  expect(stepped(doing(action, crash)).printed).toEqual([left]);
});

test('a sync on a full disk ends when the disk has room again', () => {
  const faults = '{ at: 0s, for: 500ms, disk: n, full: true }, { at: 1s, for: 1ms, crash: n, disk: lose }';
  expect(stepped(doing('synced', faults)).printed).toEqual(['x false']);
});

test.each([
  ['panic', /^n\/1 exited with code 2: panic: assignment to entry in nil map .* calls\/main\.go:\d+/],
  ['exit', /^n\/1 exited with code 3: bad settings$/],
  ['socket', /^n calls sock_shutdown, which is not simulated/],
  ['spin', /^n is in a busy loop/],
  ['signal', /^n is in a busy loop.*signal\.Notify/],
])('%s ends the run with its reason', (action, reason) => {
  expect(stepped(doing(action)).failure).toMatch(reason);
});

test('a loop without calls is aborted, and the next run works', () => {
  const { scenario, models } = doing('loop');
  const model = models.get('./calls.wasm');
  const impatient = new Map([
    ['./calls.wasm', { ...model, program: { ...model.program, watch: createWatch(500) } }],
  ]);
  expect(simulate(scenario, impatient, { seed: '1' }).record.stopped).toMatch(/^n is in an endless loop/);
  expect(stepped(doing('sleep')).printed).toHaveLength(1);
});

test('memory does not grow with the number of seeds', () => {
  const { scenario, models } = doing('sleep', '{ at: 1s, for: 1ms, crash: n }', 'count: 5');
  const after = (runs: number) => {
    for (let seed = 0; seed < runs; seed++) simulate(scenario, models, { seed: String(seed) });
    return process.memoryUsage.rss();
  };
  // Each of these 250 processes would keep at least 2 MB.
  expect(-after(10) + after(25)).toBeLessThan(300e6);
});

test('an error of the compiler is shown with its place', () => {
  expect(() =>
    load('nodes: { n: { code: ./bad.go } }', { 'bad.go': 'package main\nfunc main() { x }' }),
  ).toThrow(/go build failed.*bad\.go:2:15: undefined: x/s);
});

test('a missing or an old toolchain is named', () => {
  const bin = join(folder, 'bin');
  mkdirSync(bin);
  vi.stubEnv('PATH', bin);
  const loading = () => load('nodes: { n: { code: ./calls } }');
  expect(loading).toThrow('it needs Go 1.21 or later, but go is not on the PATH');
  const old = '#!/bin/sh\necho go version go1.19.8 linux/amd64\nexit 2';
  writeFileSync(join(bin, 'go'), old, { mode: 0o755 });
  expect(loading).toThrow('it needs Go 1.21 or later, but go is go1.19.8');
});

test('a native binary is refused with the way to build a module', () => {
  symlinkSync(process.execPath, join(folder, 'native'));
  expect(() => load('nodes: { n: { code: ./native } }')).toThrow(/native binary.*GOOS=wasip1/s);
});
