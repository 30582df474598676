#!/usr/bin/env bash
# MongoDB 8.3: one paused secondary of three stops all majority writes for 18 s, though a majority is well
#
# Guess:   three members, one secondary freezes (a suspended machine, a stuck disk). Two of three are a majority,
#          so writes with `w: majority` go on at once.
# Instead: that depends on which secondary. If the healthy one copies from the frozen one, majority writes wait
#          for about 18 s (17.7 to 19.8 s in seven runs; 68 s in one, cause not found). Then each takes up to 2 s for
#          another 15 s or so. Majority reads are as old as the wait, and change streams are silent. Writes with
#          `w: 1` notice nothing.
# Why:     a secondary may copy from another one ("chaining", on by default). With the primary in another data
#          centre, one clean restart of a secondary was enough for that. It gives up the frozen source only after
#          several time limits in a row. Then it copies from the primary, but its reports "I have it" still go to
#          the frozen one until that times out as well (seen in its log). The primary meanwhile learns of them from heartbeats only, one each 2 s (I suppose, from the 2 s).
#          A killed secondary is noticed at once, as its connections close: 0.3 s.
# Version: mongodb 8.3.7 (conda-forge), mongodb driver 7.10.1 (npm)
# Design:  count on 20 to 40 s, not on 0 s, or forbid chaining (`settings.chainingAllowed: false`). In a model, let
#          acknowledgements travel along the tree of copying, not straight to the primary.
set -euo pipefail
for tool in micromamba node npm; do command -v "$tool" >/dev/null || { echo "missing: $tool"; exit 2; }; done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
micromamba create -y -q -p "$work/env" -c conda-forge mongodb=8.3.7 >/dev/null
cd "$work"; echo '{"private":true}' >package.json; npm install --silent --no-fund --no-audit mongodb@7.10.1

cat >run.js <<'JS'
const net = require('net');
const fs = require('fs');
const { spawn } = require('child_process');
const { MongoClient } = require('mongodb');
const sleep = (ms) => new Promise((r) => setTimeout(r, ms));
const servers = [];
process.on('exit', () => servers.forEach((s) => s.kill('SIGKILL')));
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(2));
const listen = (onConnection) =>
  new Promise((r) => { const s = net.createServer(onConnection).listen(0, '127.0.0.1', () => r(s)); });

// The others reach the primary through this: 15 ms each way, as from another data centre.
const farAway = (port) => (a) => {
  const b = net.connect(port, '127.0.0.1');
  for (const [from, to] of [[a, b], [b, a]]) {
    from.on('data', (data) => setTimeout(() => to.destroyed || to.write(data), 15));
    from.on('error', () => {}).on('close', () => setTimeout(() => to.destroy(), 15));
  }
};

(async () => {
  const ports = [];
  const startServer = (i) => {
    const options = ['--replSet', 'r', '--bind_ip', '127.0.0.1', '--port', ports[i], '--dbpath', `db${i}`];
    servers[i] = spawn('env/bin/mongod', [...options, '--wiredTigerCacheSizeGB', '0.25'], { stdio: 'ignore' });
  };
  for (let i = 0; i < 3; i++) {
    const s = await listen();
    ports.push(s.address().port);
    await new Promise((r) => s.close(r));
    fs.mkdirSync(`db${i}`);
    startServer(i);
  }
  const hosts = [(await listen(farAway(ports[0]))).address().port, ports[1], ports[2]].map((p) => `127.0.0.1:${p}`);
  const client = new MongoClient(`mongodb://127.0.0.1:${ports[0]}/?directConnection=true`);
  const admin = client.db('admin');
  const members = hosts.map((host, i) => ({ _id: i, host, priority: i ? 1 : 2 }));
  while (!(await admin.command({ replSetInitiate: { _id: 'r', members } }).catch(() => 0))) await sleep(500);
  while (!(await admin.command({ hello: 1 })).isWritablePrimary) await sleep(500);
  const { version } = await admin.command({ buildInfo: 1 });

  const items = client.db('test').collection('items');
  const write = async (w) => {
    const start = Date.now();
    await items.insertOne({ start }, { writeConcern: { w } });
    return Date.now() - start;
  };
  let slowest = 0; // of the writes with w: 1
  (async () => { for (;; await sleep(50)) slowest = Math.max(slowest, await write(1)); })();

  // Pause the last secondary and write with w: majority all the while.
  const pause = async (seconds) => {
    const times = [];
    slowest = 0;
    servers[2].kill('SIGSTOP');
    for (const end = Date.now() + seconds * 1e3; Date.now() < end; await sleep(50)) times.push(await write('majority'));
    servers[2].kill('SIGCONT');
    return times;
  };
  const copiesFrom = async (i) => (await admin.command({ replSetGetStatus: 1 })).members[i].syncSourceHost;
  const until = async (test) => {
    for (let i = 0; !(await test()); i++, await sleep(500)) if (i > 80) throw new Error(`never: ${test}`);
  };

  await until(async () => (await copiesFrom(1)) === hosts[0] && (await copiesFrom(2)) === hosts[0]);
  console.log(`MongoDB ${version}, primary A is 15 ms away from the secondaries B and C`);
  const control = await pause(8);
  console.log(`C paused, both copy from A:    slowest majority write ${Math.max(...control)} ms`);

  await until(async () => (await copiesFrom(2)) === hosts[0]);
  servers[1].kill('SIGTERM');
  await new Promise((r) => servers[1].on('exit', r));
  startServer(1);
  await until(async () => (await copiesFrom(1)) === hosts[2]);
  const times = await pause(42);
  console.log(`B restarted, now copies from C. C paused: slowest majority write ${Math.max(...times)} ms, w:1 ${slowest} ms`);
  console.log(`majority writes over 1 s, in ms: ${times.filter((t) => t > 1000).join(' ')}`);
  const same = Math.max(...times) > 8000 && Math.max(...control) < 5000;
  console.log(same ? 'as described' : 'CHANGED');
  process.exit(same ? 0 : 1);
})();
JS
node run.js
