/** OTLP JSON: one export request, or one per line (OpenTelemetry Protocol Specification, "JSON Protobuf Encoding"). */
import type { Format } from '../found.js';
import { Attributes, INSTANCE_KEYS, kindOf, type Reading, readEach, type SpanStore } from './spans.js';

interface KeyValue {
  readonly key: string;
  readonly value?: {
    readonly stringValue?: string;
    readonly intValue?: unknown;
    readonly doubleValue?: number;
    readonly boolValue?: boolean;
  };
}

interface OtlpSpan {
  readonly traceId: string;
  readonly spanId: string;
  readonly parentSpanId?: string;
  readonly traceState?: string;
  readonly name?: string;
  readonly kind?: number | string;
  readonly startTimeUnixNano?: string | number;
  readonly endTimeUnixNano?: string | number;
  readonly links?: readonly { readonly traceId?: string; readonly spanId?: string }[];
  readonly attributes?: readonly KeyValue[];
  readonly status?: { readonly code?: number | string };
}

type Scopes = readonly { readonly spans?: readonly OtlpSpan[] }[];

interface ResourceSpans {
  readonly resource?: { readonly attributes?: readonly KeyValue[] };
  readonly scopeSpans?: Scopes;
  readonly instrumentationLibrarySpans?: Scopes;
}

/** Tempo calls the list `batches`. Its API version 2 wraps the export in `trace`, and Jaeger's API v3 in `result`. */
interface Export {
  readonly resourceSpans?: readonly ResourceSpans[];
  readonly batches?: readonly ResourceSpans[];
  readonly result?: Export;
  readonly trace?: Export;
}

function resourcesOf(value: unknown) {
  const outer = (value ?? {}) as Export;
  const inner = outer.result ?? outer.trace ?? outer;
  return inner.resourceSpans ?? inner.batches;
}

export const otlp: Format<unknown> = {
  name: 'OTLP JSON',
  matches: (first) => Array.isArray(resourcesOf(first)),
  start: (_, { spans }) => ({
    add: (value) => readEach(resourcesOf(value), (each) => readResource(each, spans)),
  }),
};

function readResource(
  { resource, scopeSpans, instrumentationLibrarySpans }: ResourceSpans,
  store: SpanStore,
): void {
  const textOf = (name: string) => resource?.attributes?.find(({ key }) => key === name)?.value?.stringValue;
  const service = textOf('service.name') ?? 'unknown service';
  const namespace = textOf('service.namespace');
  const instance = INSTANCE_KEYS.map(textOf).find((each) => each !== undefined) ?? '';
  readEach(scopeSpans ?? instrumentationLibrarySpans, ({ spans }) =>
    store.addEach(spans, (span) => readSpan(span, { service, namespace, instance })),
  );
}

function readSpan(span: OtlpSpan, origin: Pick<Reading, 'service' | 'namespace' | 'instance'>): Reading {
  const attributes = new Attributes();
  for (const { key, value } of span.attributes ?? [])
    attributes.set(key, value?.stringValue ?? value?.intValue ?? value?.doubleValue ?? value?.boolValue);
  attributes.kind = kindOf(span.kind ?? 1);
  attributes.isError ||= Number(span.status?.code) === 2 || span.status?.code === 'STATUS_CODE_ERROR';
  // Consistent probability sampling writes its rejection threshold as a hexadecimal fraction.
  const threshold = span.traceState && /\bth:([\da-f]+)/.exec(span.traceState)?.[1];
  if (threshold) attributes.sampling = 1 - Number.parseInt(threshold.padEnd(14, '0'), 16) / 0x100000000000000;
  // A double cannot hold the nanoseconds since 1970.
  const start = timeOf(span.startTimeUnixNano);
  const end = timeOf(span.endTimeUnixNano);
  const seconds = Number(start.slice(0, -9));
  const nanos = Number(start.slice(-9));
  const duration = (Number(end.slice(0, -9)) - seconds) * 1e9 + Number(end.slice(-9)) - nanos;
  const { traceId: trace, spanId: id, parentSpanId: parent, name = '' } = span;
  const links = span.links?.map(({ traceId = '', spanId = '' }) => ({ trace: traceId, id: spanId }));
  const { service, namespace, instance } = origin;
  return {
    trace,
    id,
    parent,
    links,
    service,
    namespace,
    instance,
    name,
    seconds,
    nanos,
    duration,
    attributes,
  };
}

/** Protobuf writes a time that is not set as 0, or omits it. */
const timeOf = (time: string | number | undefined): string => (Number(time) > 0 ? String(time) : 'NaN');
