/** The licences of bundled packages, and the versions of optional ones. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { checkOptional, OPTIONAL_PACKAGES } from '../../src/host/files/optional-packages.js';
import { writeFile } from '../../src/host/files/write/file.js';
import { read } from '../support/links.js';
import { ROOT } from '../support/repository.js';

/** Installs a package that does not export its package.json in a new project. Returns the path of its module. */
function installed(name: string, version: string, files: Readonly<Record<string, string>> = {}): string {
  const project = mkdtempSync(join(tmpdir(), 'foretell-third-party-'));
  onTestFinished(() => rmSync(project, { recursive: true }));
  const manifest = JSON.stringify({ name, version, license: 'MIT', exports: './index.js' });
  for (const [file, text] of Object.entries({ ...files, 'package.json': manifest }))
    writeFile(join(project, 'node_modules', name, file), text);
  return join(project, 'node_modules', name, 'index.js');
}

test('a package without a licence text cannot be bundled', async () => {
  const { licencesOf } = await import(join(ROOT, 'src/host/build/licences.js'));
  expect(licencesOf([installed('a', '1.0.0', { LICENSE: 'Its terms' })])).toBe('a 1.0.0, MIT\n\nIts terms');
  for (const files of [{}, { LICENSE: '\n' }, { 'README.md': '## License\n\nMIT' }])
    expect(() => licencesOf([installed('a', '1.0.0', files)])).toThrow('has no licence text');
});

test('optional packages are named without versions that npm could refuse', () => {
  const { peerDependencies, peerDependenciesMeta } = JSON.parse(read('package.json'));
  expect(peerDependencies).toBeUndefined();
  expect(Object.keys(peerDependenciesMeta).toSorted()).toEqual(Object.keys(OPTIONAL_PACKAGES).toSorted());
});

test.each(['5.3.0', '5.10.1', '10.0.0-beta.1'])('BullMQ %s is accepted', (version) => {
  expect(() => checkOptional('bullmq', installed('bullmq', version))).not.toThrow();
});

test('the oldest accepted ioredis is the oldest that BullMQ accepts', () => {
  const { peerDependencies } = JSON.parse(read('node_modules/bullmq/package.json'));
  expect(`>=${OPTIONAL_PACKAGES.ioredis.oldest}`).toBe(peerDependencies.ioredis);
});

test('the error for an old package has both versions and a hint', () => {
  expect(() => checkOptional('bullmq', installed('bullmq', '5.2.11'))).toThrow(
    'running on other machines needs bullmq 5.3.0 or later, but version 5.2.11 is installed\nhint: npm install bullmq@6',
  );
});
