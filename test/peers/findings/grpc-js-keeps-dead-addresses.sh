#!/usr/bin/env bash
# grpc-js 1.14.7: if a server moves twice in quick succession, calls fail for almost 30 s although its name is correct
#
# Guess:   a client that has lost all its servers looks the name up when it reconnects. A drill confirms this: after the
#          server has moved to another address, calls succeed again at once. A second move should be no different.
# Instead: after a second move 3 s later, every call fails for about 27 s.
# Why:     the client waits 30 s between look-ups, even if none of the addresses that it knows accepts a connection.
# Version: @grpc/grpc-js 1.14.7 (npm). A table replaces the look-up of Node.js, so no DNS cache is involved.
# Design:  behind a headless service, keep old servers for 30 s after the name changes, or lower the channel option
#          `grpc.dns_min_time_between_resolutions_ms`.
set -euo pipefail
for tool in node npm; do command -v "$tool" >/dev/null || { echo "missing: $tool"; exit 2; }; done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
npm install --silent --no-audit --no-fund --prefix . @grpc/grpc-js@1.14.7

cat >run.mjs <<'JS'
import dns from 'node:dns';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import grpc from '@grpc/grpc-js';

const addresses = new Map();
dns.promises.lookup = async (name) => [{ address: addresses.get(name), family: 4 }];
const bytes = (value) => value;

async function serve(name, address, port) {
  const server = new grpc.Server();
  server.register('/test/Where', (_, reply) => reply(null, Buffer.from(address)), bytes, bytes, 'unary');
  const bind = promisify(server.bindAsync.bind(server));
  const bound = await bind(`${address}:${port}`, grpc.ServerCredentials.createInsecure());
  addresses.set(name, address);
  return { server, port: bound };
}

/** Moves the server twice. Returns the seconds until a call reaches each new server. */
async function outages(name, options) {
  let { server, port } = await serve(name, '127.0.0.1', 0);
  const local = { 'grpc.enable_http_proxy': 0, 'grpc.service_config_disable_resolution': 1 };
  const client = new grpc.Client(`${name}:${port}`, grpc.credentials.createInsecure(), { ...local, ...options });
  const call = promisify(client.makeUnaryRequest.bind(client, '/test/Where', bytes, bytes, Buffer.alloc(0)));
  await call();
  const times = [];
  for (const [pause, address] of [[32_000, '127.0.0.2'], [3000, '127.0.0.3']]) {
    await sleep(pause);
    const old = server;
    ({ server } = await serve(name, address, port));
    old.tryShutdown(() => {});
    const start = Date.now();
    while (Date.now() - start < 60_000 && (await call().then(String, () => '')) !== address) await sleep(100);
    times.push((Date.now() - start) / 1000);
  }
  console.log(`${JSON.stringify(options)}: recovered from the first move in ${times[0]} s, from the second in ${times[1]} s`);
  return times;
}

const [[first, second], control] = await Promise.all([
  outages('default.test', {}),
  outages('control.test', { 'grpc.dns_min_time_between_resolutions_ms': 1000 }),
]);
const same = second > 20 && second < 35 && [first, ...control].every((time) => time < 5);
console.log(same ? 'as described' : 'CHANGED');
process.exit(same ? 0 : 1);
JS
node run.mjs
