/** The JSON that the Jaeger UI and its query service export. Times are in µs. */
import type { Format } from '../found.js';
import { Attributes, INSTANCE_KEYS, type Reading, readEach } from './spans.js';

type Tags = readonly { readonly key: string; readonly value: unknown }[] | null;

interface Process {
  readonly serviceName: string;
  readonly tags?: Tags;
}

interface JaegerSpan {
  readonly traceID: string;
  readonly spanID: string;
  /** Old versions of Jaeger have this key in place of a reference. */
  readonly parentSpanID?: string;
  readonly operationName?: string;
  readonly references?:
    | readonly { readonly refType: string; readonly traceID?: string; readonly spanID: string }[]
    | null;
  readonly startTime?: number | null;
  readonly duration?: number | null;
  readonly tags?: Tags;
  readonly processID?: string;
  readonly process?: Process;
}

interface Trace {
  readonly spans?: readonly JaegerSpan[];
  readonly processes?: Readonly<Record<string, Process>>;
}

/** A span outside a trace, as Jaeger's storage and its anonymizer write it, holds its process itself. */
const tracesOf = (value: unknown): readonly Trace[] =>
  [(value as { data?: Trace[] })?.data ?? (value as Trace)]
    .flat()
    .map((each) =>
      (each as JaegerSpan | null)?.spanID === undefined ? each : { spans: [each as JaegerSpan] },
    );

export const jaeger: Format<unknown> = {
  name: 'Jaeger JSON',
  matches: (first) => tracesOf(first).some((trace) => trace?.spans?.[0]?.spanID !== undefined),
  start: (_, { spans }) => ({
    add: (value) =>
      readEach(tracesOf(value), (trace) => spans.addEach(trace.spans, (span) => readSpan(span, trace))),
  }),
};

const tagOf = (tags: Tags | undefined, name: string) => tags?.find(({ key }) => key === name)?.value;

function readSpan(span: JaegerSpan, { processes }: Trace): Reading {
  const { traceID: trace, spanID: id, operationName: name = '', tags } = span;
  const process = span.process ?? processes?.[span.processID ?? ''];
  if (process === undefined) throw new Error('a span refers to a process that its trace does not list');
  const attributes = new Attributes();
  for (const { key, value } of tags ?? []) attributes.set(key, value);
  if (tagOf(tags, 'sampler.type') === 'probabilistic')
    attributes.sampling = Number(tagOf(tags, 'sampler.param'));
  const references = (span.references ?? []).map((each) => ({
    isChild: each.refType === 'CHILD_OF',
    trace: each.traceID ?? trace,
    id: each.spanID,
  }));
  // Jaeger stores the links of OpenTelemetry as references, which may lead to other traces.
  const own = references.filter((each) => each.trace === trace);
  const parent = own.find(({ isChild }) => isChild) ?? own[0];
  attributes.isFollowUp = parent?.isChild === false;
  const start = span.startTime ?? Number.NaN;
  return {
    trace,
    id,
    name,
    attributes,
    parent: parent?.id ?? span.parentSpanID,
    links: references.filter((each) => each !== parent || (!each.isChild && references.length > 1)),
    service: process.serviceName,
    namespace: tagOf(process.tags, 'service.namespace')?.toString(),
    instance: String(
      INSTANCE_KEYS.map((key) => tagOf(process.tags, key)).find((each) => each !== undefined) ?? '',
    ),
    seconds: Math.floor(start / 1e6),
    nanos: (start % 1e6) * 1e3,
    duration: (span.duration ?? Number.NaN) * 1e3,
  };
}
