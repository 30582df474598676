/**
 * Tests the exports: OTLP JSON must match OpenTelemetry's protobuf definitions, and trace events must nest for
 * Perfetto.
 */
import { createRequire } from 'node:module';
import { expect, test } from 'vitest';
import { otlpJson } from '../../../src/sim/spans/otlp.js';
import { traceEventsJson } from '../../../src/sim/spans/trace-events.js';
import { followed, service } from './followed.js';

const require = createRequire(import.meta.url);
const { ExportTraceServiceRequest: Request } =
  require('@opentelemetry/otlp-proto-exporter-base/build/src/generated/root.js').opentelemetry.proto.collector
    .trace.v1;

const { exported, record } = followed({
  a: service([{ parallel: ['call b', 'call b'] }], { calls: { b: { timeout: '10ms', attempts: 2 } } }),
  b: service(['wait exponential(8ms)'], { count: 2 }),
});
const rows = exported.flatMap(({ spans }) => spans);
const otlp = otlpJson(exported, record.digest, '1.0');

/** OTLP writes ids in hexadecimal, where protobuf's own JSON has base64. */
const parsed = (text: string) =>
  JSON.parse(text, (key, value) =>
    key.endsWith('Id') ? Buffer.from(value, 'hex').toString('base64') : value,
  );

const throughProtobuf = (text: string) =>
  Request.toObject(Request.decode(Request.encode(Request.fromObject(parsed(text))).finish()), {
    longs: String,
    bytes: String,
  });

test('every field survives protobuf; a misspelt one does not', () => {
  expect(throughProtobuf(otlp)).toEqual(parsed(otlp));
  const misspelt = otlp.replace('startTimeUnixNano', 'startTime');
  expect(throughProtobuf(misspelt)).not.toEqual(parsed(misspelt));
});

test('the call graph, errors and durations can be reconstructed from the OTLP export', () => {
  const spans = new Map();
  for (const { resource, scopeSpans } of JSON.parse(otlp).resourceSpans)
    for (const span of scopeSpans[0].spans)
      spans.set(`${span.traceId} ${span.spanId}`, {
        ...span,
        service: resource.attributes[0].value.stringValue,
      });
  expect([...spans.keys()].filter((id) => /^[0-9a-f]{32} [0-9a-f]{16}$/.test(id))).toHaveLength(rows.length);
  const all = [...spans.values()];
  const edges = all
    .filter(({ kind }) => kind === 2)
    .map(({ traceId, parentSpanId, service: callee }) => {
      const parent = spans.get(`${traceId} ${parentSpanId}`);
      return `${parent.service} ${callee} ${parent.kind}`;
    });
  expect(new Set(edges)).toEqual(new Set(['users a 3', 'a b 3']));
  const timedOut = all.filter(
    ({ kind, service: caller, status }) => kind === 3 && caller === 'a' && status?.code === 2,
  );
  expect(
    new Set(timedOut.map((span) => BigInt(span.endTimeUnixNano) - BigInt(span.startTimeUnixNano))),
  ).toEqual(new Set([10_000_000n]));
});

test('slices of one thread nest, although those of one operation do not', () => {
  const events: { ph: string; pid: number; tid: number; ts: number; dur: number }[] = JSON.parse(
    traceEventsJson(exported),
  ).traceEvents;
  const slices = events
    .filter(({ ph }) => ph === 'X')
    .map((each) => ({ ...each, end: Number((each.ts + each.dur).toFixed(3)) }));
  expect(slices).toHaveLength(rows.length);
  expect(slices[0]!.dur).toBeCloseTo(1000 * rows[0]!.duration_ms);
  const cross = (key: 'pid' | 'tid') =>
    [...Map.groupBy(slices, (slice) => slice[key]).values()].some((own) =>
      own.some((a) => own.some((b) => a.ts < b.ts && b.ts < a.end && a.end < b.end)),
    );
  expect([cross('tid'), cross('pid')]).toEqual([false, true]);
});
