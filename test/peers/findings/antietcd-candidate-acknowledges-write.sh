#!/usr/bin/env bash
# antietcd 1.3.1: a node that is not the leader acknowledges a write without replicating it, and the write is lost
#
# Guess:   with `stale_read` off and a data file, the store is strictly serializable. Late messages can make a write
#          fail, but cannot undo one that has succeeded.
# Instead: if a follower receives the leader's snapshot together with the next request for votes, a write that was waiting
#          at that follower succeeds. Afterwards, all three nodes return the old value. No node stops, and no message is lost.
# Why:     the follower saves the snapshot, and then releases the waiting requests, although it has become a candidate
#          in the meantime. Only a follower forwards a write, and only a leader replicates it, so it stays local.
# Version: antietcd 1.3.1 (npm)
# Output:  the snapshot arrives before the next election: the write succeeds, and the nodes return new,new,new
#          the snapshot arrives after the next election: the write succeeds, and the nodes return old,old,old
# Design:  check the role and the term again after each `await`.
set -euo pipefail
for tool in node npm; do command -v "$tool" >/dev/null || { echo "missing: $tool"; exit 2; }; done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
npm install --silent --no-audit --no-fund --ignore-scripts --prefix . antietcd@1.3.1 ws@8

cat >run.mjs <<'JS'
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import AntiEtcd from 'antietcd';
import { WebSocket, WebSocketServer } from 'ws';

const IDS = ['a', 'b', 'c'];
const until = async (test) => { while (!test()) await sleep(5); };

// A proxy in front of each node can hold back the messages to that node, from the first one that `holdsFrom` accepts.
const nodes = IDS.map((id, i) => ({ id, port: 23790 + i, held: [], holdsFrom: undefined }));
const cluster = {};
for (const node of nodes) {
  const proxy = new WebSocketServer({ host: '127.0.0.1', port: 0 }).on('connection', async (near) => {
    near.pause();
    await until(() => node.store.server?.listening);
    const far = new WebSocket(`ws://127.0.0.1:${node.port}`).on('open', () => near.resume());
    far.on('message', (data) => near.send(data));
    near.on('message', (data) => {
      const message = JSON.parse(data);
      if (node.held.length > 0 || node.holdsFrom?.(message)) node.held.push({ message, send: () => far.send(data) });
      else far.send(data);
    });
  });
  await once(proxy, 'listening');
  cluster[node.id] = `http://127.0.0.1:${proxy.address().port}`;
}
function release(node, holdsFrom) {
  for (const { send } of node.held.splice(0)) send();
  node.holdsFrom = holdsFrom;
}

// Node c is slow to start an election, so that another node does.
for (const node of nodes) {
  const timeouts = { election_timeout: node.id === 'c' ? 60_000 : 1000, heartbeat_timeout: 100 };
  const own = { node_id: node.id, ip: '127.0.0.1', port: node.port, data: `${node.id}.gz`, leader_priority: node.id === 'c' ? 1 : 2 };
  node.store = new AntiEtcd({ ...own, ...timeouts, cluster, cluster_key: 'key', stale_read: false, use_base64: false });
}
await Promise.all(nodes.map(({ store }) => store.start()));
const [a, , c] = nodes;
const election = () => until(() => c.held.some(({ message }) => message.raft?.type === 'vote_request'));

async function trial(key, isLate) {
  await sleep(5000);
  await a.store.put({ key, value: 'old' });
  await sleep(200);
  // A leader that misses a follower starts an election, after which it sends a snapshot.
  c.holdsFrom = () => true;
  await election();
  release(c, (message) => message.load);
  await until(() => c.held.length > 0);
  const write = c.store.put({ key, value: 'new' }).then(() => 'succeeds', () => 'fails');
  if (isLate) await election();
  await sleep(200);
  release(c, () => isLate);
  await sleep(300);
  release(c);
  const outcome = await write;
  await sleep(3000);
  const values = await Promise.all(nodes.map(async ({ store }) => (await store.range({ key })).kvs[0].value));
  console.log(`the snapshot arrives ${isLate ? 'after' : 'before'} the next election: the write ${outcome}, and the nodes return ${values}`);
  return `${outcome} ${values}`;
}

const same = `${await trial('x', false)}; ${await trial('y', true)}` === 'succeeds new,new,new; succeeds old,old,old';
console.log(same ? 'as described' : 'CHANGED');
process.exit(same ? 0 : 1);
JS
timeout 60 node run.mjs
