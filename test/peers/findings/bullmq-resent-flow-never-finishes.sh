#!/usr/bin/env bash
# BullMQ 6.9.0: if the reply to `FlowProducer.add` is lost, the parent waits for an optional child that has already failed
#
# Guess:   every job of a flow has an identifier, so sending the flow again changes nothing. With
#          `ignoreDependencyOnFailure`, the parent runs when its other children have completed.
# Instead: `add` succeeds, both children finish, and the parent stays in the state `waiting-children`.
# Why:     ioredis sends the transaction again after the reconnect. BullMQ finds that the child exists and has not
#          completed, so it makes the child a dependency again. The child has already failed, and nothing removes it.
# Version: bullmq 6.9.0, ioredis 5.11.1 (npm), Redis 7.0.15. A hunt of test/campaigns/redis/bullmq.yaml finds this.
# Output:  no fault:              add succeeds; optional failed, required completed, parent completed
#          lost reply:            add succeeds; optional failed, required completed, parent waiting-children
#          lost reply, no resend: add fails; optional failed, required completed, parent completed
# Design:  let an optional child catch its error and complete. Or give the producer `autoResendUnfulfilledCommands: false`
#          and a `commandTimeout`, and look the parent up before adding a flow again.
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
import { FlowProducer, Queue, Worker } from 'bullmq';

// The proxy closes the connection in place of the replies to one transaction.
let dropsNextReply = false;
const proxy = createServer((client) => {
  const server = connect('redis.sock');
  let isBroken = false;
  client.on('error', () => {}).pipe(server);
  server.on('data', (reply) => {
    if (dropsNextReply) [isBroken, dropsNextReply] = [setTimeout(() => client.destroy(), 500), false];
    if (!isBroken) client.write(reply);
  });
}).listen(0, '127.0.0.1');
await once(proxy, 'listening');

async function flow(queueName, isReplyLost, options) {
  const connection = { path: 'redis.sock' };
  const queue = new Queue(queueName, { connection });
  const flows = new FlowProducer({ connection: { host: '127.0.0.1', port: proxy.address().port, ...options } });
  flows.on('error', () => {});
  let outcome;
  // The required child takes longer than the reconnect.
  const run = async ({ name }) => (name === 'optional' ? Promise.reject(new Error('no')) : outcome);
  await Promise.all([flows, new Worker(queueName, run, { connection, concurrency: 2 })].map((each) => each.waitUntilReady()));
  const job = (name, opts, children) => ({ name, queueName, opts: { jobId: name, ...opts }, children });
  dropsNextReply = isReplyLost;
  outcome = flows
    .add(job('parent', {}, [job('optional', { ignoreDependencyOnFailure: true }), job('required')]))
    .then(() => 'succeeds', () => 'fails');
  await outcome;
  await sleep(3000);
  const states = ['optional', 'required', 'parent'].map(async (id) => `${id} ${await queue.getJobState(id)}`);
  const line = `add ${await outcome}; ${(await Promise.all(states)).join(', ')}`;
  console.log(`${queueName}: ${line}`);
  return line;
}

const line = (add, parent) => `add ${add}; optional failed, required completed, parent ${parent}`;
const seen = [
  await flow('no fault', false),
  await flow('lost reply', true),
  await flow('lost reply, no resend', true, { autoResendUnfulfilledCommands: false, commandTimeout: 2000 }),
];
const same = seen.join() === [line('succeeds', 'completed'), line('succeeds', 'waiting-children'), line('fails', 'completed')].join();
console.log(same ? 'as described' : 'CHANGED');
process.exit(same ? 0 : 1);
JS
node run.mjs
