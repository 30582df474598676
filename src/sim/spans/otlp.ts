/**
 * Operations as OTLP JSON: the body of a request to `/v1/traces`.
 *
 * OpenTelemetry Protocol Specification, "JSON Protobuf Encoding": ids are hexadecimal, enums are numbers, and 64-bit
 * integers are strings. A node group is a service, and a node one of its instances.
 */

import type { OperationTrace } from '../../analysis/results/system.js';
import { sumOf } from '../../kernel/collect.js';
import { MILLISECOND, SECOND } from '../../kernel/time.js';

/** The start of a run, 2025-01-01T00:00:00Z, because tools treat a timestamp of 0 as missing. */
const EPOCH = 1_735_689_600_000_000_000n;
/** The OTLP codes of the span kinds: 1 is internal, 3 is client and 2 is server. */
const KINDS = { call: 1, step: 1, attempt: 3, visit: 2 };
const ERROR = 2;

type Exported = OperationTrace & { readonly sampling?: number };

/** @param digest The run's digest of 16 hex digits, which becomes the first half of every trace id. */
export function otlpJson(traces: readonly Exported[], digest: string, version: string): string {
  const all = traces.flatMap((trace, i) => spansOf(trace, i + 1, digest));
  const resourceSpans = [...Map.groupBy(all, ({ node }) => node)].map(([node, own]) => ({
    resource: {
      attributes: attributes({
        'service.name': node.slice(0, node.lastIndexOf('/')),
        'service.instance.id': node,
      }),
    },
    scopeSpans: [{ scope: { name: 'foretell', version }, spans: own.map(({ span }) => span) }],
  }));
  return `${JSON.stringify({ resourceSpans })}\n`;
}

function spansOf({ spans, start_s, roles, sampling = 1 }: Exported, number: number, digest: string) {
  const id = (index: number) => `${hex(number, 8)}${hex(index + 1, 8)}`;
  const start = EPOCH + BigInt(Math.round(start_s * SECOND));
  const time = (ms: number) => String(start + BigInt(Math.round(ms * MILLISECOND)));
  return spans.map(({ node, parent, kind, name, start_ms, duration_ms, outcome, error, critical }, i) => ({
    node,
    span: {
      traceId: `${digest}${hex(number, 16)}`,
      spanId: id(i),
      ...(parent !== undefined && { parentSpanId: id(parent) }),
      name,
      kind: KINDS[kind],
      startTimeUnixNano: time(start_ms),
      endTimeUnixNano: time(start_ms + duration_ms),
      attributes: attributes({
        'foretell.outcome': outcome,
        ...(critical.length > 0 && { 'foretell.critical_ms': sumOf(critical, (each) => each.duration_ms) }),
        ...(i === 0 && sampling < 1 && { 'foretell.sampling': sampling }),
        ...(i === 0 && roles.length > 0 && { 'foretell.role': roles.join(', ') }),
      }),
      ...(error !== undefined && { status: { code: ERROR, message: error } }),
    },
  }));
}

const hex = (value: number, digits: number): string => value.toString(16).padStart(digits, '0');

const attributes = (values: Readonly<Record<string, string | number>>) =>
  Object.entries(values).map(([key, value]) => ({
    key,
    value: typeof value === 'string' ? { stringValue: value } : { doubleValue: value },
  }));
