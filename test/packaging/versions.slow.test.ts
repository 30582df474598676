/**
 * Installs the packed package beside the oldest supported and the newest optional packages, and uses the features that
 * need them. It needs the npm registry.
 */
import { mkdtempSync, realpathSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { OPTIONAL_PACKAGES } from '../../src/host/files/optional-packages.js';
import { hasRedis, localFleet, ROOT, until } from '../host/fleet/processes.js';
import { packInto, projectIn, QUIET } from '../support/outside.js';

const storeOf = (replicas: number) => `
duration: 200ms
nodes: { db: { model: replication/leaderless, count: ${replicas}, params: { replicas: ${replicas}, r: 1, w: 1 } } }
clients: { app: { count: 2, target: db, arrivals: constant(100/s), operations: { read: 60%, write: 40% } } }
expect: [ linearizable(app) ]
hunt: { faults: 1, workload: as-is }`;

const TEST = String.raw`
import * as fc from 'fast-check';
import { assertHolds, faultPlans, loadScenario, matchers, runScenario, testScenario } from 'foretell/testing';
import { expect, test } from 'vitest';
expect.extend(matchers);
testScenario('ok.yaml', { runs: 1 });
test('matchers', () => {
  const run = runScenario(loadScenario('ok.yaml'));
  expect(run).toBeLinearizable();
  expect(run).toSatisfy('linearizable(app)');
  expect(() => expect(run).not.toBeLinearizable()).toThrow('linearizable');
  expect(() => expect(1).toSatisfy((n: number) => n > 1)).toThrow('to satisfy');
});
test('a property', () => {
  expect(assertHolds(loadScenario('ok.yaml'), { runs: 3 }).runs).toBe(3);
  expect(() => assertHolds(loadScenario('stale.yaml'), { shrinkTries: 20 })).toThrow(/path: '\d+'/);
});
test('an arbitrary', async () => {
  const plans = faultPlans(loadScenario('ok.yaml'), { faults: { min: 2, max: 3 } });
  await expect(async () => fc.assert(fc.property(plans, () => false), { seed: 1 })).rejects.toThrow(/Shrunk [1-9]/);
});
// @ts-expect-error: the matchers have types
const wrong = () => expect(1).toMeet(1);
`;

const FILES = {
  'package.json': JSON.stringify({ private: true, type: 'module' }),
  'tsconfig.json': JSON.stringify({
    compilerOptions: { module: 'nodenext', strict: true, noEmit: true, skipLibCheck: false, types: ['node'] },
    files: ['some.test.ts'],
  }),
  'ok.yaml': storeOf(1),
  'stale.yaml': storeOf(2),
  'some.test.ts': TEST,
};

const optional = Object.entries(OPTIONAL_PACKAGES);
const PACKAGES = {
  oldest: optional.map(([name, { oldest }]) => `${name}@${oldest}`),
  newest: [...optional.map(([name]) => `${name}@latest`), '@types/node@latest'],
};

describe.each(['oldest', 'newest'] as const)('beside the %s optional packages', (age) => {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'foretell-versions-')));
  const env = { ...QUIET, INIT_CWD: undefined, npm_config_audit: 'false' };
  const project = projectIn(folder, env, (line) => ['-ec', line]);
  const cli = join(folder, 'node_modules/foretell/dist/bundle/cli.js');
  const outputOf = (line: string) => {
    const { code, output } = project.run(line);
    expect(code, output).toBe(0);
    return output;
  };

  beforeAll(() => {
    for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text);
    outputOf(`npm install --save-exact ${PACKAGES[age].join(' ')}`);
    expect(outputOf(`npm install --save-dev ./${packInto(folder)}`)).not.toContain('ERESOLVE');
  });
  afterAll(project.remove);

  test('foretell/testing works', () => {
    expect(outputOf(`node node_modules/vitest/vitest.mjs run --testTimeout 600000`)).toContain(
      '5 passed (5)',
    );
  });

  test.runIf(age === 'newest')('foretell/testing has valid types', () => {
    outputOf(`node '${ROOT}node_modules/typescript-native/bin/tsc' --singleThreaded`);
  });

  test.runIf(hasRedis)('a worker executes the runs of a command', async (context) => {
    const { url, worker } = await localFleet({}, context);
    const { output } = worker(cli);
    await until(() => output.stdout + output.stderr);
    expect(output.stdout + output.stderr).toContain('waiting for runs');
    expect(outputOf(`node '${cli}' run ok.yaml --runs 4 --no-report --on ${url}`)).toContain('PASS');
  });
});
