import { symlinkSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { scenariosIn, withFolders } from '../../../src/host/files/scenario-folder.js';
import { scratch } from './write/scratch.js';

const NODES = 'nodes: { a: { model: service } }\n';
const CLIENTS = 'clients: { b: { target: a, arrivals: poisson(1/s) } }\n';

function found(files: Record<string, string>): readonly string[] {
  const { root } = scratch(files);
  return scenariosIn(root).scenarios.map((file) => relative(root, file));
}

test('a folder gives its scenarios, without their parts, results and the files of other tools', () => {
  expect(
    found({
      'prod.yaml': `include: teams/a.yaml\n${CLIENTS}`,
      'envs/staging.yml': 'extends: ../prod.yaml',
      'teams/a.yaml': NODES,
      'system.yaml': NODES,
      'loaded.yaml': `extends: system.yaml\n${CLIENTS}`,
      '_draft.yaml': NODES,
      'deploy.yaml': 'kind: Service\n---\nkind: Deployment\n',
      'compose.yaml': 'services: { a: { image: b } }',
      'out/a/minimal.yaml': NODES,
      'envs/node_modules/a/b.yaml': NODES,
      '.github/workflows/a.yml': NODES,
    }),
  ).toEqual(['envs/staging.yml', 'loaded.yaml', 'prod.yaml']);
});

test('a broken scenario is not skipped, and neither are the files of a cycle', () => {
  const files = {
    'a.yaml': 'include: b.yaml',
    'b.yaml': 'include: a.yaml',
    'c.yaml': 'nodes: [',
    'd.yaml': `node: 1\n${CLIENTS}`,
  };
  expect(found(files)).toEqual(Object.keys(files));
});

test('neither a draft, a misspelled key nor a linked folder hides a scenario', () => {
  const { root } = scratch({
    'designs/a.yaml': NODES + CLIENTS,
    'designs/_draft.yaml': 'include: a.yaml',
    'designs/b.yaml': 'extend: a.yaml',
    'other/c.YAML': NODES,
  });
  const designs = join(root, 'designs');
  symlinkSync('../other', join(designs, 'linked'));
  const names = scenariosIn(designs).scenarios.map((file) => relative(designs, file));
  expect(names).toEqual(['a.yaml', 'b.yaml', 'linked/c.YAML']);
});

test('a folder without scenarios is an error', () => {
  expect(() => withFolders([scratch().root])).toThrow('has no scenario file');
});
