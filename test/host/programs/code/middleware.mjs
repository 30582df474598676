/** A hono application with common middleware, and the requests to it. */
import { Hono } from 'hono';
import { basicAuth } from 'hono/basic-auth';
import { bodyLimit } from 'hono/body-limit';
import { contextStorage, getContext } from 'hono/context-storage';
import { getCookie, setCookie } from 'hono/cookie';
import { cors } from 'hono/cors';
import { etag } from 'hono/etag';
import { HTTPException } from 'hono/http-exception';
import { logger } from 'hono/logger';
import { proxy } from 'hono/proxy';
import { requestId } from 'hono/request-id';
import { secureHeaders } from 'hono/secure-headers';
import { streamSSE, streamText } from 'hono/streaming';
import { timeout } from 'hono/timeout';
import { validator } from 'hono/validator';
import { sleep, suite } from './suite.mjs';

const positive = (value, c) => (value.n > 0 ? value : c.text('not positive', 422));

export default new Hono()
  .use(logger(), cors(), contextStorage())
  .get('/etag', etag(), (c) => c.json({ a: 'é' }))
  .get('/secure', secureHeaders(), (c) => c.html('<p>'))
  .get('/slow', timeout(10), (c) => sleep(5000).then(() => c.text('late')))
  .get('/id', requestId(), (c) => sleep(1).then(() => c.json(getContext().get('requestId').length)))
  .get('/auth', basicAuth({ username: 'a', password: 'b' }), (c) => c.text('in'))
  .get('/cookie', (c) => setCookie(c, 'b', getCookie(c, 'a'), { maxAge: 5 }) ?? c.body(null, 204))
  .get('/proxy', (c) => proxy(new URL('/etag', c.req.url)))
  .get('/denied', () => Promise.reject(new HTTPException(403, { message: 'denied' })))
  .get('/error', () => JSON.parse('{'))
  .get('/text', (c) =>
    streamText(c, async (out) => {
      await out.writeln('a');
      await out.sleep(5);
      await out.write('b');
    }),
  )
  .get('/events', (c) => streamSSE(c, (out) => out.writeSSE({ data: 'a\nb', event: 'e', id: '1' })))
  .post('/json', validator('json', positive), (c) => c.json(c.req.valid('json')))
  .post('/form', validator('form', positive), (c) => c.json(c.req.valid('form')))
  .post('/body', bodyLimit({ maxSize: 20 }), async (c) => c.json(await c.req.parseBody({ all: true })));

/** The server decides whether a short stream is sent with a length, and connections are not reused here. */
const IGNORED = ['date', 'content-length', 'transfer-encoding', 'connection', 'keep-alive'];

const ask =
  (path, init) =>
  async ({ web }) => {
    const response = await fetch(web + path, init);
    const headers = [...response.headers].filter(
      ([name, value]) => !IGNORED.includes(name) && value.length !== 36,
    );
    return [response.status, headers, await response.text()];
  };

const post = (path, body, headers) => ask(path, { method: 'POST', body, headers });
const JSON_TYPE = { 'content-type': 'application/json' };
const PATHS = '/etag /secure /slow /id /auth /proxy /denied /error /text /events /missing'.split(' ');

export const read = suite({
  ...Object.fromEntries(PATHS.map((path) => [path, ask(path)])),
  async 'not modified'(hosts) {
    const tag = (await fetch(`${hosts.web}/etag`)).headers.get('etag');
    return ask('/etag', { headers: { 'if-none-match': tag } })(hosts);
  },
  head: ask('/etag', { method: 'HEAD' }),
  preflight: ask('/json', { method: 'OPTIONS', headers: { origin: 'http://a.example' } }),
  password: ask('/auth', { headers: { authorization: `Basic ${btoa('a:b')}` } }),
  cookie: ask('/cookie', { headers: { cookie: 'a=1' } }),
  valid: post('/json', '{"n":1}', JSON_TYPE),
  invalid: post('/json', '{"n":0}', JSON_TYPE),
  malformed: post('/json', '{', JSON_TYPE),
  form: post('/form', new URLSearchParams('n=1')),
  parseBody: post('/body', new URLSearchParams('a=1&a=é')),
  'too large': post('/body', 'x'.repeat(21)),
});
