/** Every scenario of the repository is valid as a file, and one of each family runs. `suite.ts` runs all. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { builtinFamilies } from '../../models/index.js';
import { parseScenario } from '../../src/host/builtin.js';
import { scenarioJsonSchema } from '../../src/scenario/published-schema.js';
import { schemaText } from '../../src/scenario/schema-text.js';
import { chartNames } from '../support/charts.js';
import { filesIn, ROOT } from '../support/repository.js';
import {
  FOLDER,
  files,
  models,
  pointOf,
  type Settings,
  scenarioOf,
  textOf,
} from '../support/small-scenario.js';

test('there are scenarios, and some are meant to fail', () => {
  expect(files.length).toBeGreaterThan(20);
  expect(files.filter((file) => /EXPECTED: fail/.test(textOf(file))).length).toBeGreaterThan(1);
});

test('the committed JSON Schema equals the one that the command prints', () => {
  expect(JSON.parse(readFileSync(new URL('foretell.schema.json', FOLDER), 'utf8'))).toEqual(
    JSON.parse(schemaText(scenarioJsonSchema(builtinFamilies, { charts: chartNames }))),
  );
});

test.each(files)('%s parses, opens with its question and names the schema', (file) => {
  const text = textOf(file);
  const parsed = parseScenario(text, { file, models, charts: chartNames });
  expect(parsed).toMatchObject({ ok: true, scenario: { question: expect.stringMatching(/\?$/) } });
  expect(text).toMatch(
    /^# yaml-language-server: \$schema=(\.\.\/\.\.\/\.\.\/scenarios|\.\.)\/foretell\.schema\.json\n#/,
  );
});

/** The built-in models that none of the files names, whether in a node group or in a variant of a sweep. */
function modelsUnusedBy(paths: readonly string[]): readonly string[] {
  const text = paths.map((path) => readFileSync(`${ROOT}/${path}`, 'utf8').replace(/#.*/g, '')).join('\n');
  const used = new Set(text.match(/(?<=\bmodel: )[\w/-]+/g));
  return [...models.keys()].filter((name) => !used.has(name));
}

test('every built-in model is used by a scenario for users', () => {
  const paths = filesIn('scenarios').filter((path) => path.endsWith('.yaml'));
  expect(modelsUnusedBy(paths)).toEqual([]);
  const others = paths.filter((path) => !path.startsWith('scenarios/regions/'));
  expect(modelsUnusedBy(others)).toContain('regions/resolver'); // negative control
});

/** A short scenario for each family. A family that is not listed uses the first passing scenario in its folder. */
const SHORT: Readonly<Record<string, string>> = {
  caching: 'caching/aside-hunt.yaml',
  consensus: 'consensus/raft-hunt.yaml',
  replication: 'replication/chain-hunt.yaml',
  partitioning: 'partitioning/sharded-hunt.yaml',
  services: 'services/orders.yaml',
  transactions: 'transactions/saga-hunt.yaml',
  messaging: 'messaging/queue-hunt.yaml',
  databases: 'databases/hunt.yaml',
  scaling: 'scaling/daily-peak.yaml',
  releases: 'releases/early-stop.yaml',
  queueing: 'queueing/pooling-one-queue.yaml',
  examples: 'examples/frontend.yaml',
};

/** All scenarios of these families fail as they are written. */
const REMEDIES: Readonly<Record<string, Settings>> = { releases: { 'nodes.api.lifecycle.preStop': '5s' } };

/** One run does not decide the bounds of these scenarios. */
const RUNS: Readonly<Record<string, number>> = { queueing: 8 };

/** Only programs can use Maelstrom's services, and the slow tests run those. */
const OF_MODELS = builtinFamilies.filter(({ name }) => name !== 'maelstrom');

test.each(OF_MODELS)('a scenario of the family $name passes', ({ name, models: own }) => {
  const file =
    SHORT[name] ?? files.find((each) => each.startsWith(`${name}/`) && !/EXPECTED: fail/.test(textOf(each)))!;
  expect(scenarioOf(file, {}).nodes.some(({ model }) => own.some((each) => each.name === model))).toBe(true);
  expect(pointOf(file, REMEDIES[name] ?? {}, { runs: RUNS[name] ?? 1 })).toMatchObject({
    verdict: 'pass',
    reasons: [],
  });
});
