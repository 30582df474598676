/** Default hunts of the shipped programs end with a minimal case. This needs PostgreSQL, and an idle core for the time limit of shrinking. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Minimal } from '../../../src/analysis/results/hunt.js';
import { sizeText } from '../../../src/experiment/hunt/minimal.js';
import { effort } from '../../support/effort.js';
import { ROOT } from '../../support/repository.js';

const FILES = ['scenarios/sql', 'scenarios/programs']
  .flatMap((folder) => readdirSync(join(ROOT, folder)).map((name) => `${folder}/${name}`))
  .filter(
    (file) =>
      file.endsWith('.yaml') && readFileSync(join(ROOT, file), 'utf8').includes(`foretell hunt ${file}\n`),
  );

/** Returns `undefined` if the hunt finds no failure. */
function minimalOf(file: string): Minimal | undefined {
  const out = mkdtempSync(join(tmpdir(), 'foretell-shrinking-'));
  const args = ['dist/bundle/cli.js', 'hunt', file, '--json', '--no-report', '--jobs', '1', '--out', out];
  const { stdout } = spawnSync('node', args, { cwd: ROOT, encoding: 'utf8', maxBuffer: Infinity });
  rmSync(out, { recursive: true });
  const minimal: Minimal | undefined = JSON.parse(stdout).failures[0]?.minimal;
  console.log(
    file,
    minimal
      ? `${sizeText(minimal.after)} after ${minimal.tried} runs, finished: ${minimal.finished}`
      : 'passes',
  );
  return minimal;
}

test.runIf(effort(false, true))('nine of ten failures of the shipped programs are shrunk to the end', () => {
  const found = FILES.flatMap((file) => minimalOf(file) ?? []);
  expect(found.length).toBeGreaterThanOrEqual(10);
  expect(found.filter(({ finished }) => finished).length / found.length).toBeGreaterThanOrEqual(0.9);
});
