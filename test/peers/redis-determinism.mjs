/**
 * Tests whether a real Redis or Valkey can run deterministically in simulated time. Each row is five starts of the server.
 * The results are in docs/contributing/design-decisions.md.
 *
 *     [FAKETIME_LIBRARY=PATH/libfaketimeMT.so.1] node test/peers/redis-determinism.mjs SERVER [OPTION...]
 *
 * With libfaketime, the clocks of the server stand still until this script moves them.
 */
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';

const STARTS = 5;
const [server, ...options] = process.argv.slice(2);
const names = (length) => Array.from({ length }, (_, i) => `job-${i}`);

async function observe(path, setClock) {
  const [redis, blocked] = [new Redis({ path }), new Redis({ path })];
  await redis.sadd('small', names(10));
  await redis.sadd('large', names(200));
  for (const name of names(10)) await redis.set(name, 1, 'EX', 5);
  const seen = {
    'XADD *': await redis.xadd('events', '*', 'a', 'b'),
    'SMEMBERS of 10': await redis.smembers('small'),
    'SMEMBERS of 200': await redis.smembers('large'),
    'SMEMBERS of 10 in a script': await redis.eval("return redis.call('smembers', 'small')", 0),
    KEYS: await redis.keys('*'),
    SCAN: await redis.scan(0),
    SPOP: await redis.spop('large'),
  };
  const popped = blocked.bzpopmin('none', 5).then(Boolean, Boolean);
  await sleep(50);
  setClock(10);
  seen['a key expires when the clock moves'] = (await redis.get('job-0')) === null;
  seen['BZPOPMIN has timed out'] = await Promise.race([popped.then(() => true), sleep(300, false)]);
  seen['the key has expired 300 real ms later'] = (await redis.get('job-0')) === null;
  seen['the server reads the clock of the processor'] = !/monotonic_clock:POSIX/.test(await redis.info());
  for (const client of [redis, blocked]) client.disconnect();
  return seen;
}

async function start() {
  const cwd = mkdtempSync(join(tmpdir(), 'foretell-redis-'));
  const [path, clock] = [join(cwd, 'socket'), join(cwd, 'clock')];
  const setClock = (seconds) => {
    writeFileSync(`${clock}.new`, `2025-01-01 00:00:${String(seconds).padStart(2, '0')}`);
    renameSync(`${clock}.new`, clock);
  };
  setClock(0);
  const { PATH, FAKETIME_LIBRARY: LD_PRELOAD } = process.env;
  const env = {
    PATH,
    LD_PRELOAD,
    FAKETIME_TIMESTAMP_FILE: clock,
    FAKETIME_NO_CACHE: '1',
    FAKERANDOM_SEED: '1',
  };
  const args = ['--port', '0', '--unixsocket', path, '--save', '', ...options];
  const child = spawn(server, args, { cwd, env, stdio: ['ignore', 'ignore', 'inherit'] });
  try {
    for (let i = 0; i < 40 && !existsSync(path); i++) await sleep(50);
    return existsSync(path) ? await observe(path, setClock) : { 'the server starts within 2 s': false };
  } finally {
    child.kill('SIGKILL');
    rmSync(cwd, { recursive: true });
  }
}

const runs = [];
while (runs.length < STARTS) runs.push(await start());
for (const [name, first] of Object.entries(runs[0])) {
  const { size } = new Set(runs.map((run) => JSON.stringify(run[name])));
  console.log(
    `${name}: ${size > 1 ? `${size} different results` : typeof first === 'boolean' ? first : 'the same'}`,
  );
}
