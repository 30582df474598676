/** The main thread keeps running jobs while workers assist it. */
import { expect, test } from 'vitest';
import { dropped, type Executor, type Job } from '../../../src/experiment/run/runs.js';
import { createAssisted } from '../../../src/host/executors/assisted.js';

function setUp(isCold: boolean) {
  const log: string[] = [];
  const executor = (name: string, atOnce: number): Executor => ({
    atOnce,
    async run(job) {
      log.push(`${name} ${job.seed}`);
      return dropped(job);
    },
    async end() {},
  });
  const assisted = createAssisted(executor('here', 1), executor('worker', 2), isCold);
  return { log, assisted, run: (seed: string) => assisted.run({ seed } as Job) };
}

test('a worker gets its job before this thread blocks, and a single job stays here', async () => {
  const { log, run } = setUp(false);
  await Promise.all(['1', '2'].map(run));
  await run('3');
  expect(log).toEqual(['worker 2', 'here 1', 'here 3']);
});

test('a cold worker repeats one run before it counts', async () => {
  const { log, assisted, run } = setUp(true);
  expect(assisted.atOnce).toBe(1);
  await run('1');
  await run('2');
  expect([assisted.atOnce, log]).toEqual([2, ['worker 1', 'here 1', 'here 2']]);
});
