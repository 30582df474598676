/** Cases for `node:net` and `node:http` that need timers or much data. Each waits for events, and never for a time. */
import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { suite } from './suite.mjs';

async function portOf(server) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { host: '127.0.0.1', port: server.address().port };
}

const textOf = async (stream) => (await stream.toArray()).join('');
const codeOf = async (emitter) => (await once(emitter, 'error'))[0].code;
const answerTo = async (req) => (await once(req, 'response'))[0];
const BIG = Buffer.alloc(24 << 20);

/** Sends bytes to a server, and returns all that it sends until it closes the connection. */
async function raw(bytes, handler, options = {}) {
  const socket = net.connect(await portOf(http.createServer(options, handler)));
  socket.write(bytes);
  return (await textOf(socket)).replace(/Date: .*/g, 'Date');
}

const GET = 'GET /a HTTP/1.1\r\nHost: x\r\n';
const echo = (req, res) => res.end(req.url);

/** The writer is held until the reader begins. */
async function backPressure(writer, startReading) {
  const order = [writer.write(BIG)];
  writer.on('drain', () => order.push('drain') && writer.end());
  const reader = await startReading();
  for (let i = 0; i < 20; i++) await new Promise(setImmediate);
  order.push('reads');
  let length = 0;
  for await (const chunk of reader) length += chunk.length;
  return [order, length];
}

