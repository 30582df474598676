/**
 * An HTTP origin server: answers with a status and cache headers, which the fault `respond` replaces for a while.
 *
 * The content comes from a backend of any model. Without one, it is the time of the request in ms, so that a history
 * shows which fetch a client got.
 */

import { count, defineModel, delay, list, MILLISECOND, nodes } from '../../src/model/index.js';
import { headersOf, injectedResponse } from './api.js';
import { relayedOf, responseOf, withStatus } from './http-proxy/response.js';
import { readHeaders } from './plugin/headers.js';

const NO_TIMEOUT = { timeout: Infinity };

export const httpOrigin = defineModel({
  name: 'caching/http-origin',
  about: 'An HTTP server with a status and cache headers, alone or in front of any model.',
  source: 'RFC 9111 §5; RFC 5861',
  leavesOut: 'headers that differ by key, ETag and 304, Expires, Vary, the time to send a body',
  params: {
    headers: list('cache headers of its responses, such as [max-age=60, stale-if-error=600]', readHeaders),
    status: count(200, 'HTTP status of its responses', { min: 200, max: 599 }),
    service: delay('10ms', 'time for a response, besides that of the backend'),
    workers: count('unlimited', 'requests in their service time at once', { min: 1, unlimited: true }),
    queueLimit: count('unlimited', 'requests that may wait for a worker; further ones get a 503', {
      unlimited: true,
    }),
    backend: nodes('the group that has the content, if any; its errors get no cache headers'),
  },
  checkParams: (_, groupsOf) => [
    groupsOf('backend').some(({ isOwn }) => isOwn) && {
      param: 'backend',
      problem: 'a group other than the origin itself',
    },
  ],
  resources: ({ workers, queueLimit }) => ({ workers: { servers: workers, queueLimit } }),
  callees: ['named'],
  init: () => null,
  on: {
    *request(_state, request, ctx) {
      const { backend, service } = ctx.params;
      const injected = ctx.fault(injectedResponse);
      const { status, headers: words } = injected ?? ctx.params;
      const sent = headersOf(words);
      const content = Math.round(ctx.wallClock() / MILLISECOND);
      if (!(yield* ctx.work('workers', injected?.service ?? service())))
        return ctx.fail(request, 'HTTP 503: no worker is free');
      if (injected?.close) return ctx.unknown(request, 'connection closed', { kind: 'reset' });
      if (status >= 400 || backend.length === 0)
        return ctx.respond(
          request,
          relayedOf(withStatus({ status, headers: sent, date: ctx.wallClock() }, content)),
        );
      const response = responseOf(yield* ctx.relay(request, backend, NO_TIMEOUT), ctx.wallClock());
      if (!response.ok && response.status !== 'no') return ctx.respond(request, relayedOf(response));
      const http = { ...response.http, ...(response.ok && { status }), headers: sent };
      ctx.respond(request, relayedOf({ ...response, http }));
    },
  },
});
