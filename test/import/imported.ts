/** Imports texts as files, and builds small traces. */
import { parse } from 'yaml';
import { importRun } from '../../src/experiment/import-run.js';
import { Found } from '../../src/import/found.js';
import { draftOf, type ImportOptions } from '../../src/import/import.js';
import { FileReader } from '../../src/import/read-file.js';
import type { Simulation, Subject } from '../../src/import/simulation.js';
import { parsed } from '../support/evaluated.js';
import { models } from '../support/small-scenario.js';

export function foundIn(...texts: readonly string[]): Found {
  const found = new Found();
  for (const [i, text] of texts.entries()) {
    const reader = new FileReader(`file${i + 1}`, found);
    for (const line of text.split('\n')) reader.line(line);
    reader.end();
  }
  return found;
}

/** Throws unless the result is a valid scenario. */
export function imported(content: string | readonly string[], options: Partial<ImportOptions> = {}) {
  const found = foundIn(...[content].flat());
  const text = draftOf(found, { name: 'test', ...options }).text();
  const read = parsed(text);
  if (!read.ok) throw new Error(`${JSON.stringify(read.problems)}\n${text}`);
  const tree = parse(text);
  const guessed = (read.scenario.guesses ?? []).map(({ setting }) => setting);
  return {
    found,
    text,
    tree,
    guessed,
    scenario: read.scenario,
    stepsOf: (group: string) => tree.nodes[group].params.operations,
  };
}

/** A span with its children. Times are in ms, and `at` counts from the start of the trace. */
export interface Sketch {
  readonly service: string;
  readonly kind?: 'server' | 'client' | 'producer' | 'consumer';
  readonly name?: string;
  readonly at: number;
  /** NaN is written as a missing duration. */
  readonly ms: number;
  /** A span with `links` refers to the spans, in any trace, that have these labels. */
  readonly label?: string;
  readonly links?: readonly string[];
  readonly tags?: Readonly<Record<string, string | number | boolean>>;
  readonly isLost?: boolean;
  readonly below?: readonly Sketch[];
}

/** The traces begin 100 ms apart. The offset of 1 µs shows that their times are not rounded. */
function flat(traces: readonly Sketch[]) {
  let count = 0;
  const walk = (
    span: Sketch,
    trace: number,
    parent?: string,
  ): (Sketch & Record<'id' | 'trace', string> & { parent: string | undefined; us: number })[] => {
    const id = (++count).toString(16).padStart(16, '0');
    const us = 1.7e15 + 1 + Math.round(1000 * (100 * trace + span.at));
    const own = span.isLost
      ? []
      : [{ ...span, name: span.name ?? 'get', id, trace: `a${trace}`, parent, us }];
    return [...own, ...(span.below ?? []).flatMap((each) => walk(each, trace, id))];
  };
  const all = traces.map((root, i) => walk(root, i));
  const labelled = new Map(all.flat().map(({ label, trace, id }) => [label, { trace, id }]));
  return all.map((spans) =>
    spans.map((span) => ({
      ...span,
      linked: (span.links ?? []).flatMap((label) => labelled.get(label) ?? []),
    })),
  );
}

export const asOtlp = (traces: readonly Sketch[]): string =>
  flat(traces)
    .map((spans) =>
      JSON.stringify({
        resourceSpans: spans.map(({ service, trace, id, parent, name, kind, us, ms, linked, tags = {} }) => ({
          resource: { attributes: [{ key: 'service.name', value: { stringValue: service } }] },
          scopeSpans: [
            {
              spans: [
                {
                  traceId: trace,
                  spanId: id,
                  parentSpanId: parent,
                  name,
                  kind: `SPAN_KIND_${kind?.toUpperCase()}`,
                  startTimeUnixNano: `${us}000`,
                  endTimeUnixNano: Number.isNaN(ms) ? undefined : `${us + Math.round(1000 * ms)}000`,
                  links: linked.map(({ trace, id }) => ({ traceId: trace, spanId: id })),
                  status: { code: tags.error ? 2 : 0 },
                  attributes: Object.entries(tags).map(([key, value]) => ({
                    key,
                    value: { stringValue: String(value) },
                  })),
                },
              ],
            },
          ],
        })),
      }),
    )
    .join('\n');

