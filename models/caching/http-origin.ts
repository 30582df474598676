/**
 * An HTTP origin server. It responds with a status and cache headers, which the fault `respond` can override.
 *
 * The content comes from an upstream group of any model. Without an upstream group, the content is the time of the
 * request in ms, so that the history shows which fetch produced each response.
 */

import {
  asFact,
  change,
  count,
  defineModel,
  demand,
  list,
  MILLISECOND,
  scalable,
  withChanges,
} from '../../src/model/index.js';
import { noChanges, serverParams, shared } from '../kit/params.js';
import { callOneOf } from '../kit/routing-demand.js';
import { headersOf, injectedResponse } from './http-head.js';
import { relayedOf, responseOf, withStatus } from './http-proxy/response.js';
import { readHeaders } from './plugin/headers.js';

const NO_TIMEOUT = { timeout: Infinity };

export const httpOrigin = defineModel({
  name: 'caching/http-origin',
  about:
    'An HTTP origin server that responds with a status and cache headers. Another model can supply the content.',
  source: 'RFC 9111 §5; RFC 5861',
  leavesOut: 'headers that differ by key, ETag and 304, Expires, Vary, the time to send a body',
  params: withChanges(
    {
      headers: list('Cache headers of the responses, such as [max-age=60, stale-if-error=600]', readHeaders),
      status: count(200, 'HTTP status of the responses', { min: 200, max: 599 }),
      service: asFact(
        shared.service('10ms', 'It does not include the time spent waiting for the upstream group'),
        {
          range: ['1ms', '50ms'],
          source: 'An estimate, from a static file to a page that is rendered',
          seenIn: 'workers',
          noun: 'service time',
        },
      ),
      ...serverParams(),
      upstream: shared.upstream(
        'If set, these groups supply the content of the responses. Their errors are passed on without cache headers',
      ),
    },
    { service: change.work(), threads: change.limit('workers'), ...noChanges('status') },
  ),
  checkParams: (_, groupsOf) => [
    groupsOf('upstream').some(({ isOwn }) => isOwn) && {
      param: 'upstream',
      problem: 'a group other than the origin itself',
    },
  ],
  resources: ({ threads, queueLimit }) => ({ workers: { servers: threads, queueLimit } }),
  follows: ['upstream'],
  traits: [scalable(true)],
  callees: ['named'],
  demand: {
    request: (p, load) => [
      demand.use('workers', p.threads, p.service),
      callOneOf(p.upstream, load, { policy: NO_TIMEOUT }),
    ],
  },
  init: () => null,
  on: {
    *request(_state, request, ctx) {
      const { upstream, service } = ctx.params;
      const injected = ctx.fault(injectedResponse);
      const { status, headers: tokens } = injected ?? ctx.params;
      const sent = headersOf(tokens);
      const content = Math.round(ctx.wallClock() / MILLISECOND);
      if (!(yield* ctx.work('workers', injected?.service ?? service())))
        return ctx.fail(request, 'HTTP 503: no worker is free');
      if (injected?.close) return ctx.unknown(request, 'connection closed', { kind: 'reset' });
      if (status >= 400 || upstream.length === 0)
        return ctx.respond(
          request,
          relayedOf(withStatus({ status, headers: sent, date: ctx.wallClock() }, content)),
        );
      const response = responseOf(yield* ctx.relay(request, upstream, NO_TIMEOUT), ctx.wallClock());
      if (!response.ok && response.status !== 'no') return ctx.respond(request, relayedOf(response));
      const http = { ...response.http, ...(response.ok && { status }), headers: sent };
      ctx.respond(request, relayedOf({ ...response, http }));
    },
  },
});
