/** The model and a real Redis 7.0 give the same replies to random commands and scripts, in RESP2 and RESP3. */
import { afterAll, describe, expect, test } from 'vitest';
import { COMMANDS } from '../../../../models/caching/redis/commands/table.js';
import { effort } from '../../../support/effort.js';
import { randomSteps, TIMED, UNORDERED } from './random.js';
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
  return text(a) === text(b);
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
      const received = model(alter(words));
      if (agree(words, expected, received)) continue;
      found.push(JSON.stringify({ seed, words, expected, received }));
      break;
    }
    for (const { redis } of pairs) redis.close();
  }
  return found;
}

describe.skipIf(!hasRedis70)('compared with redis-server', () => {
  test('the model gives the same replies', async () => {
    expect(await differences(SEEDS)).toEqual([]);
  });

  test('negative control: a model whose PERSIST keeps the expiry is caught', async () => {
    const alter = (words: Words) => (words[0] === 'persist' ? ['exists', words[1]!] : words);
    expect(await differences(4, alter)).not.toEqual([]);
  });
});

test('the random commands include all but those that describe or end a connection, or depend on timing', () => {
  const sent = randomSteps(1, 5000).flatMap(({ words: [a, b] }) => [a, `${a}|${b}`.toLowerCase()]);
  expect([...COMMANDS.keys()].filter((name) => !sent.includes(name)).join(' ')).toBe(
    'auth quit client|id info time scan dbsize flushdb flushall',
  );
});
