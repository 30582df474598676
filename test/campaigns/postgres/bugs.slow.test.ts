/**
 * Hunts with default settings find the bugs of `scenarios/sql` and of published packages, and nothing in the corrected
 * versions. This needs PostgreSQL and the npm registry. `SEEDS` sets the number of seeds for each corrected version.
 *
 *     SEEDS=100 npm run campaign -- postgres -t outbox
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { BUGS } from '../../host/postgres/bugs.js';
import { effort } from '../../support/effort.js';
import { createTurns } from '../../support/part.mjs';
import { ROOT } from '../../support/repository.js';

const BUG_SEEDS = '200';
const RARE_BUG_SEEDS = '1000';
const CLEAN_SEEDS = process.env.SEEDS ?? '1000';
const HERE = 'test/campaigns/postgres';

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-bugs-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** Returns the summary of a hunt as one line, and prints its first sentence. */
function hunt(file: string, seeds: string, settings: readonly string[] = []): string {
  const options = ['--runs', seeds, '--no-shrink', '--no-report', '--out', temporaryFolder()];
  const args = [
    'dist/bundle/cli.js',
    'hunt',
    file,
    ...options,
    ...settings.flatMap((each) => ['--set', each]),
  ];
  const { stdout, stderr } = spawnSync('node', args, { cwd: ROOT, encoding: 'utf8' });
  console.log(stdout.split('\n\n')[0]);
  return (stdout || stderr).replace(/\s+/g, ' ');
}

/** Installs a package in a temporary project, and returns the copy of this folder in that project. */
function installed(name: string, version: string): string {
  const project = temporaryFolder();
  for (const part of [HERE, 'scenarios/sql/shared'])
    cpSync(join(ROOT, part), join(project, part), { recursive: true });
  const dependencies = { pg: '8.23.1', [name]: version };
  writeFileSync(join(project, 'package.json'), JSON.stringify({ type: 'module', dependencies }));
  execFileSync('npm', ['install', '--silent', '--ignore-scripts', '--no-audit'], { cwd: project });
  return join(project, HERE);
}

/** The hunts of corrected versions take most of the time, so they are divided separately. */
const isCleanInPart = createTurns();
const isBugInPart = createTurns();

describe.runIf(effort(false, true))('with PostgreSQL', () => {
  describe.each(BUGS)('$name', ({ file, failure, fix }) => {
    test.runIf(isBugInPart())('fails', () => expect(hunt(file, BUG_SEEDS)).toMatch(failure));
    test.runIf(isCleanInPart())('passes when corrected', () =>
      expect(hunt(file, CLEAN_SEEDS, [fix])).toMatch(/^PASS/),
    );
  });

  describe.each([
    [
      'node-pg-migrate',
      '5.10.0',
      '6.0.0',
      /Unable to ensure migrations table.*(already exists|duplicate key)/,
    ],
    ['sequelize', '6.7.0', '6.8.0', /current transaction is aborted/],
  ])('%s', (name, before, after, failure) => {
    const fileOf = (version: string) => join(installed(name, version), `${name}.yaml`);
    test.runIf(isBugInPart())(`${before} fails`, () =>
      expect(hunt(fileOf(before), BUG_SEEDS)).toMatch(failure),
    );
    test.runIf(isCleanInPart())(`${after} passes`, () =>
      expect(hunt(fileOf(after), CLEAN_SEEDS)).toMatch(/^PASS/),
    );
  });

  describe('pg-boss', () => {
    function huntQueue(seeds: string, ...settings: string[]): string {
      const folder = installed('pg-boss', '10.4.2');
      execFileSync('node', [join(folder, 'pg-boss-schema.mjs')]);
      return hunt(join(folder, 'pg-boss.yaml'), seeds, settings);
    }
    test.runIf(isBugInPart())('a broken connection causes an unhandled rejection', () =>
      expect(huntQueue(BUG_SEEDS, 'nodes.web.env.IGNORE_REJECTIONS=false')).toMatch(/no-exception fails/),
    );
    test.runIf(isBugInPart())('no job expires after a repeated call of start', () =>
      expect(huntQueue(BUG_SEEDS, 'nodes.web.env.NEW_INSTANCE=false')).toMatch(/^FAIL.*and still did/),
    );
    test.runIf(isBugInPart())('a worker polls late after its clock is set back', () =>
      expect(huntQueue(RARE_BUG_SEEDS)).toMatch(/^FAIL.*and still did/),
    );
    test.runIf(isCleanInPart())('passes with both remedies and steady clocks', () =>
      expect(huntQueue(CLEAN_SEEDS, 'nodes.web.never=[clock]', 'nodes.db.never=[clock]')).toMatch(/^PASS/),
    );
  });
});
