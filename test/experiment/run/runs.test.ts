/** The loop over seeds runs each seed once, yields outcomes in seed order, and stops when there are enough. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { FinishedRun, Point } from '../../../src/experiment/run/job.js';
import { AHEAD_MAX, type Executor, type Job, runAll } from '../../../src/experiment/run/runs.js';
import { seedsOf } from '../../../src/experiment/run/simulate.js';
import { parsed, models as queues, queueText } from '../../support/queues.js';
import { listOf, runnerOf } from '../../support/runner.js';

const point = { name: 'x.yaml' } as Point;
const jobsOf = (seeds: readonly string[]): readonly Job[] => seeds.map((seed) => ({ point, seed }));
const workOf = (jobs: Iterable<Job>) => ({ label: '', jobs, runs: undefined });
const finished = (seed: string) => ({ kind: 'finished', seed }) as FinishedRun;
const turns = async (count: number) => {
  for (let i = 0; i < count; i++) await Promise.resolve();
};

/** An executor whose fake runs take a given number of microtasks. It records started runs and peak concurrency. */
function executorOf(atOnce: number, ticks: (seed: string) => number) {
  const seen = { started: [] as string[], running: 0, peak: 0 };
  const executor: Executor = {
    atOnce,
    async run({ seed }) {
      seen.started.push(seed);
      seen.peak = Math.max(seen.peak, ++seen.running);
      await turns(ticks(seed));
      seen.running -= 1;
      return finished(seed);
    },
    end: async () => {},
  };
  return { seen, executor };
}

const delays = fc.array(fc.integer({ min: 0, max: 20 }), { maxLength: 30 });

test('runs start and are yielded in seed order, until the consumer has enough', async () => {
  await fc.assert(
    fc.property(
      delays,
      fc.integer({ min: 1, max: 5 }),
      fc.integer({ min: 1, max: 40 }),
      async (ticks, atOnce, enough) => {
        const seeds = seedsOf('1', ticks.length);
        const { seen, executor } = executorOf(atOnce, (seed) => ticks[Number(seed) - 1]!);
        const taken: string[] = [];
        for await (const { outcome } of runAll('finished', workOf(jobsOf(seeds)), runnerOf(executor))) {
          taken.push(outcome.seed);
          if (taken.length === enough) break;
        }
        expect(taken).toEqual(seeds.slice(0, enough));
        expect(seen.started).toEqual(seeds.slice(0, seen.started.length));
        expect(seen.peak).toBeLessThanOrEqual(atOnce);
        expect(seen.running).toBe(0); // no run continues after the loop ends
        if (atOnce === 1) expect(seen.started).toEqual(taken); // a single worker wastes no runs
      },
    ),
    { seed: 1, numRuns: 200 },
  );
});

test('control: in completion order, different runs would count', async () => {
  const ended: string[] = [];
  const { executor } = executorOf(2, (seed) => (seed === '1' ? 9 : 1));
  await Promise.all(jobsOf(['1', '2']).map(async (job) => ended.push((await executor.run(job)).seed)));
  expect(ended).toEqual(['2', '1']);
});

test('no run starts further ahead of the oldest run than the outcome buffer allows', async () => {
  let release = () => {};
  const stuck = new Promise<void>((resolve) => {
    release = resolve;
  });
  const { seen, executor } = executorOf(2, () => 1);
  const slow: Executor = {
    ...executor,
    run: async (job) => (job.seed === '1' ? stuck.then(() => finished('1')) : executor.run(job)),
  };
  const seeds = seedsOf('1', 3 * AHEAD_MAX);
  const runs = runAll('finished', workOf(jobsOf(seeds)), runnerOf(slow));
  const first = runs.next();
  await turns(50 * seeds.length);
  expect(seen.started).toEqual(seeds.slice(1, AHEAD_MAX));
  release();
  expect((await first).value).toMatchObject({ outcome: { seed: '1' } });
  expect((await listOf(runs)).length).toBe(seeds.length - 1);
});

test('jobs are requested only when a worker is free, so they can depend on earlier outcomes', async () => {
  let last = 0;
  const jobs = function* () {
    while (last < 20) yield { point, seed: String(last) };
  };
  const { seen, executor } = executorOf(3, () => 5);
  for await (const { outcome } of runAll('finished', workOf(jobs()), runnerOf(executor)))
    last = Math.max(last, Number(outcome.seed) + 5);
  expect([...new Set(seen.started)]).toEqual(['0', '5', '10', '15']);
});

test('stopping lets running runs finish and starts no new ones', async () => {
  const { seen, executor } = executorOf(3, () => 5);
  const runner = runnerOf(executor);
  const taken: string[] = [];
  let before: readonly string[] = [];
  for await (const { outcome } of runAll('finished', workOf(jobsOf(seedsOf('1', 50))), runner)) {
    taken.push(outcome.seed);
    if (outcome.seed !== '10') continue;
    runner.stopped = true;
    before = [...seen.started];
  }
  expect(taken).toEqual(before);
  expect(taken.length).toBeLessThan(50);
});

test('runs in the main thread can also be stopped between two runs', async () => {
  const scenario = parsed(queueText({ duration: '1s', warmUp: '0s' }));
  const queue: Point = {
    name: 'queue',
    scenario,
    models: queues,
    modelFiles: { own: [], plugins: [], programs: [] },
  };
  const runner = runnerOf();
  setTimeout(() => {
    runner.stopped = true; // this runs only if the loop yields to the event loop
  }, 5);
  const jobs = seedsOf('1', 1e5).map((seed) => ({ point: queue, seed }));
  const runs = await listOf(runAll('finished', workOf(jobs), runner));
  expect(runs.length).toBeGreaterThan(0);
  expect(runs.length).toBeLessThan(1e5);
});

test('an internal error names its seed, unless enough runs completed before it', async () => {
  const { executor } = executorOf(4, () => 3);
  const broken: Executor = {
    ...executor,
    async run(job) {
      if (job.seed === '3') throw new RangeError('out of cheese');
      return executor.run(job);
    },
  };
  const taken: string[] = [];
  const take = async (enough: number) => {
    for await (const { outcome } of runAll('finished', workOf(jobsOf(seedsOf('1', 50))), runnerOf(broken)))
      if (taken.push(outcome.seed) === enough) return;
  };
  await expect(take(50)).rejects.toThrow('x.yaml: seed 3: out of cheese');
  expect(taken.splice(0)).toEqual(['1', '2']);
  await take(2);
  expect(taken).toEqual(['1', '2']);
});

test('a lost run is reported with its point and seed, and is yielded', async () => {
  const runner = runnerOf({
    atOnce: 1,
    run: async ({ seed }) => ({ kind: 'lost', seed, why: 'exit code 3, twice' }),
    end: async () => {},
  });
  const runs = await listOf(runAll('finished', workOf(jobsOf(['7'])), runner));
  expect(runs).toMatchObject([{ outcome: { kind: 'lost', seed: '7' }, job: { point, seed: '7' } }]);
  expect(runner.reported).toEqual(['x.yaml: the run with seed 7 was lost: exit code 3, twice']);
});
