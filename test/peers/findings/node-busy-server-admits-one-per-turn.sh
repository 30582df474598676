#!/usr/bin/env bash
# Node.js 20 and 26: a busy HTTP server answers its open connections promptly, while new ones wait many times as long
#
# Guess:   the event loop is roughly one FIFO queue. A new connection waits longer than an open one, for the turn in which it is accepted.
# Instead: the server accepts one connection in each turn of the loop, and each turn serves all open connections. The last of
#          20 new clients waits for 20 turns. Node.js 18 accepts all in one turn.
# Why:     since version 1.45, libuv calls accept once for each time that the listening socket is ready.
# Version: Node.js 18.20.8, 20.20.2 and 26.15.1 (npm package node).
# Output:  Node.js 18.20.8, libuv 1.44.2: open connections at most 223 ms, new ones 330 ms
#          Node.js 20.20.2, libuv 1.46.0: open connections at most 217 ms, new ones 2478 ms
#          Node.js 26.15.1, libuv 1.52.1: open connections at most 217 ms, new ones 2379 ms
# Design:  near saturation, the tail latency is that of the requests for which a proxy opens a connection, and the server's own
#          timers do not show it. Keep enough idle connections, or limit the connections at the proxy, so that requests queue there.
set -euo pipefail
for tool in node npm; do command -v "$tool" >/dev/null || { echo "missing: $tool"; exit 2; }; done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
npm install --silent --no-audit --no-fund --prefix . node18@npm:node@18.20.8 node20@npm:node@20.20.2 node26@npm:node@26.15.1

cat >server.cjs <<'JS'
const server = require('node:http').createServer((_, response) => {
  for (const end = performance.now() + 5; performance.now() < end; );
  response.end();
});
server.listen(0, '127.0.0.1', () => process.send({ port: server.address().port, ...process.versions }));
process.on('disconnect', () => process.exit());
JS

cat >run.mjs <<'JS'
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { Agent, get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const twenty = (start) => Promise.all(Array.from({ length: 20 }, start));

async function ratioOf(major) {
  const server = fork('server.cjs', { execPath: `node_modules/node${major}/bin/node` });
  const [{ port, node, uv }] = await once(server, 'message');
  const timed = (agent, began = performance.now()) =>
    new Promise((resolve) =>
      get({ host: '127.0.0.1', port, agent }, (response) => response.resume().on('end', () => resolve(performance.now() - began))),
    );
  let isRunning = true;
  const latencies = [];
  const load = twenty(async () => {
    for (const agent = new Agent({ keepAlive: true }); isRunning; ) latencies.push(await timed(agent));
  });
  await sleep(3000);
  latencies.length = 0;
  const fresh = Math.max(...(await twenty(() => timed(false))));
  isRunning = false;
  await load;
  server.disconnect();
  const open = Math.max(...latencies);
  console.log(`Node.js ${node}, libuv ${uv}: open connections at most ${Math.round(open)} ms, new ones ${Math.round(fresh)} ms`);
  return fresh / open;
}

const ratios = [await ratioOf(18), await ratioOf(20), await ratioOf(26)];
const same = ratios[0] < 3 && ratios[1] > 5 && ratios[2] > 5;
console.log(same ? 'as described' : 'CHANGED');
process.exit(same ? 0 : 1);
JS
node run.mjs