export function asJaeger(traces: readonly Sketch[]): string {
  const data = flat(traces).map((spans) => ({
    processes: Object.fromEntries(spans.map(({ service }) => [service, { serviceName: service }])),
    spans: spans.map(({ service, trace, id, parent, name, kind, us, ms, linked, tags }) => ({
      traceID: trace,
      spanID: id,
      operationName: name,
      processID: service,
      startTime: us,
      duration: Math.round(1000 * ms),
      references:
        parent === undefined && linked.length === 0
          ? null
          : [
              ...(parent === undefined ? [] : [{ refType: 'CHILD_OF', spanID: parent }]),
              ...linked.map(({ trace, id }) => ({ refType: 'FOLLOWS_FROM', traceID: trace, spanID: id })),
            ],
      tags: Object.entries({ ...tags, ...(kind && { 'span.kind': kind }) }).map(([key, value]) => ({
        key,
        value,
      })),
    })),
  }));
  return JSON.stringify({ data }, null, 1);
}

/** A server span shares the id of its client span, as zipkin-js writes it. */
export function asZipkin(traces: readonly Sketch[]): string {
  const spans = flat(traces).flat();
  const byId = new Map(spans.map((span) => [span.id, span]));
  const sharedWith = (id: string | undefined) => {
    const span = byId.get(id ?? '');
    return span?.kind === 'server' ? byId.get(span.parent ?? '') : undefined;
  };
  const written = spans.map(({ service, trace, id, parent, name, kind, us, ms, tags }) => {
    const client = sharedWith(id);
    const above = client === undefined ? parent : client.parent;
    return {
      traceId: trace,
      id: client?.id ?? id,
      parentId: sharedWith(above)?.id ?? above,
      shared: client && true,
      name,
      kind: kind?.toUpperCase(),
      timestamp: us,
      duration: Math.round(1000 * ms),
      tags,
      localEndpoint: { serviceName: service },
    };
  });
  return JSON.stringify(written);
}

/** The last document is invalid. */
export const MANIFESTS = `apiVersion: apps/v1
kind: Deployment
metadata: { name: shop-api, labels: { app: api }, annotations: { note: SECRET } }
spec:
  replicas: 3
  minReadySeconds: 5
  strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
  template:
    spec:
      containers:
        - image: SECRET
          env: [{ name: KEY, value: SECRET }]
          resources: { limits: { cpu: 1500m }, requests: { cpu: 250m } }
          lifecycle: { preStop: { exec: { command: [sh, -c, sleep 7] } } }
---
apiVersion: v1
kind: List
items:
  - kind: HorizontalPodAutoscaler
    spec:
      scaleTargetRef: { name: shop-api }
      maxReplicas: 9
      metrics:
        - { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 60 } } }
        - { type: Resource, resource: { name: memory, target: { type: Utilization, averageUtilization: 60 } } }
---
kind: [broken`;

export const times = (count: number, make: (i: number) => Sketch) =>
  Array.from({ length: count }, (_, i) => make(i));

export const FORMATS = [
  ['OTLP', asOtlp],
  ['Jaeger', asJaeger],
  ['Zipkin', asZipkin],
] as const;

/** The option `simulate` that the command passes. */
export function simulate(text: string) {
  const read = parsed(text);
  return read.ok ? importRun(read.scenario, models) : undefined;
}

/** A value of the option `simulate` whose runs give only mean latencies. */
export const withMeans = (meanOf: (subject: Subject) => number) => (): Simulation => ({
  isStopped: false,
  of: (subject) => ({ mean: meanOf(subject), succeeded: 0, quantile: () => Number.NaN, failures: undefined }),
  calls: () => ({ attempts: 0, requests: 0 }),
});
