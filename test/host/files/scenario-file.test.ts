import { realpathSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openScenario } from '../../../src/host/files/scenario-file.js';
import { scratch } from './write/scratch.js';

test('the sources, by which checkpoints and shards are matched, include what a model imports', async () => {
  const files = {
    'a.yaml': 'duration: 1s\nnodes: { own: { model: ./own.mjs } }',
    'own.mjs': `import { name } from './parts/name.mjs';
      export const model = { name, params: {}, init: () => ({}), on: {} };`,
    'parts/name.mjs': "export { name } from '../deep.mjs';",
    'deep.mjs': "export const name = 'own';",
    'unrelated.mjs': '',
  };
  const source = openScenario(scratch(files).at('a.yaml'));
  await source.load();
  expect(source.sources().slice(1)).toEqual(
    ['own.mjs', 'parts/name.mjs', 'deep.mjs'].map((path) => [`./${path}`, files[path]]),
  );
});

const SHARED = {
  'envs/a.yaml': 'duration: 1s\ninclude: [ ../team/team.yaml, common.yaml ]',
  'envs/common.yaml':
    'nodes: { other: { model: service, params: { operations: [ compute empirical(t.txt) ] } } }',
  'envs/t.txt': '1ms\n2ms\n',
  'team/team.yaml': 'include: ../envs/common.yaml\nnodes: { own: { model: ./own.mjs } }',
  'team/own.mjs': "export const model = { name: 'own', params: {}, init: () => ({}), on: {} };",
};

test('the sources hold the whole scenario, so they change with an included file and need no other one', async () => {
  const { at, write } = scratch(SHARED);
  const sourcesNow = async () => {
    const source = openScenario(at('envs/a.yaml'));
    return { loaded: await source.load(), sources: source.sources() };
  };
  const { loaded, sources } = await sourcesNow();
  expect(sources.slice(1).map(([path]) => path)).toEqual(['t.txt', '../team/own.mjs']);
  write('envs/a.yaml', sources[0]![1]);
  expect((await sourcesNow()).loaded.scenario).toEqual(loaded.scenario);
  write('envs/a.yaml', SHARED['envs/a.yaml']);
  expect((await sourcesNow()).sources).toEqual(sources);
  write('team/team.yaml', SHARED['team/team.yaml'].replace('mjs', 'mjs, count: 2'));
  expect((await sourcesNow()).sources).not.toEqual(sources);
});

test('a confined command does not read an included file outside its folder', () => {
  const { at } = scratch(SHARED);
  vi.stubEnv('FORETELL_MCP_FOLDER', realpathSync(at('envs')));
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(() => openScenario(at('envs/a.yaml'))).toThrow(/2 \| include[\s\S]*leads\s+outside/);
});
