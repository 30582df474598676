/** The server for `fetch.mjs`, as a plain fetch handler. */
import { sleep } from './suite.mjs';

const events = new Map();

/** Returns a promise with its function `resolve`. Requests use it to wait for each other. */
function event(name) {
  let resolve;
  if (!events.has(name))
    events.set(
      name,
      Object.assign(
        new Promise((done) => {
          resolve = done;
        }),
        { resolve },
      ),
    );
  return events.get(name);
}

/** A body that sends a first part, and calls `next` when another request has triggered the event. */
const twoParts = (name, next) =>
  new Response(
    new ReadableStream({
      start(controller) {
        controller.enqueue(new TextEncoder().encode('first'));
        event(name).then(() => next(controller));
      },
      cancel: () => event(`${name}-cancelled`).resolve('cancelled'),
    }),
  );

const ROUTES = {
  async echo(request) {
    const headers = [...request.headers].filter(([name]) => name !== 'host');
    const bytes = [...new Uint8Array(await request.arrayBuffer())];
    return Response.json({
      method: request.method,
      url: request.url.replace(/^.*?\/\/[^/]*/, ''),
      headers,
      bytes,
    });
  },
  mirror: async (request) => new Response(await request.arrayBuffer()),
  status: (_, code) => new Response([204, 304].includes(+code) ? null : 'body', { status: +code }),
  headers: () =>
    new Response('body', {
      headers: [
        ['set-cookie', 'a'],
        ['set-cookie', 'b'],
        ['x-a', '1'],
        ['x-a', 'é'],
        ['content-length', '4'],
      ],
    }),
  redirect: (_, code) => new Response(null, { status: +code, headers: { location: '/echo?moved' } }),
  loop: () => new Response(null, { status: 302, headers: { location: '/loop' } }),
  forward: (request) => fetch(new URL('/echo', request.url), request),
  async wrap(request) {
    const response = await fetch(new URL('/status/201', request.url));
    return new Response(response.body, response);
  },
  throws: () => JSON.parse('{'),
  rejects: async () => JSON.parse('{'),
  expires: (request) => fetch(new URL('/await/never', request.url), { signal: AbortSignal.timeout(1) }),
  nothing: async () => undefined,
  trigger: (_, name) => new Response(event(name).resolve(name)),
  await: async (_, name) => Response.json(await event(name)),
  hang({ signal }, name) {
    signal.onabort = () => event(`${name}-aborted`).resolve(signal.aborted);
    event(name).resolve(true);
    return new Promise(() => {});
  },
  stream: (_, name) =>
    twoParts(name, (controller) => {
      controller.enqueue(new TextEncoder().encode('é'));
      controller.close();
    }),
  broken: (_, name) => twoParts(name, (controller) => controller.error(new Error('broken'))),
  exit: () => sleep(20).then(() => process.exit()),
  dying: (_, name) => twoParts(name, ROUTES.exit),
};

export default {
  fetch(request) {
    const [, route, argument] = new URL(request.url).pathname.split('/');
    return ROUTES[route](request, argument);
  },
};
