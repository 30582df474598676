/** Records the calls that change their edge, and those that a model repeats. */
import type { FlowRecorder } from '../../analysis/record/flow.js';
import type { Attempt, Operation } from './edge.js';

/** When this many failed calls are remembered, all are forgotten. */
const FAILED_MAX = 4096;

/**
 * Moves an attempt to the edge of the group that receives it. A call counts on every edge that it tries, and fails on
 * one that it leaves for a retry.
 */
export function moveTo(flow: FlowRecorder, { operation, before }: Attempt): void {
  const { flow: old, dueAt, tries, hedges } = operation;
  if (old === undefined) return;
  const isFirst = tries + hedges === 1;
  old.count(dueAt, 'attempts', -1);
  if (isFirst) old.count(dueAt, 'due', -1);
  else if (before === undefined) old.failed(dueAt);
  flow.count(dueAt, 'due');
  flow.count(dueAt, 'attempts');
  operation.flow = flow;
}

/** A call is repeated if the previous call for the same request had the same edge and operation, and failed. */
export class RepeatedCalls {
  private readonly failedFor = new Map<number, { readonly flow: FlowRecorder; readonly f: string }>();
  /** Ids ascend, so a later request needs no look-up. */
  private parentMax = Number.NEGATIVE_INFINITY;

  failed(parent: number, flow: FlowRecorder, f: string): void {
    if (this.failedFor.size >= FAILED_MAX) this.failedFor.clear();
    this.failedFor.set(parent, { flow, f });
    this.parentMax = Math.max(this.parentMax, parent);
  }

  began({ flow, dueAt, outgoing }: Operation): void {
    const { parent } = outgoing;
    const earlier = parent === undefined || parent > this.parentMax ? undefined : this.failedFor.get(parent);
    if (earlier === undefined) return;
    this.failedFor.delete(parent!);
    if (earlier.flow === flow && earlier.f === outgoing.request.f) flow.count(dueAt, 'repeated');
  }

  hasFailed(parent: number): boolean {
    return parent <= this.parentMax && this.failedFor.has(parent);
  }
}
