#!/usr/bin/env bash
# skiff 1.10.0: reads that fail at an isolated leader make the cluster lose a later, acknowledged write
#
# Guess:   a write that a majority has committed survives every change of leader, and failed reads have no effect.
# Instead: after five failed reads, the former leader wins the next election without the write, and returns the old value.
# Why:     each read adds an entry to the log. A voter compares only the lengths of the logs, and not the terms of their
#          last entries, as section 5.4.1 of the Raft paper requires.
# Version: skiff 1.10.0, with memdown 1.4.1 in place of leveldown (npm)
# Output:  0 reads at the isolated leader: the cluster returns new
#          5 reads at the isolated leader: the cluster returns old
# Design:  test a Raft library with two partitions in a row, and with requests on the minority side.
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

async function trial(reads, port) {
  const addresses = [0, 1, 2].map((i) => `/ip4/127.0.0.1/tcp/${port + i}`);
  let isolated;
  const nodes = addresses.map((address) => {
    const node = Skiff(address, { peers: addresses.filter((each) => each !== address) });
    // A partition drops messages where they arrive from the network.
    const receive = node._dispatcher.write.bind(node._dispatcher);
    node._dispatcher.write = (message) => [address, String(message.from)].includes(isolated?.address) || receive(message);
    const db = node.levelup();
    node.start(() => {});
    return { address, node, put: promisify(db.put.bind(db)), get: promisify(db.get.bind(db)) };
  });
  const leader = () => sleep(3000).then(() => nodes.find((each) => each !== isolated && each.node.is('leader')) ?? leader());
  async function writeAndIsolate(value) {
    const current = await leader();
    await current.put('key', value);
    await sleep(300);
    isolated = current;
  }
  await writeAndIsolate('old');
  for (let i = 0; i < reads; i++) isolated.get('key').catch(() => {});
  await writeAndIsolate('new');
  const value = await (await leader()).get('key');
  console.log(`${reads} reads at the isolated leader: the cluster returns ${value}`);
  return value;
}

const same = [await trial(0, 19490), await trial(5, 19493)].join() === 'new,old';
console.log(same ? 'as described' : 'CHANGED');
process.exit(same ? 0 : 1);
JS
timeout 60 node run.mjs
