#!/usr/bin/env bash
# redlock 5.0.0-beta.2: `acquire` succeeds with a lock that has already expired, and that another client holds
#
# Guess:   `acquire` fails if it took longer than the lock lasts, as the description of the Redlock algorithm requires.
# Instead: it returns the lock, with an `expiration` in the past.
# Why:     the library computes the expiration, but does not compare it with the clock after the replies have arrived.
# Version: redlock 5.0.0-beta.2, ioredis 5.11.1 (npm), Redis 7.0.15. A hunt of test/campaigns/redis/redlock.yaml finds this.
# Output:  {"rivalHasLock":true,"isAcquired":true,"isExpired":true}
# Design:  compare `lock.expiration` with the clock after `acquire`. Protect data with fencing tokens.
set -euo pipefail
for tool in node npm redis-server; do command -v "$tool" >/dev/null || { echo "missing: $tool"; exit 2; }; done
work=$(mktemp -d)
trap 'kill "${redis:-}" 2>/dev/null || true; rm -rf "$work"' EXIT
cd "$work"
npm install --silent --no-audit --no-fund --prefix . ioredis@5.11.1 redlock@5.0.0-beta.2
redis-server --version
redis-server --port 0 --unixsocket redis.sock --save '' >redis.log &
redis=$!
for _ in {1..100}; do [ -S redis.sock ] || sleep 0.1; done

cat >run.mjs <<'JS'
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import Redlock from 'redlock';

const LOCK_MS = 500;

// While `held` is a list, the proxy delays the replies.
let held;
const forward = (to) => (data) => (held ? held.push(() => to.write(data)) : to.write(data));
const proxy = createServer((client) => {
  const server = connect('redis.sock');
  client.pipe(server);
  server.on('data', forward(client));
}).listen(0, '127.0.0.1');
await once(proxy, 'listening');
function heal() {
  for (const send of held) send();
  held = undefined;
}
const [far, near] = [new Redis(proxy.address().port, '127.0.0.1'), new Redis({ path: 'redis.sock' })];
await Promise.all([far.ping(), near.ping()]);

const acquire = (redis, key, ms) => new Redlock([redis], { retryCount: 0 }).acquire([key], ms).catch(() => undefined);
await acquire(far, 'loads the script', LOCK_MS);
held = [];
const slow = acquire(far, 'a', LOCK_MS);
await sleep(3 * LOCK_MS);
const rival = await acquire(near, 'a', 10_000);
heal();
const lock = await slow;
const seen = { rivalHasLock: rival !== undefined, isAcquired: lock !== undefined, isExpired: lock?.expiration < Date.now() };
console.log(JSON.stringify(seen));
const same = Object.values(seen).every(Boolean);
console.log(same ? 'as described' : 'CHANGED');
process.exit(same ? 0 : 1);
JS
node run.mjs
