import { expect, test } from 'vitest';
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
