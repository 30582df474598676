/** Requests to `server.mjs`. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { each, suite } from './suite.mjs';

const json = async (...args) => (await fetch(...args)).json();
const brief = async (response) => [response.status, response.statusText, response.ok, await response.text()];
const post = (body, init) => ({ method: 'POST', body, ...init });
const withBody = ({ method, url, bytes, headers }) => [
  method,
  url,
  bytes,
  new Map(headers).get('content-type'),
];

/** Reads the first part of a streamed response, calls `between`, and reads the rest. */
async function inParts(url, between, init) {
  const reader = (await fetch(url, init)).body.getReader();
  const next = async () => new TextDecoder().decode((await reader.read()).value);
  return each(next, async () => void (await between(reader)), next, next);
}

export const read = suite({
  'request headers': ({ web }) =>
    each(
      () => json(`${web}/echo?a=é b#fragment`),
      () => json(`${web}/echo`, post('é', { headers: { 'X-A': '', accept: 'a/b', 'user-agent': 'own' } })),
      ...['POST', 'PUT', 'DELETE', 'OPTIONS'].map((method) => () => json(`${web}/echo`, { method })),
    ),
  'request bodies': ({ web }) =>
    Promise.all(
      [
        Uint8Array.of(0, 255),
        new URLSearchParams({ a: 'é' }),
        new Blob(['x'], { type: 'a/b' }),
        new Blob(['y']).stream(),
      ].map((body) => json(`${web}/echo`, post(body, { duplex: 'half' })).then(withBody)),
    ),
  'response bodies': ({ web }) =>
    each(
      () => json(`${web}/mirror`, post('{"a":"é€😀"}')),
      async () => (await (await fetch(`${web}/mirror`, post('é\r\n\r\n'.repeat(50_000)))).text()).length,
      async () => {
        const response = await fetch(`${web}/mirror`, post(Uint8Array.from({ length: 256 }, (_, i) => i)));
        return [
          response.headers.get('content-type'),
          Buffer.from(await response.arrayBuffer()).toString('hex'),
        ];
      },
    ),
  statuses: ({ web }) =>
    Promise.all(
      [200, 204, 304, 404, 418, 503, 599].map((code) => fetch(`${web}/status/${code}`).then(brief)),
    ),
  async 'response headers'({ web }) {
    const { headers, type, url } = await fetch(`${web}/headers#x`);
    const values = ['content-length', 'connection', 'keep-alive'].map((name) => headers.get(name));
    return [
      [...headers.keys()],
      values,
      headers.getSetCookie(),
      type,
      url.slice(web.length),
      await each(() => headers.set('a', 1)),
    ];
  },
  async HEAD({ web }) {
    const response = await fetch(`${web}/headers`, { method: 'HEAD' });
    return [response.body, response.headers.get('content-length'), await brief(response)];
  },
  redirects: ({ web }) =>
    each(
      ...[301, 302, 303, 307, 308].map((code) => async () => {
        const response = await fetch(`${web}/redirect/${code}`, post('x'));
        return [response.redirected, response.url.slice(web.length), withBody(await response.json())];
      }),
      () => fetch(`${web}/redirect/302`, { redirect: 'manual' }).then(brief),
      () => fetch(`${web}/redirect/302`, { redirect: 'error' }),
      () => fetch(`${web}/loop`),
    ),
  async 'a body is read once'({ web }) {
    const response = await fetch(`${web}/status/200`);
    const clone = response.clone();
    const request = new Request(`${web}/echo`, post('x'));
    const text = () => response.text();
    const send = () => json(request).then(withBody);
    return each(
      text,
      () => [response.bodyUsed, clone.bodyUsed],
      text,
      () => response.clone(),
      () => brief(clone),
      send,
      send,
    );
  },
  forwarding: ({ web }) =>
    each(
      () => json(`${web}/forward`, post('x')).then(withBody),
      () => fetch(`${web}/wrap`).then(brief),
    ),
  'failing handlers': ({ web }) =>
    each(
      ...['throws', 'rejects', 'expires', 'nothing'].map(
        (route) => async () => (await fetch(`${web}/${route}`)).status,
      ),
    ),
  'a streamed response': ({ web }) => inParts(`${web}/stream/a`, () => fetch(`${web}/trigger/a`)),
  'a stream that fails': ({ web }) => inParts(`${web}/broken/b`, () => fetch(`${web}/trigger/b`)),
  'a cancelled stream': async ({ web }) => [
    await inParts(`${web}/stream/c`, (reader) => reader.cancel()),
    await json(`${web}/await/c-cancelled`),
  ],
  'abort before': ({ web }) =>
    each(
      ...[undefined, 'own'].map(
        (reason) => () => fetch(`${web}/echo`, { signal: AbortSignal.abort(reason) }),
      ),
    ),
  async 'abort during the request'({ web }) {
    const controller = new AbortController();
    const outcome = each(() => fetch(`${web}/hang/d`, { signal: AbortSignal.any([controller.signal]) }));
    await json(`${web}/await/d`);
    controller.abort();
    return [await outcome, await json(`${web}/await/d-aborted`)];
  },
  'abort during the body'({ web }) {
    const controller = new AbortController();
    return inParts(`${web}/stream/e`, () => controller.abort(), { signal: controller.signal });
  },
  'abort after the response': ({ web }) =>
    each(
      ...[true, false].map((isRead) => async () => {
        const controller = new AbortController();
        const response = await fetch(`${web}/status/200`, { signal: controller.signal });
        const text = isRead && (await response.text());
        controller.abort();
        return text || response.text();
      }),
    ),
  timeout: ({ web }) => each(() => fetch(`${web}/await/never`, { signal: AbortSignal.timeout(20) })),
  refused: ({ down }) => fetch(down).catch((error) => [`${error}`, error.cause.code, error.cause.syscall]),
  'exit during the request': ({ first }) => each(() => fetch(`${first}/exit`)),
  'exit during the body': ({ second }) => inParts(`${second}/dying/f`, () => fetch(`${second}/trigger/f`)),
  AsyncLocalStorage({ web }) {
    const storage = new AsyncLocalStorage();
    return Promise.all(
      [1, 2].map((n) => storage.run(n, () => json(`${web}/echo`).then(() => storage.getStore()))),
    );
  },
});
