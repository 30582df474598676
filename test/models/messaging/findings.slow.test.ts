/** The first screen of a failed lag names a cause that a rerun confirms. */
import { expect, test } from 'vitest';
import { summary } from '../../../reports/pages/run-page.js';
import { createExperiment } from '../../../src/experiment/experiment.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { parsed } from '../../support/evaluated.js';
import { models } from '../../support/small-scenario.js';

const service = (operations: string[], threads = 1) => ({
  model: 'service',
  params: { threads, operations },
});

async function reportOf(faults: object[], { visibilityTimeout = '6s', runs = 1 } = {}) {
  const read = parsed(
    JSON.stringify({
      duration: '30s',
      nodes: {
        api: service(['publish jobs', 'call db'], 1000),
        db: service(['compute 50ms']),
        jobs: {
          model: 'messaging/queue',
          params: { consumers: 'workers', prefetch: 2, visibilityTimeout, onDisconnect: 'wait' },
        },
        workers: { ...service(['wait 150ms', 'call maps'], 10), count: 3 },
        maps: service(['compute 40ms']),
      },
      clients: { users: { target: 'api', arrivals: 'constant(15/s)', operations: { write: '100%' } } },
      faults,
      expect: ['lag(workers) < 3s'],
    }),
  );
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const seeds = ['1', '2'].slice(0, runs);
  const experiment = createExperiment(read.scenario, models, {
    seeds,
    version: 'test',
    file: 'test.yaml',
    follow: 'system',
  });
  for (const seed of seeds) experiment.add(runOne(read.scenario, models, seed));
  const { report, result } =
    faults.length === 1 ? await experiment.concludeWithCause() : experiment.conclude();
  return {
    result,
    text: summary(report, { width: 80, color: false }).replace(/\s+/g, ' '),
  };
}

const CRASH = { at: '5s', crash: 'workers/1' };

test('the visibility timeout is the cause if the messages of a dead consumer wait for it', async () => {
  const { text } = await reportOf([CRASH]);
  expect(text).toContain('visibilityTimeout (6s). With 1500ms, lag(workers) < 3s does not fail');
  expect(text).toContain('Next: Lower the timeout with --set nodes.jobs.params.visibilityTimeout=1500ms');
  const [followed] = (await reportOf([CRASH], { visibilityTimeout: '1500ms', runs: 2 })).result.expectations;
  expect(followed).toMatchObject({
    verdict: 'pass',
    observed: expect.stringContaining('(2 runs)'),
  });
});

test('the visibility timeout is not the cause if a shorter one does not help', async () => {
  const { result } = await reportOf([{ at: '5s', for: '8s', crash: 'workers' }]);
  expect([result.verdict, result.modelCause]).toEqual(['fail', undefined]);
});
