/** The main thread and one worker share the jobs, and each job runs once. */
import { expect, test } from 'vitest';
import { dropped, type Executor, type Job } from '../../../src/experiment/run/runs.js';
import { claim } from '../../../src/host/executors/ticket.js';
import { createAssisted } from '../../../src/host/executors/two-threads.js';
import type { WorkerPool } from '../../../src/host/executors/worker-pool.js';

/** The worker serves `speed` of its offers during each run of this thread. */
function setUp(isCold: boolean, speed: number) {
  const log: string[] = [];
  const offers: (() => void)[] = [];
  const ran = (name: string, job: Job) => {
    log.push(`${name} ${job.seed}`);
    return dropped(job);
  };
  const here: Executor = {
    atOnce: 1,
    async run(job) {
      for (const serve of offers.splice(0, speed)) serve();
      return ran('here', job);
    },
    async end() {},
  };
  const offer: WorkerPool['offer'] = (job, ticket) =>
    new Promise((resolve) =>
      offers.push(() => resolve(claim(ticket, 'worker') ? ran('worker', job) : undefined)),
    );
  const assisted = createAssisted(here, { ...here, offer }, isCold);
  const run = (seeds: string, earlier: string[] = []) => {
    const point = { name: 'a', scenario: { plan: { earlier: earlier.map((seed) => ({ seed })) } } };
    return Promise.all([...seeds].map((seed) => assisted.run({ point, seed } as unknown as Job)));
  };
  return { log, assisted, run };
}

test('the worker goes on while this thread is busy, and a single job stays here', async () => {
  const { log, run } = setUp(false, 2);
  await run('1234');
  await run('5');
  expect(log).toEqual(['worker 2', 'worker 3', 'here 1', 'here 4', 'here 5']);
});

test('a cold worker first repeats a run, and this thread does not wait for it', async () => {
  const { log, run } = setUp(true, 1);
  await run('12');
  expect(log).toEqual(['worker 1', 'here 1', 'here 2']);
});

test('a run goes on in the thread that began it', async () => {
  const { log, run } = setUp(false, 1);
  await run('12');
  await run('21', ['1', '2']);
  expect(log.slice(2)).toEqual(['worker 2', 'here 1']);
});

test('jobs that are no longer needed never begin', async () => {
  const { log, assisted, run } = setUp(false, 1);
  const all = run('123');
  assisted.drop!();
  expect([(await all).length, log]).toEqual([3, []]);
});
