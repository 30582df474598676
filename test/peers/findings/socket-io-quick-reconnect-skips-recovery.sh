#!/usr/bin/env bash
# socket.io 4.8.4: connection state recovery loses messages if the client reconnects before the server notices the break
#
# Guess:   with `connectionStateRecovery`, a client that is back within two minutes gets the messages that it has missed.
#          The shorter the outage, the safer.
# Instead: if only the client sees the connection break, as after a change of network, a reconnect after 0.1 s loses the
#          message. A reconnect after 4 s, which is longer than the server's heartbeat here, recovers it.
# Why:     the server saves a session only when it sees the disconnect. By default, that takes 20 to 45 s on a silent connection.
# Version: socket.io 4.8.4, socket.io-client 4.8.4 (npm)
# Output:  both see the break, back after 100 ms: recovered true, received before,during,after
#          only the client sees it, back after 100 ms: recovered false, received before,after
#          only the client sees it, back after 4000 ms: recovered true, received before,during,after
# Design:  let the client send its position when it connects, as scenarios/programs/socket-io.yaml does with CATCH_UP.
set -euo pipefail
for tool in node npm; do command -v "$tool" >/dev/null || { echo "missing: $tool"; exit 2; }; done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
npm install --silent --no-audit --no-fund --prefix . socket.io@4.8.4 socket.io-client@4.8.4

cat >run.mjs <<'JS'
import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { Server } from 'socket.io';
import { io } from 'socket.io-client';

const portOf = async (server) => (await once(server.listen(0, '127.0.0.1'), 'listening')) && server.address().port;
const next = (client, event) => new Promise((resolve) => client.once(event, resolve));

async function trial(serverSees, reconnectionDelay) {
  const web = http.createServer();
  const server = new Server(web, { connectionStateRecovery: {}, pingInterval: 1000, pingTimeout: 1500 });
  server.on('connection', (socket) => socket.on('sync', (reply) => reply()));
  const port = await portOf(web);
  let cut;
  const proxy = net.createServer((near) => {
    const far = net.connect(port, '127.0.0.1').on('error', () => {});
    near.on('error', () => {}).pipe(far, { end: false }).pipe(near);
    cut = () => near.destroy() && serverSees && far.destroy();
  });
  const received = [];
  const options = { transports: ['websocket'], reconnectionDelay, randomizationFactor: 0 };
  const client = io(`http://127.0.0.1:${await portOf(proxy)}`, options).on('message', (text) => received.push(text));
  await next(client, 'connect');
  server.emit('message', 'before');
  await client.emitWithAck('sync');
  cut();
  await next(client, 'disconnect');
  server.emit('message', 'during');
  await next(client, 'connect');
  server.emit('message', 'after');
  await client.emitWithAck('sync');
  const who = serverSees ? 'both see the break' : 'only the client sees it';
  console.log(`${who}, back after ${reconnectionDelay} ms: recovered ${Boolean(client.recovered)}, received ${received}`);
  return received.includes('during');
}

const same = [await trial(true, 100), await trial(false, 100), await trial(false, 4000)].join() === 'true,false,true';
console.log(same ? 'as described' : 'CHANGED');
process.exit(same ? 0 : 1);
JS
timeout 60 node run.mjs
