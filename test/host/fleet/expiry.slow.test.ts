/** What a fleet leaves in Redis is bounded and expires, and nothing expires while a command needs it. */
import type { Redis } from 'ioredis';
import { describe, expect, test, vi } from 'vitest';
import { hasRedis, localFleet, SMALL, until } from './processes.js';

const RUN = ['run', 'small.yaml', '--on'];
const SOON = { timeout: 20_000 };

async function expectAllToExpire(client: Redis, among: RegExp) {
  const keys = await client.keys('*');
  expect(keys).toContainEqual(expect.stringMatching(among));
  const seconds = await Promise.all(keys.map((key) => client.ttl(key)));
  expect(keys.filter((_, i) => seconds[i] === -1 || seconds[i]! > 600)).toEqual([]);
}

const JOB = /:[\da-f-]{36}$/;

describe.skipIf(!hasRedis)('the keys of a queue', () => {
  test('expire after a command, and an idle worker does not renew them', async (context) => {
    const { url, client, queue, foretell, worker } = await localFleet(SMALL, context);
    const idle = worker();
    expect((await foretell(...RUN, url).ended).code).toBe(0);
    await vi.waitFor(() => expectAllToExpire(client, /:events$/), SOON);
    await client.expire(`${queue}:events`, 2);
    await vi.waitFor(async () => expect(await client.exists(`${queue}:events`)).toBe(0), SOON);
    await idle.kill('SIGTERM');
    await expectAllToExpire(client, /:meta$/);
  });

  test('expire after a command is killed, as do the results that nobody collects', async (context) => {
    const { url, client, queue, foretell, worker } = await localFleet(SMALL, context);
    const command = foretell(...RUN, url);
    await vi.waitFor(() => expectAllToExpire(client, JOB), SOON);
    await command.kill();
    // This job has expired before a worker takes it.
    await client.del(`${queue}:${await client.lindex(`${queue}:wait`, -1)}`);
    const late = worker();
    await until(() => client.exists(`${queue}:completed`));
    expect((await late.kill('SIGTERM')).code).toBe(0);
    await expectAllToExpire(client, /:failed$/);
  });

  test('are renewed while a command waits', async (context) => {
    const { url, client, foretell, worker } = await localFleet(SMALL, context);
    const command = foretell(...RUN, url);
    await vi.waitFor(() => expectAllToExpire(client, JOB), SOON);
    const keys = await client.keys('*');
    for (const key of keys) await client.expire(key, 100);
    await vi.waitFor(async () => {
      for (const key of keys) expect(await client.ttl(key), key).toBeGreaterThan(100);
    }, SOON);
    worker();
    expect((await command.ended).code).toBe(0);
  });

  test('keep the limit of events after Redis has lost its data', async (context) => {
    const { url, client, foretell, redis, startRedis } = await localFleet(SMALL, context);
    foretell(...RUN, url);
    const hasJobs = async () => (await client.keys('*:wait')).length > 0;
    await until(hasJobs);
    await redis.kill();
    startRedis(false);
    await until(hasJobs);
    const [meta] = await client.keys('*:meta');
    await vi.waitFor(async () => expect(await client.hget(meta!, 'opts.maxLenEvents')).toBe('500'), SOON);
  });
});
