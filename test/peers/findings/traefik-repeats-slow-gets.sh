#!/usr/bin/env bash
# Traefik 3.7: a GET that takes too long for the server is sent to it again and again, though no retries are configured
#
# Guess:   the server closes a connection after its own time limit (1 s here). The client gets 502 after 1 s, and the
#          server has worked on the request once.
# Instead: so it is with a POST. A GET reaches the server 7 times, one after the other, and the client hears of it
#          after 7 s. If others load pages meanwhile, it goes on for as long as the client waits: 20 times in 20 s,
#          and never an answer. If the server's work goes on after the limit, all of them run at once. Traefik's
#          access log has one line for it.
# Why:     Go's HTTP client repeats a GET if a connection that was used before closes without an answer. It takes the
#          next open one, and stops only after a new one (documented at `net/http.Transport`; golang/go issue 48438).
#          Six earlier requests at once had left six open connections; Traefik keeps up to 200.
#          A server process that dies is answered alike: one GET ended 4 of 4 worker processes in turn (3 of 3).
# Version: traefik 3.7.1 (conda-forge). Caddy 2.11.2 did the same (3 of 3); nginx 1.31.1 and 1.29.6 sent the GET once.
#          The server here is Node's with `server.timeout`. Go's with `WriteTimeout` got the GET 7 times, too (3 of 3).
# Design:  give the proxy a shorter limit than the server (`responseHeaderTimeout`; last line of the output), or let the
#          server answer 503 at its limit instead of closing the connection. In a model of such a proxy, repeat a GET
#          for each idle connection, also where no retries are configured.
set -euo pipefail
for tool in micromamba node; do command -v "$tool" >/dev/null || { echo "missing: $tool"; exit 2; }; done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
micromamba create -y -q -p "$work/env" -c conda-forge traefik=3.7.1 >/dev/null
cd "$work"

cat >run.js <<'JS'
const http = require('http');
const net = require('net');
const fs = require('fs');
const { spawn } = require('child_process');
const sleep = (ms) => new Promise((r) => setTimeout(r, ms));

// A server that answers in 0.1 s, except to /report: that takes too long, and it closes the connection after 1 s.
let runs = 0; // of /report
const server = http.createServer((request, response) => {
  if (request.url === '/report') runs++;
  else setTimeout(() => response.end('ok'), 100);
});
server.timeout = 1000;
server.keepAliveTimeout = 60000;

const freePort = () =>
  new Promise((r) => {
    const s = net.createServer().listen(0, '127.0.0.1', () => {
      const { port } = s.address();
      s.close(() => r(port));
    });
  });

async function startTraefik(transport) {
  const port = await freePort();
  const file = `${port}.json`;
  const loadBalancer = { servers: [{ url: `http://127.0.0.1:${server.address().port}` }] };
  const http = { routers: { r: { rule: 'PathPrefix(`/`)', service: 's' } }, services: { s: { loadBalancer } } };
  if (transport) {
    loadBalancer.serversTransport = 't';
    http.serversTransports = { t: transport };
  }
  fs.writeFileSync(file, JSON.stringify({ http }));
  const options = [`--entrypoints.web.address=127.0.0.1:${port}`, `--providers.file.filename=${file}`];
  const traefik = spawn('env/bin/traefik', [...options, '--global.checkNewVersion=false'], { stdio: 'ignore' });
  process.on('exit', () => traefik.kill('SIGKILL'));
  while ((await ask(port, 'GET', '/')) !== 200) await sleep(500);
  return port;
}

// The status, or what went wrong. Nobody waits for longer than 20 s.
const ask = (port, method, path) =>
  new Promise((r) => {
    const request = http.request({ host: '127.0.0.1', port, method, path, agent: false, timeout: 20000 });
    request.on('response', (answer) => answer.resume().on('end', () => r(answer.statusCode)));
    request.on('timeout', () => request.destroy(new Error('gave up')));
    request.on('error', (e) => r(e.message)).end();
  });

// Somebody loads a page with six pictures; then another asks for the report. `pages`: a page each second goes on.
async function report(name, port, method, pages) {
  const page = () => Promise.all(Array.from({ length: 6 }, () => ask(port, 'GET', '/')));
  await page();
  const timer = pages && setInterval(page, 1000);
  await sleep(1500);
  runs = 0;
  const start = Date.now();
  const answer = await ask(port, method, '/report');
  const seconds = ((Date.now() - start) / 1000).toFixed(1);
  clearInterval(timer);
  await sleep(1500);
  console.log(`${name}: reached the server ${runs} times; the client hears after ${seconds} s: ${answer}`);
  return runs;
}

(async () => {
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(2));
  await new Promise((r) => server.listen(0, '127.0.0.1', r));
  const plain = await startTraefik();
  const limit = { forwardingTimeouts: { responseHeaderTimeout: '700ms' } };
  const limited = await startTraefik({ maxIdleConnsPerHost: 200, ...limit });
  const post = await report('POST', plain, 'POST');
  const get = await report('GET', plain, 'GET');
  const busy = await report('GET, with a page a second beside it', plain, 'GET', true);
  const short = await report('GET, Traefik has the shorter limit', limited, 'GET');
  const same = post === 1 && get > 3 && busy > get && short === 1;
  console.log(same ? 'as described' : 'CHANGED');
  process.exit(same ? 0 : 1);
})();
JS
node run.js
