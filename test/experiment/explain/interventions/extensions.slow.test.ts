/** A remedy that only adds changes to another remedy is not listed. */
import { expect, test } from 'vitest';
import { createBench } from '../../../../src/experiment/explain/interventions/bench.js';
import { candidatesOf } from '../../../../src/experiment/explain/interventions/candidates.js';
import { searchRemedies } from '../../../../src/experiment/explain/interventions/remedies.js';
import { screenOf } from '../../../../src/experiment/explain/interventions/screen.js';
import { sourceOfText } from '../../../support/advice.js';
import { runnerOf } from '../../../support/runner.js';

const COUNT = 'nodes.billing.count';
const PARTITIONS = 'nodes.kafka.params.partitions';

/** The paths of each remedy that adds consumers, if one consumer gets 1.5 times what it can process. */
async function remediesWith(partitions: number) {
  const source = sourceOfText(`
duration: 60s
nodes:
  kafka: { model: streaming/log, params: { partitions: ${partitions} } }
  billing: { model: streaming/consumer, params: { log: kafka, operations: [ wait 300ms ] } }
clients:
  shop: { target: kafka, arrivals: constant(5/s), operations: { publish: 100% }, keys: uniform(1000) }
expect: [ lag(billing) < 4s ]`);
  const design = { source, settings: [] };
  const clues = { scenario: (await source.load()).scenario, failed: [0], isOfSafety: false };
  const screen = (await screenOf(createBench(design, 'test', runnerOf()), clues, ['1']))!;
  const effect = { verdict: 'pass', seeds: [] } as const;
  const { advice } = await searchRemedies(
    candidatesOf(design).filter(({ steps }) => steps[0]!.settings.some(({ path }) => path === COUNT)),
    clues,
    {
      ...screen,
      isOfProperty: false,
      confirm: async () => ({ effect }),
      effectOf: async () => effect,
      runs: () => 0,
      spent: () => 0,
      isStopped: () => false,
    },
  );
  return advice.map(({ set }) => Object.keys(set));
}

test('more partitions and consumers are a remedy only if more consumers do not suffice', async () => {
  expect(await remediesWith(4)).toEqual([[COUNT]]);
  expect(await remediesWith(1)).toEqual([[PARTITIONS, COUNT]]);
});
