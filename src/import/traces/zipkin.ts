/** Zipkin v2 JSON: a list of spans, or a list of traces. Times are in µs. */
import type { Format } from '../found.js';
import { Attributes, kindOf, readEach, type SpanStore } from './spans.js';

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
  readonly timestamp: number;
  readonly duration: number;
  readonly shared?: boolean;
  readonly localEndpoint?: Endpoint;
  readonly remoteEndpoint?: Endpoint;
  readonly tags?: Readonly<Record<string, string>>;
}

const spansOf = (value: unknown) => [value].flat(2) as readonly ZipkinSpan[];

export const zipkin: Format<unknown> = {
  name: 'Zipkin v2 JSON',
  matches(first) {
    const [span] = spansOf(first);
    return span?.traceId !== undefined && span.id !== undefined;
  },
  start: (_, { spans }) => ({ add: (value) => readEach(spansOf(value), (span) => readSpan(span, spans)) }),
};

/** A shared server span keeps the id of its client span, and names that id as its parent. See `treesOf`. */
function readSpan(span: ZipkinSpan, store: SpanStore): void {
  const { traceId: trace, id, name = '', timestamp, localEndpoint: local, tags = {} } = span;
  const attributes = new Attributes();
  for (const key in tags) attributes.set(key, key === 'error' || tags[key]);
  attributes.kind = kindOf(span.kind ?? '');
  attributes.peer ??= span.remoteEndpoint?.serviceName || undefined;
  store.add({
    trace,
    id,
    name,
    attributes,
    parent: span.shared === true ? id : span.parentId,
    service: local?.serviceName ?? 'unknown service',
    instance: tags['service.instance.id'] ?? local?.ipv4 ?? local?.ipv6 ?? '',
    seconds: Math.floor(timestamp / 1e6),
    nanos: (timestamp % 1e6) * 1e3,
    duration: span.duration * 1e3,
  });
}
