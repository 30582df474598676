/** A search over a consumer group says why it does not pass. */
import { expect, test } from 'vitest';
import { runLimit } from '../../../src/experiment/search/limit/run.js';
import { runSizing } from '../../../src/experiment/search/size/run.js';
import { variedOf } from '../../../src/host/cli/sizing.js';
import { createInProcess } from '../../../src/host/executors/in-process.js';
import { openScenario } from '../../../src/host/files/scenario-file.js';
import { designs } from '../../support/designs.js';
import { runnerOf } from '../../support/runner.js';

const { write } = designs();

/** Returns the arguments of a search. It is stopped at the first run whose name contains `stopAt`. */
async function searchOf(arrivals: string, stopAt = 'no run') {
  const source = openScenario(
    write(`
duration: 20s
nodes:
  kafka: { model: streaming/log, params: { partitions: 6 } }
  billing: { model: streaming/consumer, params: { log: kafka, operations: [ wait 300ms ] } }
clients:
  shop: { target: kafka, arrivals: ${arrivals}, operations: { publish: 100% }, keys: uniform(1000) }
expect: [ lag(billing) < 15s ]
`),
  );
  await source.load();
  const here = createInProcess({});
  const runner = runnerOf({
    atOnce: 1,
    run(job) {
      if (job.point.name.includes(stopAt)) runner.stopped = true;
      return here.run(job);
    },
    end: here.end,
  });
  const axis = variedOf(source, 'nodes.billing.count=4..5', []);
  const request = { slo: ['lag(billing) < 15s'], confidence: 0.95, runs: 5 };
  return [{ source, fixed: [], axis, request, farthest: () => 1 }, runner] as const;
}

test('size fails five consumers, because the one with two partitions has a load of 120 %', async () => {
  const { result } = (await runSizing(...(await searchOf('poisson(12/s)'))))!;
  expect(result.variants.at(-1)).toMatchObject({
    verdict: 'fail',
    reasons: [{ kind: 'expectation' }],
    resource: 'billing handlers',
  });
});

test('limit says that it was stopped after it had found the answer', async () => {
  const limit = (await runLimit(...(await searchOf('constant(2/s)', 'recovery from a trigger'))))!;
  const { result } = await limit.explain(limit.result);
  expect(result.answer).not.toBeNull();
  expect(result.notes?.join()).toContain('stopped the tests for a collapse');
  expect(result.notes?.join()).not.toContain('is inconclusive');
});
