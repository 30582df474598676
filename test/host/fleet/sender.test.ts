/** Tests the sender against a scripted queue: chunk sizes, buffering of outcomes, and seeds that kill workers. */
import { setImmediate, setTimeout } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import type { Point } from '../../../src/experiment/run/job.js';
import { runAll } from '../../../src/experiment/run/runs.js';
import { packOutcomes, unpackChunk } from '../../../src/host/fleet/packet.js';
import type { Reply } from '../../../src/host/fleet/queue.js';
import { createFleet } from '../../../src/host/fleet/sender.js';
import { listOf, runnerOf } from '../../support/runner.js';

const point = {
  name: 'x',
  scenario: {},
  modelFiles: { own: [], plugins: [], programs: [] },
} as unknown as Point;

/** Builds the reply for a completed chunk in which each run took 10 ms. */
function done(seeds: readonly string[], bytes = 0): Reply {
  const pilot = { series: new Map(), events: 0, reachedAt: 0, endedAt: 0 };
  const outcomes = seeds.map((seed) => ({
    kind: 'pilot' as const,
    seed,
    pilot: { ...pilot, seed },
    ballast: new Uint8Array(bytes),
  }));
  return { kind: 'done', result: packOutcomes({ outcomes, took: 10 * seeds.length }) };
}

async function run(runs: number, respond: (seeds: readonly string[]) => Promise<Reply>) {
  const execute = (data: string) => respond(unpackChunk(data).runs.map(({ seed }) => seed));
  const queue = { workers: [{ build: '', threads: 2 }], execute, clear() {}, async end() {} };
  const fleet = createFleet(queue, { queue: 'fast', shuffleTies: false });
  onTestFinished(() => fleet.end());
  const jobs = Array.from({ length: runs }, (_, i) => ({ point, seed: `${i}` }));
  const outcomes = (await listOf(runAll('pilot', { label: '', jobs, runs }, runnerOf(fleet)))).map(
    ({ outcome }) => outcome,
  );
  expect(outcomes.map(({ seed }) => seed)).toEqual(jobs.map(({ seed }) => seed));
  return outcomes;
}

test('chunks take at least 200 ms, except for the initial calibration chunks and the last chunk', async () => {
  const sizes: number[] = [];
  let last: Promise<unknown> = Promise.resolve();
  await run(2000, async (seeds) => {
    sizes.push(seeds.length);
    last = last.then(() => setTimeout(1));
    await last;
    return done(seeds);
  });
  expect(Math.min(...sizes.slice(6, -1))).toBeGreaterThanOrEqual(20);
});

test('the unfinished runs of a chunk are sent again', async () => {
  expect(await run(100, async (seeds) => done(seeds.slice(0, 7)))).toHaveLength(100);
});

test('while the first chunk is late, at most 100 outcomes of 1 MiB are buffered', async () => {
  let sent = 0;
  let buffered = 0;
  await run(130, async (seeds) => {
    sent += seeds.length;
    while (seeds[0] === '0' && buffered < sent) {
      buffered = sent;
      for (let turn = 0; turn < 10; turn++) await setImmediate();
    }
    return done(seeds, 2 ** 20);
  });
  expect(buffered).toBe(100);
});

test('a seed that kills its worker is lost, but the seeds that ran with it are not', async () => {
  const running = new Set<readonly string[]>();
  const outcomes = await run(40, async (seeds) => {
    running.add(seeds);
    await setImmediate();
    const dies = [...running].flat().some((seed) => seed === '3' || seed === '20');
    await setImmediate();
    running.delete(seeds);
    return dies ? { kind: 'stalled' } : done(seeds);
  });
  expect(outcomes.filter(({ kind }) => kind === 'lost').map(({ seed }) => seed)).toEqual(['3', '20']);
});

test('an error of a worker ends the command with its message', async () => {
  await expect(run(9, async () => ({ kind: 'failed', why: 'no package' }))).rejects.toMatchObject({
    name: 'UsageError',
    message: 'x: seed 0: a worker could not run the scenario: no package',
  });
});
