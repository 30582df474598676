#!/usr/bin/env bash
# ioredis 5.11.1: one INCRBY, or one `consume` of rate-limiter-flexible 11.7.1, counts twice if its reply is lost
#
# Guess:   a call whose connection breaks is rejected, and a call that succeeds was executed once.
# Instead: the call succeeds, and Redis has executed it twice. A limiter with one point refuses the very first request.
# Why:     after a reconnect, ioredis sends all unanswered commands again, whether or not they are idempotent.
#          The option `autoResendUnfulfilledCommands` is documented, and is on by default.
# Version: ioredis 5.11.1, rate-limiter-flexible 11.7.1 (npm), Redis 7.0.15. Hunts of scenarios/programs/ioredis.yaml
#          and test/campaigns/redis/rate-limiter-flexible.yaml find this.
# Output:  resend true:  INCRBY 1 returns 2, and Redis has 2; the first consume is refused, and Redis has 2
#          resend false: INCRBY 1 times out, and Redis has 1; the first consume times out, and Redis has 1
# Design:  turn the option off for counters, and set `commandTimeout`, which then ends the unanswered calls.
set -euo pipefail
for tool in node npm redis-server; do command -v "$tool" >/dev/null || { echo "missing: $tool"; exit 2; }; done
work=$(mktemp -d)
trap 'kill "${redis:-}" 2>/dev/null || true; rm -rf "$work"' EXIT
cd "$work"
npm install --silent --no-audit --no-fund --prefix . ioredis@5.11.1 rate-limiter-flexible@11.7.1
redis-server --version
redis-server --port 0 --unixsocket redis.sock --save '' >redis.log &
redis=$!
for _ in {1..100}; do [ -S redis.sock ] || sleep 0.1; done

cat >run.mjs <<'JS'
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { Redis } from 'ioredis';
import { RateLimiterRedis, RateLimiterRes } from 'rate-limiter-flexible';

// The proxy closes the connection in place of one reply.
let dropsNextReply = false;
const proxy = createServer((client) => {
  const server = connect('redis.sock');
  client.on('error', () => {}).pipe(server);
  server.on('data', (reply) => {
    if (dropsNextReply) client.destroy();
    else client.write(reply);
    dropsNextReply = false;
  });
}).listen(0, '127.0.0.1');
await once(proxy, 'listening');
const direct = new Redis({ path: 'redis.sock' });

async function withLostReply(resend, key, call) {
  const options = resend ? {} : { autoResendUnfulfilledCommands: false };
  const redis = new Redis(proxy.address().port, '127.0.0.1', { commandTimeout: 2000, ...options });
  await once(redis, 'ready');
  await direct.flushall();
  dropsNextReply = true;
  const outcome = await call(redis).catch((error) => {
    if (error instanceof RateLimiterRes) return 'is refused';
    return /timed out/.test(error.message) ? 'times out' : error.message;
  });
  return `${outcome}, and Redis has ${await direct.get(key)}`;
}

const incrby = async (redis) => `returns ${await redis.incrby('n', 1)}`;
const consume = (storeClient) =>
  new RateLimiterRedis({ storeClient, points: 1, duration: 60 }).consume('user').then(() => 'is admitted');
const seen = [];
for (const resend of [true, false]) {
  const [a, b] = [await withLostReply(resend, 'n', incrby), await withLostReply(resend, 'rlflx:user', consume)];
  console.log(`resend ${resend}: INCRBY 1 ${a}; the first consume ${b}`);
  seen.push(a, b);
}
const timedOut = 'times out, and Redis has 1';
const same = seen.join() === ['returns 2, and Redis has 2', 'is refused, and Redis has 2', timedOut, timedOut].join();
console.log(same ? 'as described' : 'CHANGED');
process.exit(same ? 0 : 1);
JS
node run.mjs
