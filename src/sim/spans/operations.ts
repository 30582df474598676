/** Records finished client operations: critical paths, outcomes over time, and example traces. */

import type { CriticalPath, OperationTrace } from '../../analysis/results/system.js';
import { put } from '../../kernel/collect.js';
import { walkPath } from './critical-path.js';
import { countIn, exampleAt, fastestFirst, meanPath, Ranking } from './ranking.js';
import type { Sample } from './sample.js';
import { Sampler } from './sampler.js';
import {
  addCause,
  addTo,
  addValue,
  createSeries,
  isMeasured,
  type Period,
  type Series,
  STUCK,
  type Window,
  windowAt,
} from './series.js';
import { causeOf, type Hop, hasFailed, type Span } from './span.js';
import { prune } from './trace.js';

/** The statistics of one type of operation of one client group. */
export interface OperationRecord {
  readonly operation: string;
  readonly succeeded: Ranking;
  readonly unsuccessful: Ranking;
  /** Failed operations have their own sampler, because they may be rare. */
  readonly samplers: readonly [succeeded: Sampler, unsuccessful: Sampler];
  readonly failing: Series;
  readonly degraded: Series;
  /** The latency of all operations, including failed ones. Each window's `causes` splits it along the critical path. */
  readonly latency: Series;
}

export interface ClientRecord {
  readonly client: string;
  readonly operations: Map<string, OperationRecord>;
  slowest?: Span;
  firstFailed?: Span;
}

export class Operations {
  readonly clients = new Map<string, ClientRecord>();

  /** @param sample keeps operations for export */
  constructor(
    private readonly period: Period,
    private readonly sample: Sample | undefined,
  ) {}

  add(span: Span): void {
    const { period, clients } = this;
    const { name } = span.node.group;
    const client: ClientRecord =
      clients.get(name) ?? put(clients, name, { client: name, operations: new Map() });
    const record =
      client.operations.get(span.name) ?? put(client.operations, span.name, this.record(span.name));
    const took = span.to - span.from;
    const failed = hasFailed(span);
    const degraded = span.outcome === 'degraded';
    const measured = isMeasured(period, span.from);
    // Count an operation that is still stuck at the end of the run in the last window.
    const isStuck = measured && took > STUCK * period.duration;
    const at = isStuck ? Math.min(span.to, period.duration - 1) : span.to;
    // Ignore unfinished operations that are not stuck, because the end of a run also cuts off healthy operations.
    if (isStuck || span.outcome !== 'unfinished')
      addValue(record.failing, at, Number(failed), failed ? causeOf(span) : undefined);
    addValue(record.degraded, at, Number(degraded), degraded ? causeOf(span) : undefined);
    addValue(record.latency, at, took);
    const ranking = measured ? (failed ? record.unsuccessful : record.succeeded) : undefined;
    const isExample = ranking?.enter(span) === true;
    // Examples are always analysed, so that every bucket has a sample.
    const weight = record.samplers[failed ? 1 : 0].weigh(span, isExample);
    if (weight > 0) addPath(span, weight, windowAt(record.latency, at), ranking?.hopsOf(span));
    if (!measured) return;
    if (failed) client.firstFailed ??= span;
    if (client.slowest === undefined || took > client.slowest.to - client.slowest.from) client.slowest = span;
    if (this.sample !== undefined) this.sample.offer(span);
    else if (isExample) prune(span);
  }

  private record(operation: string): OperationRecord {
    return {
      operation,
      succeeded: new Ranking(),
      unsuccessful: new Ranking(),
      samplers: [new Sampler(this.period), new Sampler(this.period)],
      failing: createSeries(this.period),
      degraded: createSeries(this.period),
      latency: createSeries(this.period),
    };
  }
}

function addPath(
  span: Span,
  weight: number,
  window: Window | undefined,
  hops: Map<Hop, number> | undefined,
): void {
  walkPath(span, 'whole', (_, hop, from, to) => {
    addCause(window, hop.hop, (to - from) * weight);
    if (hops !== undefined) addTo(hops, hop, (to - from) * weight);
  });
}

const bucketsOf = (records: readonly OperationRecord[]) => ({
  succeeded: fastestFirst(records.map(({ succeeded }) => succeeded)),
  unsuccessful: fastestFirst(records.map(({ unsuccessful }) => unsuccessful)),
});

/** The critical paths of all operations of a client group, and of each kind if there are several. */
export function pathsOf({ client, operations }: ClientRecord): readonly CriticalPath[] {
  const paths = (operation: string, records: readonly OperationRecord[]): CriticalPath[] => {
    const { succeeded, unsuccessful } = bucketsOf(records);
    return [
      { client, operation, among: 'all', ...meanPath([...succeeded, ...unsuccessful]) },
      { client, operation, among: 'slowest', ...meanPath(succeeded, Math.ceil(countIn(succeeded) / 100)) },
      { client, operation, among: 'failed', ...meanPath(unsuccessful) },
    ];
  };
  const names = operations.size > 1 ? [...operations.keys()].sort() : [];
  const each = names.flatMap((name) => paths(name, [operations.get(name)!]));
  return [...paths('all', [...operations.values()]), ...each].filter((path) => path.operations > 0);
}

/** Selects the operations to show as examples, each with the reasons why it was selected. */
export function chosenOf(client: ClientRecord): ReadonlyMap<Span, OperationTrace['roles']> {
  const { succeeded, unsuccessful } = bucketsOf([...client.operations.values()]);
  const all = [...succeeded, ...unsuccessful];
  const chosen = new Map<Span, OperationTrace['roles']>();
  for (const [role, span] of [
    ['median', exampleAt(all, 50)],
    ['p99', exampleAt(all, 99)],
    ['slowest', client.slowest],
    ['first failed', client.firstFailed],
  ] as const)
    if (span !== undefined) chosen.set(span, [...(chosen.get(span) ?? []), role]);
  return chosen;
}
