/** The model and a real Redis 7.0 give the same replies to random commands and scripts, in RESP2 and RESP3. */
import { afterAll, describe, expect, test } from 'vitest';
import { COMMANDS } from '../../../../models/caching/redis/commands/table.js';
import { effort } from '../../../support/effort.js';
import { randomBlocking, randomSteps, TIMED, UNORDERED } from './random.js';
import { type Frame, hasRedis70, modelledRedis, realRedis, type Words } from './servers.js';

const SEEDS = effort(20, 600);
const STEPS = 300;
/** Different expiries in the test are more than ten days apart. */
const DAY_S = 86_400;

const real = hasRedis70 ? await realRedis() : undefined;
afterAll(() => real?.stop());

function agree([name]: Words, a: Frame, b: Frame): boolean {
  const [x, y] = [a, b].map(([line]) => Number(line.slice(1))) as [number, number];
  if (TIMED.includes(name!) && x > 0 && y > 0) return Math.abs(x - y) < DAY_S * (name![0] === 'p' ? 1000 : 1);
  const text = (frame: Frame) => JSON.stringify(UNORDERED.includes(name!) ? frame.toSorted() : frame);
  // If the sequence numbers of a millisecond are used up, the message of XADD in Redis depends on earlier errors.
  const usual = 'The ID specified in XADD is equal or smaller than the target stream top item';
  return text(a).replaceAll('Elements are too large to be stored', usual) === text(b);
}

/** Returns the first difference of each seed. `alter` changes the commands that the model receives. */
async function differences(seeds: number, alter = (words: Words) => words) {
  const found = [];
  for (let seed = 1; seed <= seeds; seed++) {
    const open = modelledRedis(Date.now);
    const pairs = [0, 1].map(() => ({ model: open(), redis: real!.connect() }));
    for (const { model, redis } of pairs)
      for (const words of [['flushall'], ['script', 'flush'], ['hello', String(2 + (seed % 2))]]) {
        model(words);
        await redis.send(words);
      }
    for (const { connection, words } of randomSteps(seed, STEPS)) {
      const { model, redis } = pairs[connection]!;
      const expected = await redis.send(words);
      const received = model(alter(words))!;
      if (agree(words, expected, received)) continue;
      found.push(JSON.stringify({ seed, words, expected, received }));
      break;
    }
    for (const { redis } of pairs) redis.close();
  }
  return found;
}

/** One connection writes while four others block. Asserts that the same ones get the same replies, and counts the unblocked. */
async function compareBlocking(seed: number, alter = (words: Words) => words): Promise<number> {
  const open = modelledRedis(Date.now);
  const connect = () => ({
    model: open(),
    redis: real!.connect(),
    reply: undefined as Promise<Frame> | undefined,
  });
  const [writer, observer, waiters] = [connect(), connect(), Array.from({ length: 4 }, connect)];
  const { blocking, unblocking } = randomBlocking(seed);
  const blockedInRedis = async () =>
    Number(/blocked_clients:(\d+)/.exec(String(await observer.redis.send(['info', 'clients'])))![1]);
  let unblocked = 0;
  try {
    await expect.poll(blockedInRedis).toBe(0);
    await writer.redis.send(['flushall']);
    for (const { model, redis } of waiters)
      await Promise.all([model, redis.send].map((send) => send(['hello', String(2 + (seed % 2))])));
    for (let step = 0; step < STEPS / 3; step++) {
      const sender = (step % 3 > 0 && waiters.find(({ reply }) => reply === undefined)) || writer;
      const words = sender === writer ? unblocking() : blocking();
      sender.model(alter(words));
      sender.reply = sender.redis.send(words);
      const pending = [writer, ...waiters].filter(({ reply }) => reply !== undefined);
      const served = pending.filter(({ model }) => model() !== undefined);
      const where = `seed ${seed}, step ${step}: ${words.join(' ')}`;
      await expect
        .poll(blockedInRedis, { interval: 1, timeout: 5000, message: where })
        .toBe(pending.length - served.length);
      for (const each of served) {
        expect(each.model(), where).toEqual(await each.reply);
        each.reply = undefined;
        if (each !== sender) unblocked++;
      }
    }
  } finally {
    for (const { redis } of [writer, observer, ...waiters]) redis.close();
  }
  return unblocked;
}

describe.skipIf(!hasRedis70)('compared with redis-server', () => {
  test('the model gives the same replies', async () => {
    expect(await differences(SEEDS)).toEqual([]);
  });

  test('negative control: a model whose PERSIST keeps the expiry is caught', async () => {
    const alter = (words: Words) => (words[0] === 'persist' ? ['exists', words[1]!] : words);
    expect(await differences(4, alter)).not.toEqual([]);
  });

  test('blocked connections are served in the same order', async () => {
    let unblocked = 0;
    for (let seed = 1; seed <= SEEDS / 2; seed++) unblocked += await compareBlocking(seed);
    expect(unblocked).toBeGreaterThan(SEEDS);
  });

  test('negative control: a model whose blocked connections get other items is caught', async () => {
    const alter = (words: Words) => (words[0] === 'lpush' ? words.with(2, 'other') : words);
    await expect(compareBlocking(1, alter)).rejects.toThrow('seed 1, step');
  });

  test('approximate trimming removes the same entries of a long stream', async () => {
    const [model, redis] = [modelledRedis(Date.now)(), real!.connect()];
    for (let i = 0; i < 500; i++)
      for (const words of ['xadd long maxlen ~ 150 1-* a b', `xdel long 1-${i - (i % 7)}`, 'xlen long'])
        expect(model(words.split(' '))).toEqual(await redis.send(words.split(' ')));
    redis.close();
  });
});

test('the random commands include all but those that describe or end a connection, or depend on timing', () => {
  const sent = randomSteps(1, 20_000).flatMap(({ words: [a, b] }) => [a, `${a}|${b}`.toLowerCase()]);
  expect([...COMMANDS.keys()].filter((name) => !sent.includes(name)).join(' ')).toBe(
    'auth quit client|id client|info client|list info time scan dbsize flushdb flushall',
  );
});
