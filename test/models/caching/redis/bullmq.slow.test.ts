/** BullMQ behaves in a simulation as it does in Node with a real Redis, and a hunt finds a job that runs twice. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { projectOutside } from '../../../support/outside.js';
import { programFolder } from '../../../support/programs.js';
import { ROOT } from '../../../support/repository.js';
import { hasRedis70, realRedis } from './servers.js';

const { folder, run } = programFolder({
  'bullmq.mjs': readFileSync(new URL('bullmq.mjs', import.meta.url), 'utf8'),
});

test.skipIf(!hasRedis70)(
  'the features of BullMQ give the same results and events as with redis-server',
  async () => {
    const { path, stop } = await realRedis();
    onTestFinished(stop);
    const env = { REDIS: JSON.stringify({ path }) };
    const real = execFileSync(process.execPath, ['bullmq.mjs'], {
      cwd: folder,
      env,
      encoding: 'utf8',
      timeout: 30_000,
    });
    const { record, printed } = run(`duration: 5s
nodes:
  web: { code: ./bullmq.mjs, env: { REDIS: '{ "host": "cache" }' } }
  cache: { model: caching/redis-server, count: 2, params: { persistence: true } }`);
    expect(record.stopped).toBeUndefined();
    expect(printed).toEqual(real.trim().split('\n'));
    expect(printed).toHaveLength(7);
  },
);

// The campaign `redis` hunts the corrected worker.
test('a hunt finds and explains a stalled job that counts twice', () => {
  const project = projectOutside();
  onTestFinished(project.remove);
  const { code, output } = project.run(
    `foretell hunt ${ROOT}/scenarios/programs/bullmq.yaml --seed 3 --runs 20 --jobs 1 --no-report --no-shrink`,
  );
  expect(output).toContain('counter(app) fails');
  expect(code).toBe(1);
});
