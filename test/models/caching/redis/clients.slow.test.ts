/** Client libraries run unchanged on `caching/redis-server`, through expiry, restarts and failovers. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { COMMANDS } from '../../../../models/caching/redis/commands/table.js';
import { programFolder } from '../../../support/programs.js';
import { ROOT } from '../../../support/repository.js';

const { run } = programFolder();

const ioredis = (name: string) => `import { Redis } from '${name}';
  const redis = new Redis({ host: 'cache' }).on('error', () => {});
  const send = (...words) => redis.call(...words);`;
const CLIENTS = {
  'ioredis 5': ioredis('ioredis-5'),
  'ioredis 6': ioredis('ioredis'),
  'node-redis': `import { createClient } from 'redis';
    const redis = await createClient({ url: 'redis://cache:6379' }).on('error', () => {}).connect();
    const send = (...words) => redis.sendCommand(words);`,
};

/** Sends each command, or sleeps for a number of milliseconds. Each script prints one line. */
function sending(
  steps: readonly (string | number | string[])[],
  cache = '',
  faults = '',
  client = CLIENTS['ioredis 6'],
) {
  const code = `${client}
    for (const step of JSON.parse(process.env.STEPS))
      if (typeof step === 'number') await new Promise((resolve) => setTimeout(resolve, step));
      else console.log(String(await send(...(step.split?.(' ') ?? step)).catch((error) => error.message)));`;
  const env = JSON.stringify({ STEPS: JSON.stringify(steps) });
  const file = `client-${client.length}.ts`;
  const scenario = `duration: 5s\nnodes:\n  web: { code: ./${file}, env: ${env} }\n  cache: { model: caching/redis-server, ${cache} }\nfaults: [${faults}]`;
  const isNew = !written.has(file);
  written.add(file);
  return run(scenario, isNew ? { [file]: code } : {});
}
const written = new Set<string>();

test.each(Object.entries(CLIENTS))('%s runs a lock, a transaction and a script', (_, client) => {
  const lock = 'SET lock a NX PX 100';
  const script = ['EVAL', "return redis.call('time')[1] * 1000 .. ''", '0'];
  const { printed } = sending(
    [lock, lock, 100, lock, 'MULTI', 'INCR n', 'HSET h a 1', 'EXEC', script],
    '',
    '',
    client,
  );
  expect(printed).toEqual(['OK', 'null', 'OK', 'OK', 'QUEUED', 'QUEUED', '1,1', '1735689600000']);
});

test('blocking commands time out in simulated time, which also numbers the entries of a stream', () => {
  const { printed, printedAtMs } = sending([
    'BZPOPMIN z 1.5',
    'XREAD BLOCK 500 STREAMS s $',
    'XADD s * a 1',
    'BLPOP l 0',
  ]);
  expect(printed).toEqual(['null', 'null', expect.stringMatching(/^17356896020\d\d-0$/)]);
  expect(printedAtMs.map((ms) => Math.floor(ms / 100))).toEqual([15, 20, 20]);
});

test('a watched key that expires aborts the transaction', () => {
  const { printed } = sending([
    'SET a 1 PX 100',
    'WATCH a',
    200,
    'MULTI',
    'EXEC',
    'SET b 1',
    'SCAN 0 MATCH ?',
    'DBSIZE',
  ]);
  expect(printed.slice(3)).toEqual(['null', 'OK', '0,b', '1']);
});

test.each([
  ['', 'null'],
  ['params: { persistence: true }', '1'],
  ['count: 2', 'null'],
  ['count: 2, params: { failoverAfter: 200ms }', '1'],
])('after a restart with { %s }, a key is %s', (cache, value) => {
  const { printed } = sending(
    ['SET a 1', 3000, 'GET a'],
    cache,
    '{ at: 1s, crash: primary(cache), for: 1s }',
  );
  expect(printed).toEqual(['OK', value]);
});

test('a failover loses the writes that WAIT has not confirmed', () => {
  const steps = ['SET a 1', 'WAIT 1 0', 1100, 'SET b 1', 'WAIT 1 50', 3000, 'MGET a b'];
  const fault = '{ at: 1s, partition: "split(cache/1, cache/2)", for: 1s }';
  expect(sending(steps, 'count: 2, params: { failoverAfter: 200ms }', fault).printed).toEqual([
    'OK',
    '1',
    'OK',
    '0',
    '1,',
  ]);
  expect(sending(steps, 'count: 2', fault).printed.at(-1)).toBe('1,1');
});

test.each([
  ['XGROUP CREATE s g $', 'the command XGROUP'],
  [['EVAL', "pcall(redis.call, 'publish', 'a', 'b')", '0'], 'the command PUBLISH'],
  [['EVAL', 'return cmsgpack.pack(1)', '0'], 'a script that calls cmsgpack.pack'],
])('%j ends the run as inconclusive', (command, name) => {
  const { record, printed } = sending([command]);
  expect(printed).toEqual([]);
  expect(record.stopped).toContain(`cache received ${name}, which is not simulated`);
});

test('modelled clients read and write without a program', () => {
  const { operations } = run(`duration: 1s
nodes: { cache: { model: caching/redis-server, count: 2, params: { persistence: true } } }
clients: { app: { target: cache, arrivals: poisson(20/s), keys: uniform(1) } }
expect: [linearizable(app)]`);
  expect(operations.length).toBeGreaterThan(5);
});

test('the documentation lists the commands', () => {
  const page = readFileSync(`${ROOT}/docs/how-to/run-real-code.md`, 'utf8');
  const table = page.slice(page.indexOf('| Redis commands |')).split('\n\n')[0]!;
  const listed = [...table.matchAll(/`([A-Z_ ]+)`/g)].map(([, name]) =>
    name!.toLowerCase().replace(' ', '|'),
  );
  expect(listed.sort()).toEqual([...COMMANDS.keys()].sort());
});
