#!/usr/bin/env bash
# etcd 3.4: a read at a follower with a slow disk takes as long as four or more syncs
#
# Guess:   a read writes nothing, and the other two members form a quorum. A follower whose syncs take 200 ms therefore
#          still reads quickly, or at worst waits for the one sync in progress.
# Instead: it reads quickly only while nobody writes. With 20 writes a second at the leader, to another key, its
#          linearizable reads take about a second. The leader's reads and writes stay fast.
# Why:     as seen from outside: the follower must get a read index from the leader, and apply its log up to that index.
#          Each of these steps waits for a sync, and a read first waits for the batch of reads before it.
# Version: etcd 3.4.23 (Debian 12, 3.4.23-4+b4). Newer versions were not tried.
# Design:  a quorum hides a slow disk only from the clients of the other members. Alert on the sync time of each member,
#          and take a slow one out of the clients' endpoints.
set -euo pipefail
for tool in apt-get dpkg-deb node strace; do command -v $tool >/dev/null || { echo "missing: $tool"; exit 2; }; done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
apt-get download -qq etcd-server=3.4.23-4+b4 2>apt.log || { cat apt.log; echo "needs Debian 12, after apt-get update"; exit 2; }
dpkg-deb -x ./*.deb .

cat >run.mjs <<'JS'
import { spawn } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
const client = (i) => `http://127.0.0.1:${24790 + i}`;
const peer = (i) => `http://127.0.0.1:${24800 + i}`;
const members = [0, 1, 2];
const children = members.map((i) => spawn('usr/bin/etcd', [
  `--name=m${i}`, `--initial-cluster=${members.map((j) => `m${j}=${peer(j)}`)}`,
  `--listen-client-urls=${client(i)}`, `--advertise-client-urls=${client(i)}`,
  `--listen-peer-urls=${peer(i)}`, `--initial-advertise-peer-urls=${peer(i)}`,
], { stdio: 'ignore' }));
process.on('exit', () => children.forEach((child) => child.kill('SIGKILL')));
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(2));

async function post(i, path, body) {
  const response = await fetch(`${client(i)}/v3/${path}`, { method: 'POST', body: JSON.stringify(body) });
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}
async function median(text, send) {
  const times = [];
  for (let i = 0; i < 160; i++) {
    const began = Date.now();
    times.push(send().then(() => Date.now() - began));
    await sleep(50);
  }
  const time = (await Promise.all(times)).sort((a, b) => a - b)[80];
  console.log(`${text}: median ${time} ms`);
  return time;
}
const read = (i) => () => post(i, 'kv/range', { key: btoa('a') });

await sleep(5000);
const states = await Promise.all(members.map((i) => post(i, 'maintenance/status', {})));
const leader = states.findIndex((state) => state.leader === state.header.member_id);
const slow = (leader + 1) % 3;
const delay = ['-e', 'trace=fdatasync,fsync', '-e', 'inject=fdatasync,fsync:delay_enter=200000'];
children.push(spawn('strace', ['-f', ...delay, '-p', children[slow].pid], { stdio: 'ignore' }));
console.log(`etcd ${states[0].version}; each sync of one follower takes 200 ms longer`);
const idle = await median('reads at that follower, without writes', read(slow));
const [busy, ...others] = await Promise.all([
  median('reads at that follower, with writes', read(slow)),
  median('reads at the leader', read(leader)),
  median('writes at the leader', () => post(leader, 'kv/put', { key: btoa('b'), value: btoa('x') })),
]);
const same = busy >= 800 && Math.max(idle, ...others) < 100;
console.log(same ? 'as described' : 'CHANGED, or strace may not attach to processes');
process.exit(same ? 0 : 1);
JS
node run.mjs
