/**
 * Plays the cases of a file like recorded.txt against the real proxies, and prints it with the new results:
 *
 *     node test/models/caching/http/record.mjs test/models/caching/http/recorded.txt
 *
 * Each case has its own URL. It starts on a whole second, because nginx and Squid measure age in whole seconds.
 */
import { chmodSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { tmpdir } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { parse } from 'yaml';
import { PROGRAMS } from './programs.mjs';

const ORIGIN = 21_000;
const CASES_PER_SECOND = 3;
const METHODS = { purge: 'PURGE', write: 'POST' };

const [head, ...blocks] = readFileSync(process.argv[2], 'utf8').trim().split('\n\n');
const cases = blocks.map((block) => {
  const [tiers, responses, requests] = block.split('\n');
  return { tiers, responses, requests, fetches: [] };
});
const stepsOf = (line) => line.split('; ').map((step) => step.split(/:? /));
const timeOf = ({ start }) => (Date.now() - start) / 1000;
const dateIn = (seconds) => new Date(Date.now() + seconds * 1000).toUTCString();

/** Abbreviates repeated texts, for example as `3*text`. */
const counted = (texts) =>
  [...new Set(texts)]
    .map((text) => `${texts.filter((each) => each === text).length}*${text}`.replace(/^1\*/, ''))
    .join(' ');

const origin = createServer(async ({ url, method, socket }, response) => {
  if (method !== 'GET') return response.setHeader('connection', 'close').end();
  const one = cases[url.slice(1)];
  const now = timeOf(one);
  const [, status, takes, ...words] = stepsOf(one.responses).findLast(([at]) => at <= now);
  one.fetches.push(now.toFixed(1));
  await sleep(Number.parseFloat(takes) * 1000);
  if (status === 'close') return socket.destroy();
  const headers = { connection: 'close', 'content-length': now.toFixed(1).length };
  for (const word of words) {
    const [name, value] = word.split('=');
    if (name === 'age' || name === 'set-cookie') headers[name] = value ?? 'a=b';
    else if (name === 'last-modified') headers[name] = dateIn(-value);
    else headers['cache-control'] = [headers['cache-control'] ?? [], word].flat().join(', ');
  }
  response.writeHead(status, headers).end(now.toFixed(1));
}).listen(ORIGIN);

const proxies = new Map();
function portOf([first, ...rest]) {
  if (first === undefined) return ORIGIN;
  const name = [first, ...rest].join();
  if (!proxies.has(name)) {
    const next = portOf(rest);
    const params = parse(`{ ${first} }`);
    const port = ORIGIN + 1 + proxies.size;
    const dir = mkdtempSync(`${tmpdir()}/proxy-`);
    chmodSync(dir, 0o777);
    proxies.set(name, { port, dir, child: PROGRAMS[params.like](params, port, next, dir) });
  }
  return proxies.get(name).port;
}

function send(one, index, what) {
  const port = portOf(one.tiers.split(' > ').slice(what.endsWith('^') ? 1 : 0));
  // Traffic Server and Squid remember failures by address.
  const headers = { host: `127.1.${index >> 7}.${1 + (index % 128)}` };
  return new Promise((resolve) => {
    const options = {
      host: '127.0.0.1',
      port,
      path: `/${index}`,
      method: METHODS[what],
      headers,
      agent: false,
    };
    request(options, async (response) => {
      const body = (await response.toArray()).join('');
      resolve(`${response.statusCode < 400 ? `v${body}` : response.statusCode}@${timeOf(one).toFixed(1)}`);
    })
      .on('error', () => resolve('closed'))
      .end();
  });
}

async function play(one, index) {
  one.start = (Math.ceil(Date.now() / 1000) + Math.floor(index / CASES_PER_SECOND)) * 1000;
  const batches = stepsOf(one.requests).map(async ([at, what]) => {
    await sleep((at - timeOf(one)) * 1000);
    const results = await Promise.all(
      Array.from({ length: Number.parseInt(what, 10) || 1 }, () => send(one, index, what)),
    );
    return what in METHODS ? '-' : counted(results);
  });
  const results = await Promise.all(batches);
  await sleep(5000);
  return [one.tiers, one.responses, one.requests, counted(one.fetches), results.join('; ')].join('\n');
}

try {
  for (const { tiers } of cases) portOf(tiers.split(' > '));
  await sleep(20_000);
  console.log([head, ...(await Promise.all(cases.map(play)))].join('\n\n'));
} finally {
  origin.close();
  for (const { child, dir } of proxies.values())
    child.on('exit', () => rmSync(dir, { recursive: true, force: true })).kill();
}
