/** Records when a group had an open transaction, to tell whether a crash only happened to miss one. */
import type { Instant, NodeId } from '../../../src/model/index.js';
import type { State } from './types.js';

export class OpenTime {
  private readonly open = new Set<NodeId>();
  /** The crashes that interrupted a transaction. */
  private readonly met: { readonly node: NodeId; readonly at: Instant }[] = [];
  private since = 0;
  private total = 0;

  after(node: NodeId, { lanes }: State, now: Instant): void {
    this.advance(now);
    if (lanes.some(({ transaction }) => transaction !== undefined)) this.open.add(node);
    else this.open.delete(node);
  }

  crashed(node: NodeId, now: Instant): void {
    this.advance(now);
    if (this.open.delete(node)) this.met.push({ node, at: now });
  }

  missedBy(nodes: readonly NodeId[], at: Instant, end: Instant) {
    const total = this.total + (this.open.size > 0 ? Math.max(0, end - this.since) : 0);
    if (total === 0 || this.met.some((each) => each.at === at && nodes.includes(each.node))) return undefined;
    return { what: 'open transaction', share: Math.min(1, total / end) };
  }

  private advance(now: Instant): void {
    if (this.open.size > 0) this.total += now - this.since;
    this.since = now;
  }
}
