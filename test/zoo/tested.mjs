/**
 * A mutant that breaks no promise of a history, only what a policy is for: a test must fail that names the rule.
 *
 * Runs the file of tests once against the mutated sources; knows nothing of hunting.
 */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
/** As a campaign says it: `found` if one of the tests that should fail does. */
export function tested({ file, find, replace, test, foundBy }) {
  const begun = performance.now();
  const names = foundBy.map((name) => name.replace(/[^\w ]/g, '\\$&')).join('|');
  const args = ['run', '--config', 'test/zoo/vitest.config.ts', '--reporter=json', test, '-t', names];
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('VITEST')));
  const { stdout, stderr } = spawnSync(process.execPath, ['node_modules/vitest/vitest.mjs', ...args], {
    cwd: ROOT,
    encoding: 'utf8',
    env: { ...env, SOURCES: '1', MUTANT: JSON.stringify({ file, find, replace }) },
  });
  const at = stdout.indexOf('{"numTotalTestSuites"');
  if (at < 0) throw new Error(`${test} did not run: ${stderr}`);
  const { numPassedTests, numFailedTests, testResults } = JSON.parse(stdout.slice(at));
  if (numPassedTests + numFailedTests === 0) throw new Error(`${test} has no test named ${foundBy}`);
  const failed = testResults
    .flatMap(({ assertionResults }) => assertionResults)
    .find(({ status }) => status === 'failed');
  return {
    verdict: failed === undefined ? 'missed' : 'found',
    signature: test,
    explanation: failed?.failureMessages[0],
    ...{ seed: '-', seeds: '-', faults: '-', operations: '-' },
    ...{ ms: performance.now() - begun, shrinkMs: 0 },
  };
}
