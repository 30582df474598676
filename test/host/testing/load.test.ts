/** Loading scenario files in tests is synchronous, accepts or finds models, and reports every error. */
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { loadScenario, runScenario, runScenarios } from '../../../src/host/testing/index.js';
import { durable, fileOf, load, messageOf, OUT, TEXT } from './register.js';

describe('a scenario file', () => {
  test('is loaded with its values set, by path or URL', () => {
    const set = { 'clients.app.count': 7, duration: '2s' };
    const loaded = load('set', durable, set);
    expect(loaded.scenario.clients[0]!.count).toBe(7);
    expect(loaded.scenario.duration).toBe(2e9);
    expect(loaded.settings).toEqual(['clients.app.count=7', 'duration=2s']);
    const models = { './register.js': durable };
    const byUrl = loadScenario(pathToFileURL(resolve(loaded.file)), { models, set });
    expect(byUrl.scenario).toEqual(loaded.scenario);
  });

  test('loads its models if they are not passed in', () => {
    const model = `export const own = { name: 'own', about: '', source: '', leavesOut: '', params: {},
      init: () => ({}), on: { request: (state, request, ctx) => ctx.ok(request, null) } };`;
    const file = fileOf('own', TEXT.replace('register.js', 'own.mjs'));
    writeFileSync(join(OUT, 'own.mjs'), model);
    expect(loadScenario(file).models.get('./own.mjs')!.name).toBe('own');
    writeFileSync(join(OUT, 'later.mjs'), `await 0;\n${model}`);
    const late = fileOf('later', TEXT.replace('register.js', 'later.mjs'));
    expect(messageOf(() => loadScenario(late))).toMatch(/later\.mjs: cannot be loaded[\s\S]+pass it in/);
  });

  test('is reported with line and column if it is malformed', () => {
    expect(messageOf(() => load('wrong', durable, {}, TEXT.replace('app:', 'app:\n    cuont: 1')))).toMatch(
      /wrong\.yaml:9:5: clients\.app\.cuont[\s\S]+did you mean count\?/,
    );
    expect(messageOf(() => loadScenario('nowhere/x.yaml'))).toMatch(/there is no such file/);
    expect(messageOf(() => load('set-wrong', durable, { duration: 'long' }))).toMatch(/--set duration=long/);
  });
});

describe('runs', () => {
  const loaded = load('runs', durable);

  test('depend only on the seed', () => {
    const digest = (seed: number) => runScenario(loaded, { seed }).record.digest;
    expect(digest(3)).toBe(digest(3));
    expect(digest(3)).not.toBe(digest(4));
    expect(runScenario(loaded).record.seed).toBe('1');
  });

  test('have consecutive seeds', () => {
    expect(runScenarios(loaded).map(({ record }) => record.seed)).toEqual(['1', '2', '3']);
    expect(runScenarios(loaded, { runs: 2, seed: 9 }).map(({ record }) => record.seed)).toEqual(['9', '10']);
  });

  test('accept faults, clients and networks that override the file, and then no longer count as runs of that file', () => {
    const [fault] = load('with-fault', durable, { faults: '[{ at: 1s, for: 1s, crash: store }]' }).scenario
      .faults;
    const run = runScenario(loaded, { faults: [fault!] });
    expect(run.record.faults).toHaveLength(1);
    expect(run.file).toBeUndefined();
    expect(runScenario(loaded).file).toBe(loaded.file);
  });
});

describe('a scenario without a file', () => {
  const clients = { app: { target: 'store', arrivals: 'constant(10/s)', operations: { write: '100%' } } };
  const object = { duration: '1s', nodes: { store: { model: durable } }, clients };

  test('may be a text or an object, which may hold the model itself', () => {
    const text = `
      duration: 1s
      nodes: { store: { model: ./durable.js } }
      clients: ${JSON.stringify(clients)}`;
    const fromText = loadScenario(text, { models: { './durable.js': durable } });
    expect(loadScenario(object).scenario).toEqual(fromText.scenario);
    expect(runScenario(loadScenario(object)).record.clients[0]!.operations.length).toBeGreaterThan(5);
  });

  test('refuses a model with an async handler', () => {
    const model = { ...durable, on: { async request() {} } };
    expect(() => loadScenario({ ...object, nodes: { store: { model } } })).toThrow(
      /request is an async function.*generator/,
    );
  });

  test('is checked like a file', () => {
    expect(() => loadScenario({ ...object, duraton: '1s' })).toThrow('did you mean duration?');
  });

  test('refuses a scheduled operation for a client that does not exist', () => {
    const loaded = loadScenario(object);
    const group = { ...loaded.scenario.clients[0]!, schedule: [{ at: 0, f: 'write', client: 99 }] };
    expect(() => runScenario(loaded, { clients: [group] })).toThrow('app.schedule[0].client is 99; expected');
  });
});
