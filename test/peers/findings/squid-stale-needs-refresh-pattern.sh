#!/usr/bin/env bash
# Squid 5.7: stale-if-error works only for URLs that some refresh_pattern matches
#
# Guess:   `refresh_pattern . 0 20% 4320` states the default, and concerns only responses without max-age.
# Instead: without that line, a page with `max-age=1, stale-if-error=600` gives way to the first 503. With it, Squid
#          serves the old page, even one that has no stale-if-error.
# Why:     as seen from outside: the limit `max_stale` (one week) applies only through a pattern, and is zero without one.
# Version: Squid 5.7 (Debian 12, 5.7-2+deb12u6). Newer versions were not tried.
# Design:  keep a pattern for all URLs in a minimal configuration, and send must-revalidate where old pages do harm.
set -euo pipefail
for tool in apt-get dpkg-deb node; do command -v $tool >/dev/null || { echo "missing: $tool"; exit 2; }; done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
apt-get download -qq squid=5.7-2+deb12u6 squid-langpack=20220130-1 libecap3=1.0.1-3.4 libltdl7=2.4.7-7~deb12u1 \
  libnetfilter-conntrack3=1.0.9-3 libnfnetlink0=1.0.2-2 2>apt.log ||
  { cat apt.log; echo "needs Debian 12, after apt-get update"; exit 2; }
for package in *.deb; do dpkg-deb -x "$package" .; done
export LD_LIBRARY_PATH=$(echo "$work"/usr/lib/*-linux-gnu)

cat >run.mjs <<'JS'
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import http from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

async function outage(pattern, n) {
  let status = 200;
  const origin = http.createServer(({ url }, response) =>
    response.writeHead(status, { 'cache-control': url === '/with' ? 'max-age=1, stale-if-error=600' : 'max-age=1' }).end('page'));
  await once(origin.listen(0, '127.0.0.1'), 'listening');
  const port = 23_128 + n;
  writeFileSync(`${n}.conf`, `http_port 127.0.0.1:${port} accel
cache_peer 127.0.0.1 parent ${origin.address().port} 0 no-query no-digest originserver
http_access allow all
${pattern}
pid_filename none
access_log none
cache_log /dev/null
mime_table /dev/null
icon_directory ${process.cwd()}
error_directory ${process.cwd()}/usr/share/squid-langpack/en
unlinkd_program /bin/true
logfile_daemon /bin/true
pinger_enable off
shutdown_lifetime 0 seconds
`);
  const squid = spawn('usr/sbin/squid', ['-N', '-n', `finding${n}`, '-f', `${n}.conf`], { stdio: 'inherit' });
  process.on('exit', () => squid.kill());
  const get = (path) =>
    new Promise((done) =>
      http.get({ host: '127.0.0.1', port, path, agent: false }, (response) => done(response.resume().statusCode)).on('error', () => done(0)));
  for (let i = 0; i < 30 && (await get('/with')) !== 200; i++) await sleep(1000);
  await get('/without');
  status = 503;
  await sleep(4000);
  return { pattern, with: await get('/with'), without: await get('/without') };
}

const rows = await Promise.all(['', 'refresh_pattern . 0 20% 4320'].map(outage));
console.log('Status of an expired page, with and without stale-if-error, while the origin answers 503:');
console.table(rows);
process.exit(rows.map((row) => [row.with, row.without]).join() === '503,503,200,200' ? 0 : 1);
JS
node run.mjs
