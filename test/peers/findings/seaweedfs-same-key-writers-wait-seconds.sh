#!/usr/bin/env bash
# SeaweedFS 4.18: clients that put the same S3 object at the same moment wait up to 27 s, on an idle server
#
# Guess:   a put takes some milliseconds. If eight clients put one object at once, the last writer wins, as on S3,
#          and all are done within a fraction of a second.
# Instead: some are done in milliseconds, the others after 2, 4.5, 7.8, 12.2, 18.2 or 26.8 s. Eight different
#          objects: all in milliseconds. A client with a time limit of 5 s and a retry adds itself to the crowd again.
# Why:     each put takes a lock on the object's name for some milliseconds. Who finds it taken is not queued but
#          sleeps: 2 s, then 2.5, 3.3, 4.4, 6.1, 8.6 s (1 s in `AttemptToLock`, and 1 s growing by half in `RetryUntil`;
#          weed/cluster/lock_client.go and weed/util/retry.go at 4.18). The lock is free nearly all that time.
#          Upstream took out the growing sleep in May 2026 (pull request 9590) and moved puts off this lock (9631,
#          9635). conda-forge's newest is still 4.18; I have not run a later one.
# Version: seaweedfs 4.18 (conda-forge)
# Design:  give each writer a name of its own (a "latest" or "status" object that all write is the bad case). In a
#          model of a lock, the sleep between two looks matters more than the time for which the lock is held.
set -euo pipefail
for tool in micromamba node; do command -v "$tool" >/dev/null || { echo "missing: $tool"; exit 2; }; done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
micromamba create -y -q -p "$work/env" -c conda-forge seaweedfs=4.18 >/dev/null
cd "$work"
echo '{"identities":[{"name":"anonymous","actions":["Admin","Read","Write","List"]}]}' >s3.json

cat >run.js <<'JS'
const fs = require('fs');
const net = require('net');
const { spawn, execFileSync } = require('child_process');
const sleep = (ms) => new Promise((r) => setTimeout(r, ms));

(async () => {
  const sockets = Array.from({ length: 8 }, () => net.createServer().listen(0, '127.0.0.1'));
  await sleep(100);
  const ports = sockets.map((s) => s.address().port);
  await Promise.all(sockets.map((s) => new Promise((r) => s.close(r))));
  const names = ['master', 'volume', 'filer', 's3'].flatMap((name) => [`${name}.port`, `${name}.port.grpc`]);
  const options = names.map((name, i) => `-${name}=${ports[i]}`);
  const fixed = ['-ip=127.0.0.1', '-dir=.', '-filer', '-s3', '-s3.config=s3.json', '-s3.port.iceberg=0'];
  const server = spawn('env/bin/weed', ['server', ...fixed, ...options], { stdio: 'ignore' });
  process.on('exit', () => {
    server.kill('SIGKILL');
    const left = fs.readdirSync('/tmp').filter((f) => ports.some((p) => f.startsWith('seaweedfs-') && f.endsWith(`-${p}.sock`)));
    left.forEach((f) => fs.rmSync(`/tmp/${f}`));
  });
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(2));

  const url = `http://127.0.0.1:${ports[6]}/finding`;
  const put = async (path, body) => {
    const start = Date.now();
    const answer = await fetch(url + path, { method: 'PUT', body });
    const text = await answer.text();
    if (!answer.ok) throw new Error(`status ${answer.status}: ${text}`);
    return Date.now() - start;
  };
  const retry = async (f) => {
    for (let i = 0; ; i++) {
      try { return await f(); } catch (e) { if (i > 100) throw e; await sleep(300); }
    }
  };
  await retry(() => put(''));
  await retry(() => put('/first', 'x')); // the first one has to wait for a volume

  console.log(`SeaweedFS, ${execFileSync('env/bin/weed', ['version'], { encoding: 'utf8' }).match(/version .*/)[0]}`);
  const clients = [0, 1, 2, 3, 4, 5, 6, 7];
  const round = async (path) => (await Promise.all(clients.map((i) => put(path(i), `${i}`)))).sort((a, b) => a - b);
  await retry(() => round((i) => `/warm-${i}`));
  const slowest = { own: 0, same: 0 };
  for (let n = 1; n <= 4; n++) {
    const own = await round((i) => `/own-${n}-${i}`);
    const same = await round(() => `/same-${n}`);
    console.log(`eight puts at once, in ms: own objects ${own.join(' ')}; the same object ${same.join(' ')}`);
    slowest.own = Math.max(slowest.own, own[7]);
    slowest.same = Math.max(slowest.same, same[7]);
  }
  const same = slowest.same > 1900 && slowest.own < slowest.same / 2;
  console.log(same ? 'as described' : 'CHANGED');
  process.exit(same ? 0 : 1);
})();
JS
node run.js
