/** Traces batches. The work and the calls of a batch are recorded once, and appear in the trace of every member. */
import { put } from '../../kernel/collect.js';
import type { Batching } from '../../model/process.js';
import type { Node } from '../world/node.js';
import type { BatchObserver, MemberObserver } from '../world/observer.js';
import type { WorldView } from '../world/options.js';
import { Gauge } from './gauge.js';
import type { Ledger } from './ledger.js';
import { Span, stepOf } from './span.js';
import type { Visits } from './visits.js';

/** The span of a running batch. It shares its children with one span in the trace of each member. */
class BatchSpan extends Span {
  readonly members = new Set<Span>();

  override append(child: Span): void {
    super.append(child);
    for (const member of this.members) {
      member.first = this.first;
      member.last = child;
    }
  }
}

export class Batches implements BatchObserver {
  private readonly gauges = new Map<string, Gauge>();

  constructor(
    private readonly world: WorldView,
    private readonly ledger: Ledger,
    private readonly visits: Visits,
  ) {}

  joined(node: Node, id: number, batching: Batching): MemberObserver {
    const { world, visits } = this;
    const { kernel } = world;
    const gauge = this.gaugeOf(node, batching);
    const visit = visits.causeAt(node, id);
    let step = visit && stepOf(visit, this.ledger.queue(node, batching.name, false), kernel.now);
    let batch: BatchSpan | undefined;
    gauge?.shift(kernel.now, 1, 0);
    return {
      began(batchId) {
        batch = visits.batches.get(batchId) as BatchSpan;
        gauge?.shift(kernel.now, -1, 1);
        if (step === undefined) return;
        step.end(kernel.now);
        step = new Span('step', batch.name, node, batch.hop, kernel.now, visit, undefined);
        batch.members.add(step);
      },
      left(result) {
        gauge?.shift(kernel.now, batch ? 0 : -1, batch ? -1 : 0);
        if (step === undefined) return;
        batch?.members.delete(step);
        if (result === undefined) step.end(kernel.now, 'cancelled');
        else if (result.ok) step.end(kernel.now, result.degraded ? 'degraded' : 'ok');
        else step.end(kernel.now, result.status === 'no' ? 'ok' : 'failed', String(result.error));
      },
    };
  }

  /** Returns a gauge of the request slots in running batches. It is saturated only while all batches are full. */
  private gaugeOf(node: Node, { name, size, concurrency }: Batching): Gauge | undefined {
    if (concurrency === Infinity) return undefined;
    const key = `${node.name} ${name}`;
    const known = this.gauges.get(key);
    if (known !== undefined) return known;
    const gauge = new Gauge(node.name, `places in the ${name}`, size * concurrency, this.ledger.period, name);
    this.ledger.group(node).resources.push(gauge);
    return put(this.gauges, key, gauge);
  }

  began(node: Node, id: number, size: number): void {
    const { work } = this.ledger.group(node);
    const span = new BatchSpan(
      'step',
      `batch of ${size}`,
      node,
      work,
      this.world.kernel.now,
      undefined,
      undefined,
    );
    span.id = id;
    this.visits.batches.set(id, span);
  }

  ended(id: number): void {
    this.visits.batches.delete(id);
  }
}
