/** Traces batches. The work and the calls of a batch are recorded once, and appear in the trace of every member. */
import { put } from '../../kernel/collect.js';
import type { Batching } from '../../model/process.js';
import type { Node } from '../world/node.js';
import type { BatchObserver, MemberObserver } from '../world/observer.js';
import type { WorldView } from '../world/options.js';
import type { Hops } from './hops.js';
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
  constructor(
    private readonly world: WorldView,
    private readonly hops: Hops,
    private readonly visits: Visits,
  ) {}

  joined(node: Node, id: number, batching: Batching): MemberObserver | undefined {
    const { world, visits } = this;
    const { kernel } = world;
    const visit = visits.causeAt(node, id);
    if (visit === undefined) return undefined;
    const { hops } = this;
    let step = stepOf(visit, hops.queue(node, batching.name, false), kernel.now);
    let batch: BatchSpan | undefined;
    return {
      began(batchId, size) {
        batch = (visits.batches.get(batchId) ??
          put(
            visits.batches,
            batchId,
            new BatchSpan(
              'step',
              `batch of ${size}`,
              node,
              hops.group(node).work,
              kernel.now,
              undefined,
              undefined,
            ),
          )) as BatchSpan;
        batch.choice = { weight: batch.choice.weight + visit.choice.weight / size, serial: undefined };
        step.end(kernel.now);
        step = new Span('step', batch.name, node, batch.hop, kernel.now, visit, undefined);
        batch.members.add(step);
      },
      left(result) {
        batch?.members.delete(step);
        if (result === undefined) step.end(kernel.now, 'cancelled');
        else if (result.ok) step.end(kernel.now, result.degraded ? 'degraded' : 'ok');
        else step.end(kernel.now, result.status === 'no' ? 'ok' : 'failed', String(result.error));
      },
    };
  }

  ended(id: number): void {
    this.visits.batches.delete(id);
  }
}
