#!/usr/bin/env bash
# HAProxy 2.6: with `maxconn` and round robin, the backup server gets no request as long as requests keep coming
#
# Guess:   when checks mark the only primary DOWN, the healthy `backup` takes over. A `maxconn` that normal traffic
#          never reaches has nothing to do with that.
# Instead: HAProxy logs "Running on backup", but every request waits for `timeout queue` and gets 503, while the backup
#          is idle. Ten requests a second are enough. The backup takes over once traffic has paused for `timeout queue`.
# Why:     as seen from outside: until checks notice the death, each request holds a slot of the dead server while it
#          retries, so the slots fill and a queue forms. Round robin puts a new request behind an existing queue without
#          picking a server. A server takes from the queue when it finishes a request or comes UP, and the backup does
#          neither. `static-rr` and `first` did the same; `leastconn` and `random` did not.
# Version: HAProxy 2.6.12 (Debian 12, 2.6.12-1+deb12u4). Newer versions were not tried.
# Design:  use `balance leastconn` where `maxconn` meets `backup`, and test a failover under steady traffic.
set -euo pipefail
for tool in apt-get dpkg-deb node; do command -v $tool >/dev/null || { echo "missing: $tool"; exit 2; }; done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
apt-get download -qq haproxy=2.6.12-1+deb12u4 liblua5.3-0=5.3.6-2 libopentracing-c-wrapper0=1.1.3-3+b1 libopentracing1=1.6.0-4 2>apt.log ||
  { cat apt.log; echo "needs Debian 12, after apt-get update"; exit 2; }
for package in *.deb; do dpkg-deb -x "$package" .; done
export LD_LIBRARY_PATH=$(echo "$work"/usr/lib/*-linux-gnu)

cat >run.mjs <<'JS'
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import http from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

async function server() {
  const made = http.createServer((_, response) => response.end()).listen(0, '127.0.0.1');
  await once(made, 'listening');
  return made;
}

async function failover([balance, limit], n) {
  const [primary, backup] = [await server(), await server()];
  const socketPath = `${process.cwd()}/${n}.sock`;
  writeFileSync(`${n}.cfg`, `global
  maxconn 400
listen web
  mode http
  bind ${socketPath}
  timeout connect 5s
  timeout queue 5s
  timeout client 50s
  timeout server 50s
  option redispatch
  balance ${balance}
  server primary 127.0.0.1:${primary.address().port} check ${limit}
  server spare 127.0.0.1:${backup.address().port} check backup
`);
  const haproxy = spawn('usr/sbin/haproxy', ['-db', '-f', `${n}.cfg`]);
  process.on('exit', () => haproxy.kill());
  let log = '';
  haproxy.stderr.on('data', (text) => (log += text));
  const get = () =>
    new Promise((done) =>
      http.get({ socketPath, agent: false }, (response) => done(response.resume().statusCode)).on('error', () => done(0)));
  await sleep(4000);
  if ((await get()) !== 200) throw new Error(`HAProxy did not start: ${log}`);
  primary.close();
  primary.closeAllConnections();
  const sent = [];
  for (let i = 0; i < 400; i++, await sleep(100)) sent.push(get());
  const late = (await Promise.all(sent)).slice(100);
  const served = late.filter((status) => status === 200).length;
  const refused = late.filter((status) => status === 503).length;
  return { balance, limit, 'logs "Running on backup"': log.includes('Running on backup'), served, refused, 'after a pause': await get() };
}

const rows = await Promise.all([['roundrobin', 'maxconn 10'], ['roundrobin', ''], ['leastconn', 'maxconn 10']].map(failover));
console.log('300 requests, from 10 s to 40 s after the primary died:');
console.table(rows);
process.exit(rows.map(({ served }) => served).join() === '0,300,300' && rows[0]['after a pause'] === 200 ? 0 : 1);
JS
node run.mjs
