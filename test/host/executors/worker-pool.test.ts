/** When a thread dies, its run is retried and the pool gets a fresh thread. Errors reach the caller. */
import { expect, test } from 'vitest';
import type { FinishedRun, Point } from '../../../src/experiment/run/job.js';
import { runAll } from '../../../src/experiment/run/runs.js';
import { seedsOf } from '../../../src/experiment/run/simulate.js';
import { createPool, type Thread, type WorkerDeath } from '../../../src/host/executors/worker-pool.js';
import { listOf, runnerOf } from '../../support/runner.js';

const finished = (seed: string) => ({ kind: 'finished', seed }) as FinishedRun;
const died = (why: string): WorkerDeath => ({ kind: 'died', why });

/** Fake threads that respond as instructed. Counts how many were started and terminated. */
function poolOf(
  atOnce: number,
  respond: (seed: string, thread: number) => Awaited<ReturnType<Thread['run']>>,
) {
  const threads = { started: 0, ended: 0 };
  const start = async (): Promise<Thread> => {
    const number = ++threads.started;
    return { run: async ({ seed }) => respond(seed, number), end: async () => void threads.ended++ };
  };
  const pool = createPool(start, atOnce);
  const run = async (count: number) => {
    const jobs = seedsOf('1', count).map((seed) => ({ point: { name: 'x' } as Point, seed }));
    const runs = runAll('finished', { label: '', jobs, runs: count }, runnerOf(pool));
    return (await listOf(runs)).map(({ outcome }) => outcome);
  };
  return { threads, pool, run };
}

test('threads are reused between runs, and terminated at the end', async () => {
  const { threads, pool, run } = poolOf(3, finished);
  expect((await run(50)).map(({ seed }) => seed)).toEqual(seedsOf('1', 50));
  await run(50);
  expect(threads.started).toBe(3);
  await pool.end();
  expect(threads.ended).toBe(3);
});

test('a seed that kills its thread is retried on another, and is lost if that dies too', async () => {
  const tries: string[] = [];
  const { threads, run } = poolOf(2, (seed, thread) => {
    tries.push(seed);
    const again = tries.filter((each) => each === seed).length > 1;
    if (seed === '3') return died('exit code 3');
    if (seed === '5') return died(`exit code ${again ? 7 : 6}`);
    if (seed === '6' && !again) return died(`thread ${thread} was weak`);
    return finished(seed);
  });
  const outcomes = await run(8);
  expect(outcomes.filter(({ kind }) => kind === 'lost')).toEqual([
    { kind: 'lost', seed: '3', why: 'exit code 3, twice' },
    { kind: 'lost', seed: '5', why: 'exit code 6; then exit code 7' },
  ]);
  expect(outcomes.length).toBe(8);
  expect(tries.filter((each) => each === '3').length).toBe(2);
  expect(threads.started).toBeLessThanOrEqual(2 + 5);
});

test('the retry uses a fresh thread, because an earlier run may have damaged the others', async () => {
  const { run } = poolOf(3, (seed, thread) =>
    thread <= 3 && Number(seed) > 3 ? died('harmed') : finished(seed),
  );
  expect((await run(12)).every(({ kind }) => kind === 'finished')).toBe(true);
});

test('an exception in a thread is rethrown with the seed', async () => {
  const { run } = poolOf(2, (seed) =>
    seed === '3' ? { kind: 'threw', error: new RangeError('out of cheese') } : finished(seed),
  );
  await expect(run(50)).rejects.toThrow('x: seed 3: out of cheese');
});

test('a thread that cannot be started aborts the work', async () => {
  const pool = createPool(() => Promise.reject(new Error('no threads left')), 2);
  await expect(pool.run({ point: {} as Point, seed: '1' })).rejects.toThrow('no threads left');
});
