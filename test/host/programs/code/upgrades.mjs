/** Cases for HTTP upgrades and CONNECT. */
import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { suite } from './suite.mjs';

async function portOf(server) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { host: '127.0.0.1', port: server.address().port };
}

const textOf = async (stream) => (await stream.toArray()).join('').replace(/Date: .*/g, 'Date');
const headers = { Connection: 'Upgrade', Upgrade: 'echo' };
const LINES = 'Connection: Upgrade\r\nUpgrade: echo\r\n\r\n';
const REQUEST = `GET /a HTTP/1.1\r\nHost: x\r\n${LINES}`;
const SWITCH = `HTTP/1.1 101 Switching Protocols\r\n${LINES}`;
const CONNECT = 'CONNECT x:1 HTTP/1.1\r\nHost: x\r\n\r\n';

const stateOf = (message, socket, head) => [
  [message.upgrade, message.complete, message.url, message.statusCode, message.headers.upgrade],
  [
    String(head),
    socket.readableFlowing,
    ...['data', 'error', 'close'].map((name) => socket.listenerCount(name)),
  ],
];

/** Sends bytes to a server that listens for `event`, and returns the response. */
async function served(bytes, event, options = {}) {
  const server = http.createServer(options, (req, res) => res.end(`ordinary ${req.upgrade}`));
  server.on(event, (req, socket, head) => socket.end(JSON.stringify(stateOf(req, socket, head))));
  return textOf(net.connect(await portOf(server)).end(bytes));
}

/** Returns the events of a request that listens for `event`, and gets these bytes. */
async function requested(bytes, event, options) {
  const server = net.createServer((socket) => socket.once('data', () => socket.end(bytes)));
  const agent = new http.Agent();
  const req = http.request({ ...(await portOf(server)), headers, agent, ...options }).end();
  const seen = [];
  req.on(event, (...args) => seen.push(event, stateOf(...args), agent.totalSocketCount));
  req.on('response', (res) => seen.push(res.resume().statusCode)).on('error', ({ code }) => seen.push(code));
  await new Promise((resolve) => req.on('close', resolve));
  return [seen, req.destroyed];
}

async function upgraded(options = {}) {
  const server = http.createServer(options).on('upgrade', (_, socket) => socket.write(SWITCH));
  const req = http.get({ ...(await portOf(server)), headers });
  const [[, far], [, near]] = await Promise.all([once(server, 'upgrade'), once(req, 'upgrade')]);
  return { server, far, near };
}

export const read = suite({
  'a server without a listener treats an upgrade as a request': () => served(REQUEST, 'other'),
  'a server accepts the same head': () => served(REQUEST, 'upgrade'),
  'a server gets the bytes after the head': () => served(`${REQUEST}early\r\n`, 'upgrade'),
  'shouldUpgradeCallback accepts a request': () =>
    served(REQUEST, 'upgrade', { shouldUpgradeCallback: ({ url }) => url === '/a' }),
  'shouldUpgradeCallback refuses a request': () =>
    served(REQUEST, 'upgrade', { shouldUpgradeCallback: ({ url }) => url === '/b' }),
  'a server accepts CONNECT': () => served(`${CONNECT}early`, 'connect'),
  'a server without a listener closes at CONNECT': () => served(CONNECT, 'other'),
  'a client gets the bytes after the head': () => requested(`${SWITCH}early\r\n`, 'upgrade'),
  'a client without a listener closes': () => requested(SWITCH, 'other'),
  'a client is refused': () => requested('HTTP/1.1 400 No\r\nContent-Length: 0\r\n\r\n', 'upgrade'),
  'a client gets no response': () => requested('', 'upgrade'),
  'a client sends CONNECT': () =>
    requested('HTTP/1.1 200 OK\r\n\r\nearly', 'connect', { method: 'CONNECT', path: 'x:1', headers: {} }),
  async 'data waits for its reader, and the timeouts of HTTP no longer apply'() {
    const { server, far, near } = await upgraded({
      headersTimeout: 300,
      requestTimeout: 300,
      connectionsCheckingInterval: 20,
    });
    near.end('late');
    await new Promise((resolve) => setTimeout(resolve, 400));
    server.closeAllConnections();
    far.pipe(far);
    return textOf(near);
  },
  async 'a reset reaches the new owner'() {
    const { far, near } = await upgraded();
    near.resetAndDestroy();
    return (await once(far.resume(), 'error'))[0].code;
  },
});
