#!/usr/bin/env bash
# MongoDB 8.3: with an arbiter and a paused secondary, `w: 1` writes are capped at 100 a second
#
# Guess:   primary, secondary, arbiter. The secondary freezes. Majority writes hang, but `w: 1` asks nobody else, so
#          it goes on at full pace.
# Instead: at full pace for a few seconds. Then about 100 writes a second are let through, for as long as the secondary
#          is away, and for 10 s or more after it is back. No error, no warning to the client: it is just slow.
# Why:     "flow control", on by default, slows the primary down when the majority is more than some seconds behind.
#          It means to let a slow secondary catch up, but cannot tell it from one that is gone. An arbiter stores
#          nothing, so one missing secondary already holds the majority back. 100 is the least it goes down to
#          (parameter `flowControlMinTicketsPerSecond`).
# Version: mongodb 8.3.7 (conda-forge), mongodb driver 7.10.1 (npm)
# Design:  do not plan with the full write rate after the loss of a member. Use three members that store data, or
#          take the missing one's vote away. In a model, tie the rate of `w: 1` to the lag of the majority.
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

(async () => {
  const ports = [];
  for (let i = 0; i < 3; i++) {
    const s = net.createServer();
    await new Promise((r) => s.listen(0, '127.0.0.1', r));
    ports.push(s.address().port);
    await new Promise((r) => s.close(r));
    fs.mkdirSync(`db${i}`);
    const options = ['--replSet', 'r', '--bind_ip', '127.0.0.1', '--port', ports[i], '--dbpath', `db${i}`];
    servers.push(spawn('env/bin/mongod', [...options, '--wiredTigerCacheSizeGB', '0.25'], { stdio: 'ignore' }));
  }
  const client = new MongoClient(`mongodb://127.0.0.1:${ports[0]}/?directConnection=true`);
  const admin = client.db('admin');
  const members = ports.map((port, i) => ({ _id: i, host: `127.0.0.1:${port}`, priority: [2, 1, 0][i], arbiterOnly: i === 2 }));
  while (!(await admin.command({ replSetInitiate: { _id: 'r', members } }).catch(() => 0))) await sleep(500);
  while (!(await admin.command({ hello: 1 })).isWritablePrimary) await sleep(500);
  while ((await admin.command({ replSetGetStatus: 1 })).members[1].stateStr !== 'SECONDARY') await sleep(500);
  const { version } = await admin.command({ buildInfo: 1 });
  console.log(`MongoDB ${version}, primary, secondary and arbiter; 16 clients write with w: 1 without a pause`);

  const items = client.db('test').collection('items');
  let written = 0;
  for (let i = 0; i < 16; i++) {
    (async () => { for (;; written++) await items.insertOne({ i }, { writeConcern: { w: 1 } }); })();
  }
  const rates = async (text, seconds) => {
    const list = [];
    for (let i = 0; i < seconds; i++) {
      const before = written;
      await sleep(1000);
      list.push(written - before);
    }
    console.log(`${text}, writes in each second: ${list.join(' ')}`);
    return list;
  };
  const median = (list) => [...list].sort((a, b) => a - b)[list.length >> 1];
  await sleep(8000);
  const healthy = median(await rates('all well', 8));
  servers[1].kill('SIGSTOP');
  const paused = median((await rates('secondary paused', 40)).slice(-20));
  servers[1].kill('SIGCONT');
  await rates('secondary back', 15);
  const same = paused >= 80 && paused <= 120 && healthy > 1.3 * paused;
  console.log(same ? 'as described' : `CHANGED, or this machine is too slow to tell: ${healthy}, then ${paused}`);
  process.exit(same ? 0 : 1);
})();
JS
node run.js
