/** The JSON that the Jaeger UI and its query service export. Times are in µs. */
import type { Format } from '../found.js';
import { Attributes, INSTANCE_KEYS, readEach, type SpanStore } from './spans.js';

type Tags = readonly { readonly key: string; readonly value: unknown }[] | null;

interface Process {
  readonly serviceName: string;
  readonly tags?: Tags;
}

interface Trace {
  readonly spans?: readonly {
    readonly traceID: string;
    readonly spanID: string;
    readonly operationName?: string;
    readonly references?: readonly { readonly refType: string; readonly spanID: string }[] | null;
    readonly startTime: number;
    readonly duration: number;
    readonly tags?: Tags;
    readonly processID?: string;
    readonly process?: Process;
  }[];
  readonly processes?: Readonly<Record<string, Process>>;
}

const tracesOf = (value: unknown): readonly Trace[] =>
  [(value as { data?: Trace[] })?.data ?? (value as Trace)].flat();

export const jaeger: Format<unknown> = {
  name: 'Jaeger JSON',
  matches: (first) => tracesOf(first)[0]?.spans?.[0]?.spanID !== undefined,
  start: (_, { spans }) => ({
    add: (value) => readEach(tracesOf(value), (trace) => readTrace(trace, spans)),
  }),
};

const tagOf = (tags: Tags | undefined, name: string) => tags?.find(({ key }) => key === name)?.value;

function readTrace({ spans, processes }: Trace, store: SpanStore): void {
  readEach(spans, ({ traceID: trace, spanID: id, operationName: name = '', startTime, tags, ...span }) => {
    const process = span.process ?? processes?.[span.processID ?? ''];
    if (process === undefined) throw new Error('a span refers to a process that its trace does not list');
    const attributes = new Attributes();
    for (const { key, value } of tags ?? []) attributes.set(key, value);
    if (tagOf(tags, 'sampler.type') === 'probabilistic')
      attributes.sampling = Number(tagOf(tags, 'sampler.param'));
    const reference = span.references?.find(({ refType }) => refType === 'CHILD_OF') ?? span.references?.[0];
    if (reference?.refType === 'FOLLOWS_FROM') attributes.kind ??= 'consumer';
    const instance = INSTANCE_KEYS.map((key) => tagOf(process.tags, key)).find((each) => each !== undefined);
    store.add({
      trace,
      id,
      name,
      attributes,
      parent: reference?.spanID,
      service: process.serviceName,
      instance: String(instance),
      seconds: Math.floor(startTime / 1e6),
      nanos: (startTime % 1e6) * 1e3,
      duration: span.duration * 1e3,
    });
  });
}
