/** Zipkin v2 JSON: a list of spans, or a list of traces. Times are in µs. */
import type { Format } from '../found.js';
import { Attributes, kindOf, type Reading } from './spans.js';

interface Endpoint {
  readonly serviceName?: string;
  readonly ipv4?: string;
  readonly ipv6?: string;
}

interface ZipkinSpan {
  readonly traceId: string;
  readonly id: string;
  readonly parentId?: string;
  readonly name?: string;
  readonly kind?: string;
  readonly timestamp?: number | null;
  readonly duration?: number | null;
  /** Only version 1 of the format has this key. */
  readonly binaryAnnotations?: unknown;
  readonly localEndpoint?: Endpoint;
  readonly remoteEndpoint?: Endpoint;
  readonly tags?: Readonly<Record<string, string>>;
}

const spansOf = (value: unknown) => [value].flat(2) as readonly ZipkinSpan[];

export const zipkin: Format<unknown> = {
  name: 'Zipkin v2 JSON',
  matches: (first) => spansOf(first).some((span) => span?.traceId !== undefined && span.id !== undefined),
  start: (_, { spans }) => ({ add: (value) => spans.addEach(spansOf(value), readSpan) }),
};

function readSpan(span: ZipkinSpan): Reading {
  const { traceId: trace, id, name = '', localEndpoint: local, tags = {} } = span;
  if (span.binaryAnnotations !== undefined)
    throw new Error('the spans are in the Zipkin v1 format; export them from /api/v2/traces');
  const timestamp = span.timestamp ?? Number.NaN;
  const attributes = new Attributes();
  for (const key in tags) attributes.set(key, key === 'error' || tags[key]);
  attributes.kind = kindOf(span.kind ?? '');
  attributes.peer ??= span.remoteEndpoint?.serviceName || undefined;
  return {
    trace,
    id,
    name,
    attributes,
    parent: span.parentId,
    service: local?.serviceName ?? 'unknown service',
    namespace: tags['service.namespace'],
    instance: tags['service.instance.id'] ?? local?.ipv4 ?? local?.ipv6 ?? '',
    seconds: Math.floor(timestamp / 1e6),
    nanos: (timestamp % 1e6) * 1e3,
    duration: (span.duration ?? Number.NaN) * 1e3,
  };
}