export const read = suite({
  async 'a closed port refuses, and a used one cannot be taken'() {
    const server = net.createServer();
    const { host, port } = await portOf(server);
    const taken = await codeOf(net.createServer().listen(port, host));
    await once(server.close(), 'close');
    return [taken, await codeOf(net.connect(port, host)), await codeOf(http.get({ host, port }))];
  },
  async 'onread fills a buffer in place of data events, and can pause'() {
    const server = net.createServer((socket) => socket.end('abcdefgh'));
    const seen = [];
    function callback(length, buffer) {
      seen.push(buffer.toString('utf8', 0, length));
      if (seen.length === 1) setImmediate(() => seen.push('resumes') && socket.resume());
      return seen.length > 1;
    }
    const socket = net.connect({ ...(await portOf(server)), onread: { buffer: Buffer.alloc(3), callback } });
    await once(
      socket.on('data', () => seen.push('data')),
      'end',
    );
    return seen;
  },
  async 'back-pressure on a socket'() {
    const server = net.createServer();
    const writer = net.connect(await portOf(server));
    return backPressure(writer, async () => (await once(server, 'connection'))[0]);
  },
  async 'back-pressure on a response'() {
    const server = http.createServer();
    const answer = answerTo(http.get(await portOf(server)));
    return backPressure((await once(server, 'request'))[1], () => answer);
  },
  async 'back-pressure on a request'() {
    const server = http.createServer();
    const req = http.request({ ...(await portOf(server)), method: 'PUT' }).on('error', () => {});
    return backPressure(req, async () => (await once(server, 'request'))[0]);
  },
  async 'a timeout of a request does not end it'() {
    const server = http.createServer();
    const req = http.get({ ...(await portOf(server)), timeout: 20 });
    const [[, res]] = await Promise.all([once(server, 'request'), once(req, 'timeout')]);
    res.end('late');
    return textOf(await answerTo(req));
  },
  'a timeout of a server closes the connection': () => raw(`${GET}\r\n`, (_, res) => res.setTimeout(20)),
  'an idle connection is closed': () => raw(`${GET}\r\n`, echo, { keepAliveTimeout: 20 }),
  'a slow request gets 408': () => raw(GET, echo, { headersTimeout: 20, connectionsCheckingInterval: 20 }),
  'pipelined responses keep their order': () =>
    raw(`${GET}\r\nGET /b HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n`, (req, res) =>
      req.url === '/a' ? setImmediate(echo, req, res) : echo(req, res),
    ),
  'HTTP/1.0': () => raw('GET /a HTTP/1.0\r\n\r\n', echo),
  'a request without a host': () => raw('GET /a HTTP/1.1\r\n\r\n', echo),
  'a request that is not HTTP': () => raw('hello there\r\n\r\n', echo),
  'repeated headers and trailers': () =>
    raw(
      `${GET}A: 1\r\na: 2\r\nCookie: x\r\nCookie: y\r\nAge: 1\r\nAge: 2\r\nConnection: close\r\n\r\n`,
      (req, res) => {
        res.setHeader('Set-Cookie', ['a', 'b']).writeHead(201, 'Made', { Trailer: 'Sum' });
        res.addTrailers({ Sum: 1 });
        res.end(JSON.stringify(req.headers));
      },
    ),
  'the writes of one tick form one chunk': () =>
    raw(`${GET}Connection: close\r\n\r\n`, (_, res) => {
      for (const part of ['a', '', Buffer.from('bc')]) res.write(part);
      const state = [res.writableCorked, res.writableLength, res.writableHighWaterMark];
      setImmediate(() => res.write('d') && res.end(String(state)));
    }),
  'a corked response holds its chunks across ticks': () =>
    raw(`${GET}Connection: close\r\n\r\n`, async (_, res) => {
      res.cork();
      res.write('a');
      await new Promise(setImmediate);
      res.write('b');
      res.uncork();
      res.end('c');
    }),
  async 'the callbacks of end and write learn the outcome'() {
    const server = http.createServer();
    const address = await portOf(server);
    const outcomes = [];
    const ending = (res) => new Promise((resolve) => res.end((error) => resolve(error?.code ?? error)));
    for (const breaks of [false, true]) {
      http.get(address).on('error', () => {});
      const [, res] = await once(server, 'request');
      const written = new Promise((resolve) => res.write('a', (error) => resolve(error?.code)));
      if (breaks) res.destroy();
      else outcomes.push(await ending(res), await ending(res));
      outcomes.push(await written, res.writableFinished);
    }
    return outcomes;
  },
  async 'a queued response closes with its connection'() {
    const responses = [];
    const server = http.createServer((_, res) => responses.push(res) === 2 && socket.destroy());
    const socket = net.connect(await portOf(server));
    socket.write(`${GET}\r\n${GET}\r\n`);
    await once(socket, 'close');
    await once(responses[1], 'close');
    return responses.map((res) => [res.destroyed, res.errored?.code]);
  },
  async 'the signal of a request is aborted only if its client leaves before the response'() {
    const server = http.createServer();
    const address = await portOf(server);
    const results = [];
    for (const isAnswered of [true, false]) {
      const client = http.get({ ...address, agent: false }).on('error', () => {});
      const [{ signal, socket }, res] = await once(server, 'request');
      if (isAnswered) res.end();
      else client.destroy();
      await once(socket, 'close');
      results.push(signal.aborted);
    }
    return results;
  },
  async 'an aborted response names its cause'() {
    const req = http.get(await portOf(http.createServer((_, res) => res.write('a')))).on('error', () => {});
    const answer = await answerTo(req);
    req.destroy(new RangeError('x'));
    const [{ code, cause }] = await once(answer, 'error');
    return [code, cause.name];
  },
  async 'data on a pooled connection closes it'() {
    const server = http.createServer(echo);
    const agent = new http.Agent({ keepAlive: true });
    const req = http.get({ ...(await portOf(server)), agent });
    const [[far], answer] = await Promise.all([once(server, 'connection'), answerTo(req)]);
    await Promise.all([textOf(answer), once(agent, 'free')]);
    far.write('stray');
    return [await once(req.socket, 'close'), Object.keys(agent.freeSockets)];
  },
  async 'a connection that was opened for an aborted request joins the pool'() {
    const server = http.createServer();
    const options = { ...(await portOf(server)), agent: new http.Agent({ keepAlive: true, maxSockets: 1 }) };
    const [first, queued] = [0, 1].map(() => http.get(options).on('error', () => {}));
    await once(server, 'request');
    queued.destroy();
    first.destroy();
    await codeOf(queued);
    return Object.keys(options.agent.freeSockets).length;
  },
  async 'the margins of the keep-alive timeout are options'() {
    const server = http.createServer({ keepAliveTimeout: 3000, keepAliveTimeoutBuffer: 70 }, echo);
    const agent = new http.Agent({ keepAlive: true, timeout: 9000, agentKeepAliveTimeoutBuffer: 200 });
    const req = http.get({ ...(await portOf(server)), agent });
    const [[far], answer] = await Promise.all([once(server, 'connection'), answerTo(req)]);
    await Promise.all([textOf(answer), once(agent, 'free')]);
    return [far.timeout, req.socket.timeout];
  },
  'optimizeEmptyRequests ends a request at once': () =>
    raw(`${GET}Connection: close\r\n\r\n`, (req, res) => res.end(`${req.readableEnded} ${req.destroyed}`), {
      optimizeEmptyRequests: true,
    }),
  async 'await using closes a server'() {
    const server = http.createServer();
    {
      await using _ = server;
      await portOf(server);
    }
    return server.listening;
  },
  async '100 Continue'() {
    const address = await portOf(http.createServer((req, res) => req.pipe(res)));
    const req = http.request({ ...address, method: 'PUT', headers: { Expect: '100-continue' } });
    return textOf(await answerTo(req.on('continue', () => req.end('body'))));
  },
});
