/** The tests of experiments are in the folders of their subjects. */
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { filesIn, ROOT } from '../support/repository.js';

/** A file directly in `test/experiment` needs a source of the same name, and any other file a folder of the same name. */
function subjectOf(path: string): string {
  const source = path.replace(/^test/, 'src').replace(/(\.slow)?\.test\.ts$/, '.ts');
  return dirname(path) === 'test/experiment' ? source : dirname(source);
}

const misplaced = (paths: readonly string[]) => paths.filter((path) => !existsSync(ROOT + subjectOf(path)));

test('test/experiment mirrors src/experiment, apart from folders of data', () => {
  const code = filesIn('test/experiment').filter((path) => path.endsWith('.ts'));
  expect(code.length).toBeGreaterThan(100);
  expect(misplaced(code)).toEqual([]);
});

test('negative control: a folder or a loose file without a subject is found', () => {
  const paths = ['test/experiment/incidents/run.test.ts', 'test/experiment/incident.slow.test.ts'];
  expect(misplaced(paths)).toEqual(paths);
});
