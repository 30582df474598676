/** Checks a mutant whose bug does not show in a history, by running a test file against the patched sources. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
/** Returns a result in the format of a campaign. The verdict is `found` if a test listed in `foundBy` fails. */
export function tested({ file, find, replace, test, foundBy }) {
  const startedAt = performance.now();
  const names = foundBy.map(RegExp.escape).join('|');
  using folder = mkdtempDisposableSync(join(tmpdir(), 'foretell-zoo-'));
  const report = join(folder.path, 'report.json');
  const reporter = ['--reporter=json', `--outputFile=${report}`];
  const args = ['run', '--config', 'test/zoo/vitest.config.ts', ...reporter, test, '-t', names];
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('VITEST')));
  const { stderr } = spawnSync(process.execPath, ['node_modules/vitest/vitest.mjs', ...args], {
    cwd: ROOT,
    encoding: 'utf8',
    env: { ...env, SOURCES: '1', MUTANT: JSON.stringify({ file, find, replace }) },
  });
  if (!existsSync(report)) throw new Error(`${test} did not run: ${stderr}`);
  const { numPassedTests, numFailedTests, testResults } = JSON.parse(readFileSync(report, 'utf8'));
  if (numPassedTests + numFailedTests === 0) throw new Error(`${test} has no test named ${foundBy}`);
  const failed = testResults
    .flatMap(({ assertionResults }) => assertionResults)
    .find(({ status }) => status === 'failed');
  return {
    verdict: failed === undefined ? 'missed' : 'found',
    signature: test,
    explanation: failed?.failureMessages[0],
    ...{ seed: '-', seeds: '-', faults: '-', operations: '-' },
    ...{ ms: performance.now() - startedAt, shrinkMs: 0 },
  };
}
