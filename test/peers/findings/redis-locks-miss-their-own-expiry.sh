#!/usr/bin/env bash
# redis-semaphore 5.8.0 and @sesamecare-oss/redlock 1.4.0: a holder that cannot reach Redis is not notified that its lock has expired
#
# Guess:   `isAcquired` turns false, or the signal of `using` is aborted, at the latest when the lock expires unrefreshed.
#          The examples in both READMEs guard the protected work with these flags.
# Instead: three lifetimes of the lock later, the flags still say that it is held, although another client has taken it.
#          The holder's event loop runs normally. The flags change only after Redis has answered again.
# Why:     both libraries detect the loss from the outcome of a refresh, and have no timer for the expiry.
#          By default, ioredis has no timeout for a command.
# Version: redis-semaphore 5.8.0, @sesamecare-oss/redlock 1.4.0, ioredis 5.11.1 (npm), Redis 7.0.15. Hunts of
#          redis-semaphore.yaml and sesamecare-redlock.yaml in test/campaigns/redis find two holders.
# Output:  for each library: {"rivalHasLock":true,"heldWhileCutOff":true,"heldAfterwards":false}
# Design:  also compare a deadline, such as `context.lock.expiration`, with the clock. Protect data with fencing tokens.
set -euo pipefail
for tool in node npm redis-server; do command -v "$tool" >/dev/null || { echo "missing: $tool"; exit 2; }; done
work=$(mktemp -d)
trap 'kill "${redis:-}" 2>/dev/null || true; rm -rf "$work"' EXIT
cd "$work"
npm install --silent --no-audit --no-fund --prefix . ioredis@5.11.1 redis-semaphore@5.8.0 @sesamecare-oss/redlock@1.4.0
redis-server --version
redis-server --port 0 --unixsocket redis.sock --save '' >redis.log &
redis=$!
for _ in {1..100}; do [ -S redis.sock ] || sleep 0.1; done

cat >run.mjs <<'JS'
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redlock } from '@sesamecare-oss/redlock';
import { Redis } from 'ioredis';
import { Mutex } from 'redis-semaphore';

const LOCK_MS = 1000;

// While `held` is a list, the proxy delays all data in both directions.
let held;
const forward = (to) => (data) => (held ? held.push(() => to.write(data)) : to.write(data));
const proxy = createServer((client) => {
  const server = connect('redis.sock');
  client.on('data', forward(server));
  server.on('data', forward(client));
}).listen(0, '127.0.0.1');
await once(proxy, 'listening');
function heal() {
  for (const send of held) send();
  held = undefined;
}
const [far, near] = [new Redis(proxy.address().port, '127.0.0.1'), new Redis({ path: 'redis.sock' })];
await Promise.all([far.ping(), near.ping()]);

const seen = [];
async function cutOff(name, isHeld, rival) {
  held = [];
  await sleep(3 * LOCK_MS);
  const during = { rivalHasLock: await rival(), heldWhileCutOff: isHeld() };
  heal();
  await sleep(LOCK_MS);
  seen.push({ ...during, heldAfterwards: isHeld() });
  console.log(`${name}: ${JSON.stringify(seen.at(-1))}`);
}

const mutex = new Mutex(far, 'a', { lockTimeout: LOCK_MS, onLockLost() {} });
await mutex.acquire();
await cutOff('redis-semaphore', () => mutex.isAcquired, () => new Mutex(near, 'a', { acquireAttemptsLimit: 1 }).tryAcquire());

const redlock = (redis) => new Redlock([redis], { retryCount: 0 });
const rival = () => redlock(near).acquire(['b'], 10_000).then(() => true, () => false);
await redlock(far)
  .using(['b'], LOCK_MS, (signal) => cutOff('@sesamecare-oss/redlock', () => !signal.aborted, rival))
  .catch(() => {}); // The release of a lost lock fails.
const same = seen.length === 2 && seen.every((each) => each.rivalHasLock && each.heldWhileCutOff && !each.heldAfterwards);
console.log(same ? 'as described' : 'CHANGED');
process.exit(same ? 0 : 1);
JS
node run.mjs
