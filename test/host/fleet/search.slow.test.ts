/** A search gives the same output on a fleet as on one core, even if a worker dies in the middle of one of its runs. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { hasRedis, localFleet } from './processes.js';

vi.stubEnv('FORETELL_NO_ADVICE', undefined);

const FILES = {
  'slow.yaml': `
duration: 2s
runs: 2
nodes:
  api: { model: queueing/station, params: { service: exponential(8ms) } }
  bystander: { model: ./fuse.mjs }
clients: { app: { target: api, arrivals: poisson(100/s), operations: { request: 100% }, history: false } }
expect: [ mean(app) < 15ms ]`,
  // The process dies inside a run, so it certainly holds a job. The command's own runs are in its main thread.
  'fuse.mjs': `
import { readFileSync, writeFileSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';
import { defineModel } from 'foretell/model';
export const fuse = defineModel({
  name: 'fuse', about: 'Kills its worker when a countdown of runs ends.', source: 'this test', leavesOut: 'the rest', params: {},
  init() {
    if (isMainThread) return;
    const left = Number(readFileSync('countdown', 'utf8')) - 1;
    writeFileSync('countdown', String(left));
    if (left === 0) process.kill(process.pid, 'SIGKILL');
  },
  on: {},
});`,
};

/** The run in which the worker dies. It follows the two runs of the file, so the search has begun. */
const FATAL_RUN = 4;

test.skipIf(!hasRedis)('size, limit and the advice of run survive the loss of a worker', async (context) => {
  const { folder, url, foretell, worker, active } = await localFleet(FILES, context);
  const countdown = join(folder, 'countdown');
  let current = worker();
  for (const [line, answer] of [
    ['size slow.yaml --vary nodes.api.params.servers=1..8', '"answer":{'],
    ['limit slow.yaml', '"answer":{'],
    ['run slow.yaml', '"advice":[{'],
  ] as const) {
    const args = line.split(' ');
    const alone = await foretell(...args, '--jobs', '1').ended;
    expect(alone.stdout, alone.stderr).toContain(answer);
    writeFileSync(countdown, String(FATAL_RUN));
    const sender = foretell(...args, '--on', url);
    const first = await Promise.race([current.ended, sender.ended]);
    expect([first.code, await active()], `${line}: ${first.stderr}`).toEqual([null, 1]);
    current = worker();
    const { code, stdout } = await sender.ended;
    expect([code, stdout], line).toEqual([alone.code, alone.stdout]);
    expect(Number(readFileSync(countdown, 'utf8')), 'the next worker continues').toBeLessThan(-1);
  }
});
