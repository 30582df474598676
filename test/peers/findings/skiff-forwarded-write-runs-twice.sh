#!/usr/bin/env bash
# skiff 1.10.0: a write that has succeeded takes effect again, and replaces a later one
#
# Guess:   after two successful writes in a row, the key has the second value. The caller has retried nothing.
# Instead: if the first write was delayed on its way from a follower to the leader, the first value can come back.
# Why:     the follower forwards the write again in the next term. The first copy has no term and is not recognised as a
#          duplicate, so its receiver executes it if it is the leader again when the copy arrives.
# Version: skiff 1.10.0, with memdown 1.4.1 in place of leveldown (npm)
# Output:  the delayed messages are lost: both writes succeed, and the cluster returns second
#          the delayed messages arrive: both writes succeed, and the cluster returns first
# Design:  give each command an identifier, and ignore duplicates, as section 8 of the Raft paper describes.
set -euo pipefail
for tool in node npm; do command -v "$tool" >/dev/null || { echo "missing: $tool"; exit 2; }; done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
echo '{ "overrides": { "leveldown": "npm:memdown@1.4.1" } }' >package.json
npm install --silent --no-audit --no-fund --ignore-scripts --prefix . skiff@1.10.0

cat >run.mjs <<'JS'
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import Skiff from 'skiff';

async function trial(arrives, port) {
  const addresses = [0, 1, 2].map((i) => `/ip4/127.0.0.1/tcp/${port + i}`);
  const delayed = [];
  let isSlow = () => false;
  const nodes = addresses.map((address) => {
    const node = Skiff(address, { peers: addresses.filter((each) => each !== address) });
    // Requests are delayed where they arrive from the network.
    const receive = node._dispatcher.write.bind(node._dispatcher);
    node._dispatcher.write = (message) =>
      message.type === 'request' && isSlow(String(message.from), address) ? delayed.push(() => receive(message)) : receive(message);
    const db = node.levelup();
    node.start(() => {});
    return { address, node, put: promisify(db.put.bind(db)), get: promisify(db.get.bind(db)) };
  });
  async function elect(winner) {
    for (const other of nodes) if (other !== winner) other.node.weaken(1000);
    while (!winner.node.is('leader')) await sleep(10);
    await sleep(200);
  }
  const [a, b, c] = nodes;
  await sleep(1500);
  await elect(a);
  await sleep(1500);
  isSlow = (from, to) => from === c.address && to === a.address;
  const first = c.put('key', 'first');
  await elect(b);
  await Promise.all([first, c.put('other', 'traffic')]);
  await b.put('key', 'second');
  await sleep(1500);
  await elect(a);
  if (arrives) for (const deliver of delayed) deliver();
  await sleep(300);
  const value = await a.get('key');
  console.log(`the delayed messages ${arrives ? 'arrive' : 'are lost'}: both writes succeed, and the cluster returns ${value}`);
  return value;
}

const same = [await trial(false, 19490), await trial(true, 19493)].join() === 'second,first';
console.log(same ? 'as described' : 'CHANGED');
process.exit(same ? 0 : 1);
JS
timeout 60 node run.mjs
