#!/usr/bin/env bash
# Varnish 7.1: after one burst of 503s, a page loses grace and request collapsing at each of its next expiries
#
# Guess:   the first cacheable response replaces the hit-for-miss mark that an error left, and all is as before.
# Instead: when that response expires, every client waits and fetches for itself, although the page is within grace.
#          This repeats at about as many expiries as there were concurrent errors, with a healthy backend.
# Why:     as seen from outside: each of several concurrent uncacheable responses leaves a mark of its own for 120 s. A
#          fetch replaces only the mark that its client found, and a mark wins over a page in grace.
# Version: Varnish 7.1.1 (Debian 12, 7.1.1-2+deb12u1), default VCL. Newer versions were not tried.
# Design:  expect stampedes on pages with a short max-age for two minutes after an outage. Abandon a 5xx in background
#          fetches, or give it a short TTL, so that it leaves no mark.
set -euo pipefail
for tool in apt-get dpkg-deb node gcc; do command -v $tool >/dev/null || { echo "missing: $tool"; exit 2; }; done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
apt-get download -qq varnish=7.1.1-2+deb12u1 libjemalloc2=5.3.0-1 2>apt.log ||
  { cat apt.log; echo "needs Debian 12, after apt-get update"; exit 2; }
for package in *.deb; do dpkg-deb -x "$package" .; done
export LD_LIBRARY_PATH=$(echo "$work"/usr/lib/*-linux-gnu)

cat >run.mjs <<'JS'
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import http from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const pages = { '/1': { status: 503, fetches: 0 }, '/5': { status: 503, fetches: 0 } };
const backend = http.createServer(({ url }, response) => {
  if (!(url in pages)) return response.end();
  pages[url].fetches++;
  setTimeout(() => response.writeHead(pages[url].status, { 'cache-control': 'max-age=2' }).end(), 1000);
});
await once(backend.listen(0, '127.0.0.1'), 'listening');
const socketPath = `${process.cwd()}/varnish.sock`;
const varnish = spawn('usr/sbin/varnishd', ['-F', '-j', 'none', '-n', `${process.cwd()}/state`, '-a', socketPath, '-b', `127.0.0.1:${backend.address().port}`]);
const get = (path) =>
  new Promise((done) =>
    http.get({ socketPath, path, agent: false }, (response) => done(response.resume().statusCode)).on('error', () => done(0)));
const burst = (path, clients) => Promise.all(Array.from({ length: clients }, () => get(path)));
for (let i = 0; i < 60 && (await get('/')) !== 200; i++) await sleep(1000);

async function after(errors) {
  const [path, page, fetches] = [`/${errors}`, pages[`/${errors}`], []];
  await burst(path, errors);
  page.status = 200;
  await get(path);
  for (let expiry = 0; expiry < 5; expiry++) {
    page.fetches = 0;
    await sleep(3000);
    await Promise.all([burst(path, 20), sleep(1000)]);
    fetches.push(page.fetches);
  }
  console.log(`${errors} concurrent 503, then a 200. Fetches for 20 clients at the next five expiries: ${fetches.join(' ')}`);
  return fetches.join(' ');
}

const [one, five] = await Promise.all([1, 5].map(after));
varnish.kill();
await once(varnish, 'exit');
process.exit(one === '1 1 1 1 1' && five === '20 20 20 1 1' ? 0 : 1);
JS
node run.mjs
