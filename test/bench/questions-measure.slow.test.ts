/** The benchmark of questions counts the operations of every thread, and those of a command that it stops. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { measure } from '../../bench/questions/measure.js';
import { ROOT } from '../support/repository.js';

const folder = mkdtempSync(join(tmpdir(), 'foretell-questions-'));
afterAll(() => rmSync(folder, { recursive: true }));
const file = join(folder, 'counted.yaml');
writeFileSync(
  file,
  `duration: 2s
warmUp: 0s
nodes: { api: { model: service, params: { operations: [ wait 1ms ] } } }
clients: { users: { target: api, arrivals: constant(1000/s), maxOperations: 1234 } }`,
);
const run = (options: string, stopAtMs?: number) =>
  measure(join(ROOT, 'dist'), ['run', file, '--no-report', ...options.split(' ')], stopAtMs);

test('runs on worker threads count, and so does the unfinished work of a stopped command', async () => {
  const four = await run('--jobs 2 --runs 4');
  const seven = await run('--jobs 2 --runs 7');
  expect(four).toMatchObject({ error: undefined, isStopped: false, result: { scenario: 'counted' } });
  expect(four.answerMs).toBeLessThanOrEqual(four.endMs);
  expect(seven.operations - four.operations).toBe(3 * 1234);

  const endless = '--jobs 1 --runs 1 --set duration=10h --set clients.users.maxOperations=36000000';
  const stopped = await run(endless, four.endMs + seven.endMs);
  expect(stopped).toMatchObject({
    error: undefined,
    isStopped: true,
    result: undefined,
    answerMs: undefined,
  });
  expect(stopped.operations).toBeGreaterThan(0);
  expect(stopped.peakBytes).toBeGreaterThan(30e6);
});

test('a refused command is an error', async () => {
  expect((await run('--no-such-option')).error).toMatch(/^ended with exit code 64/);
});
