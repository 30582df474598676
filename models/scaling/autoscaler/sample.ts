/** Measures a metric over one window, as a metrics pipeline would. */
import {
  type ControlPlane,
  type Instance,
  type Instant,
  isSuccess,
  type NodeId,
  SECOND,
} from '../../../src/model/index.js';
import type { Signal } from './signal.js';

/** A measurement in progress. Its listeners add the values of events, such as latencies. */
export interface Window {
  readonly from: Instant;
  readonly totals: ReadonlyMap<NodeId, number>;
  readonly values: number[];
}

/**
 * The metric's value for the whole group. A per-node metric also has a value for each node that ran for the whole
 * window.
 */
export interface Sample {
  readonly from: Instant;
  readonly value: number | undefined;
  readonly byNode: ReadonlyMap<NodeId, number>;
  /** For a gauge: the number of partitions among which the work is divided. */
  readonly partitions?: number;
}

/** Passes the value of each event of the metric to `add`. */
export function listen(
  control: ControlPlane,
  { kind, group, part }: Signal,
  add: (value: number) => void,
): void {
  if (kind === 'measure') control.onMeasure(group, part!, add);
  else if (kind === 'latency') control.onResponse(group, (_node, _f, _status, latency) => add(latency));
  else if (kind === 'availability' || (kind === 'rate' && control.isClients(group)))
    control.onResponse(group, (_node, _f, status) => add(Number(isSuccess(status))));
}

/** Returns each node's running total, if the metric is cumulative. */
function totalsOf(control: ControlPlane, { kind, group, part }: Signal): Map<NodeId, number> {
  if (kind !== 'cpu' && kind !== 'utilisation' && kind !== 'concurrency' && kind !== 'rate') return new Map();
  const instances = control.deployment(group)?.instances();
  const totalOf = (node: NodeId, instance?: Instance): [NodeId, number] => {
    if (kind === 'rate') return [node, control.requests(node) * SECOND];
    const { busy = 0, present = 0, servers = 1 } = control.usage(node, part) ?? {};
    if (kind === 'cpu') return [node, busy + (instance?.startupCpu() ?? 0)];
    return [node, kind === 'concurrency' ? present : busy / servers];
  };
  return new Map(
    instances?.map((each) => totalOf(each.node, each)) ?? control.nodesOf(group).map((node) => totalOf(node)),
  );
}

export const beginWindow = (control: ControlPlane, signal: Signal): Window => ({
  from: control.now(),
  totals: totalsOf(control, signal),
  values: [],
});

/** Ends a measurement and returns its sample. The value of `cpu` is in cores, and that of `memory` in bytes. */
export function endWindow(control: ControlPlane, signal: Signal, { from, totals, values }: Window): Sample {
  if (signal.kind === 'gauge')
    return { from, byNode: new Map(), value: undefined, ...control.gauge(signal.group, signal.part!) };
  if (signal.kind === 'memory' || signal.kind === 'connections')
    return sampleStatus(control, signal.group, signal.kind, from);
  const length = control.now() - from;
  const startedLate = new Set(
    control
      .deployment(signal.group)
      ?.instances()
      .flatMap(({ node, startedAt }) => (startedAt > from ? node : [])),
  );
  const byNode = new Map<NodeId, number>();
  for (const [node, total] of totalsOf(control, signal))
    if (totals.has(node) && !startedLate.has(node)) byNode.set(node, (total - totals.get(node)!) / length);
  return { from, byNode, value: ofGroup(control, signal, [...byNode.values()], values, length) };
}

/** Memory and connections are read at the end of the window. A node that is down has no value. */
function sampleStatus(
  control: ControlPlane,
  group: string,
  kind: 'memory' | 'connections',
  from: Instant,
): Sample {
  const byNode = new Map<NodeId, number>();
  for (const node of control.nodesOf(group)) {
    const value = control.statusOf(node)[kind];
    if (value !== undefined) byNode.set(node, value);
  }
  return { from, byNode, value: (kind === 'memory' ? meanOf : sumOf)([...byNode.values()]) };
}

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);
const meanOf = (values: readonly number[]) =>
  values.length === 0 ? undefined : sumOf(values) / values.length;

function ofGroup(
  control: ControlPlane,
  signal: Signal,
  ofNodes: readonly number[],
  events: readonly number[],
  length: number,
): number | undefined {
  const { kind, group, part, statistic = 'mean' } = signal;
  if (kind === 'queue') return control.queueLength(group, part);
  if (kind === 'machines') return control.deployment(group)!.machinesNeeded();
  if (kind === 'rate') return sumOf(ofNodes) + (events.length * SECOND) / length;
  if (kind === 'concurrency') return sumOf(ofNodes);
  if (kind === 'cpu' || kind === 'utilisation') return meanOf(ofNodes);
  return statistic === 'mean'
    ? meanOf(events)
    : Float64Array.from(events).sort()[Math.ceil(statistic * events.length) - 1];
}
