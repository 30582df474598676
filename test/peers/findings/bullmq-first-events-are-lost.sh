#!/usr/bin/env bash
# BullMQ 6.9.0: `QueueEvents` catches up after a reconnect only if it has already received an event
#
# Guess:   the events are in a Redis stream, so a listener that is connected and ready receives those of a short outage later.
# Instead: a listener that has seen no event yet loses them. `waitUntilFinished` times out for a job that has completed.
# Why:     until its first event, the listener reads from `$`, the end of the stream. After the reconnect, `$` is the new end.
# Version: bullmq 6.9.0, ioredis 5.11.1 (npm), Redis 7.0.15. A hunt of test/campaigns/redis/bullmq.yaml finds skipped events.
# Output:  after an earlier job: the job is completed, and the wait succeeds
#          first job:            the job is completed, and the wait times out
#          with lastEventId:     the job is completed, and the wait succeeds
# Design:  pass `lastEventId`. Give `waitUntilFinished` a timeout, and read the state of the job after it.
set -euo pipefail
for tool in node npm redis-server; do command -v "$tool" >/dev/null || { echo "missing: $tool"; exit 2; }; done
work=$(mktemp -d)
trap 'kill "${redis:-}" 2>/dev/null || true; rm -rf "$work"' EXIT
cd "$work"
npm install --silent --no-audit --no-fund --prefix . ioredis@5.11.1 bullmq@6.9.0
redis-server --version
redis-server --port 0 --unixsocket redis.sock --save '' >redis.log &
redis=$!
for _ in {1..100}; do [ -S redis.sock ] || sleep 0.1; done

cat >run.mjs <<'JS'
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Queue, QueueEvents, Worker } from 'bullmq';

async function outage(name, hasEarlierJob, options) {
  // Only the listener connects through the proxy.
  const sockets = [];
  const proxy = createServer((client) => {
    sockets.push(client);
    client.on('error', () => {}).pipe(connect('redis.sock')).pipe(client);
  }).listen(0, '127.0.0.1');
  await once(proxy, 'listening');
  const { port } = proxy.address();
  const connection = { path: 'redis.sock' };
  const queue = new Queue(name, { connection });
  const worker = new Worker(name, () => sleep(500), { connection });
  const events = new QueueEvents(name, { connection: { host: '127.0.0.1', port }, ...options }).on('error', () => {});
  await events.waitUntilReady();
  await sleep(500);
  if (hasEarlierJob) await (await queue.add('earlier', {})).waitUntilFinished(events);
  await sleep(100);

  proxy.close();
  for (const socket of sockets) socket.destroy();
  worker.once('completed', () => proxy.listen(port, '127.0.0.1'));
  const job = await queue.add('job', {});
  const wait = await job.waitUntilFinished(events, 15_000).then(() => 'succeeds', () => 'times out');
  const state = await job.getState();
  console.log(`${name}: the job is ${state}, and the wait ${wait}`);
  // The listener has reconnected, and works.
  await (await queue.add('later', {})).waitUntilFinished(events, 5000);
  return `${state} ${wait}`;
}

const seen = [
  await outage('after an earlier job', true),
  await outage('first job', false),
  await outage('with lastEventId', false, { lastEventId: '0' }),
];
const same = seen.join() === 'completed succeeds,completed times out,completed succeeds';
console.log(same ? 'as described' : 'CHANGED');
process.exit(same ? 0 : 1);
JS
node run.mjs
