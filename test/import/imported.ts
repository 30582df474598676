/** Imports texts as files, and builds small traces. */
import { parse } from 'yaml';
import { Found } from '../../src/import/found.js';
import { draftOf, type ImportOptions } from '../../src/import/import.js';
import { FileReader } from '../../src/import/read-file.js';
import { parsed } from '../support/evaluated.js';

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
export function imported(content: string, options: Partial<ImportOptions> = {}) {
  const found = foundIn(content);
  const text = draftOf(found, { name: 'test', ...options }).text();
  const read = parsed(text);
  if (!read.ok) throw new Error(`${JSON.stringify(read.problems)}\n${text}`);
  const tree = parse(text);
  return { found, text, tree, stepsOf: (group: string) => tree.nodes[group].params.operations };
}

/** A span with its children. Times are in ms, and `at` counts from the start of the trace. */
export interface Sketch {
  readonly service: string;
  readonly kind?: 'server' | 'client' | 'producer' | 'consumer';
  readonly name?: string;
  readonly at: number;
  readonly ms: number;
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
  return traces.map((root, i) => walk(root, i));
}

export const asOtlp = (traces: readonly Sketch[]): string =>
  flat(traces)
    .map((spans) =>
      JSON.stringify({
        resourceSpans: spans.map(({ service, trace, id, parent, name, kind, us, ms, tags = {} }) => ({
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
                  endTimeUnixNano: `${us + Math.round(1000 * ms)}000`,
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
    spans: spans.map(({ service, trace, id, parent, name, kind, us, ms, tags }) => ({
      traceID: trace,
      spanID: id,
      operationName: name,
      processID: service,
      startTime: us,
      duration: Math.round(1000 * ms),
      references: parent === undefined ? null : [{ refType: 'CHILD_OF', spanID: parent }],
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
