/**
 * Knows which node holds each request, so that its memory is freed exactly once.
 *
 * A node holds a request from its arrival until it is answered, cancelled or passed on to another node. A caller that
 * gives up changes nothing, because the work continues.
 */
import { sumOf } from '../../kernel/collect.js';
import { Waiting } from '../../kernel/waiting.js';
import type { NodeId, Request } from '../../model/message.js';
import type { Calls } from '../calls/calls.js';
import type { Node } from '../world/node.js';
import type { HeldWorkHooks } from '../world/observer.js';

interface Holding {
  readonly id: number;
  readonly from: NodeId;
  readonly node: Node;
  readonly count: number;
}

/** A node is searched for dropped requests when it holds this much more than after the last search. */
const SEARCH = { factor: 1.1, extra: 2 };

export class HeldWork implements HeldWorkHooks {
  private readonly all = new Waiting<Holding>();
  /** For each node, the number of its holdings, and the number above which it is searched. */
  private readonly sizes: { now: number; searchAbove: number }[] = [];

  constructor(private readonly calls: Calls) {}

  hold(node: Node, { id, from }: Request, count: number, received: number): void {
    const known = this.all.find(id);
    if (known?.node === node) {
      node.memory!.change(0, received);
      return;
    }
    if (known !== undefined) this.remove(known);
    if (node.memory === undefined) return;
    this.sizes[node.id] ??= { now: 0, searchAbove: 0 };
    const size = this.sizes[node.id]!;
    if (size.now > size.searchAbove) {
      this.releaseDropped(node, size.now);
      size.searchAbove = SEARCH.factor * size.now + SEARCH.extra;
    }
    size.now++;
    this.all.add({ id, from, node, count });
    node.memory.change(count, received);
  }

  release(id: number): void {
    const holding = this.all.find(id);
    if (holding !== undefined) this.remove(holding);
  }

  crashed(node: Node): void {
    if (node.memory === undefined) return;
    for (const holding of this.all.all()) if (holding.node === node) this.all.remove(holding);
    this.sizes[node.id] = { now: 0, searchAbove: 0 };
  }

  private remove(holding: Holding): void {
    this.all.remove(holding);
    this.sizes[holding.node.id]!.now--;
    holding.node.memory!.change(-holding.count, 0);
  }

  /**
   * A model may drop a request without a response, as a deposed leader does. Such a request must not look like a leak.
   * It is recognised because its caller has given up, and the node has no job or process left that could belong to it.
   */
  private releaseDropped(node: Node, held: number): void {
    const jobs = sumOf(node.stations ?? [], (each) => each.occupancy().inService + each.occupancy().waiting);
    const surplus = held - jobs - (node.processes?.requests ?? 0) - node.inbox.waiting.length;
    if (surplus <= 0 || this.calls.ledger.isProxying(node.id)) return;
    const abandoned = this.all
      .all()
      .filter((each) => each.node === node && each.id >= 0 && !this.calls.attemptOf(each.from, each.id));
    for (const holding of abandoned.slice(0, surplus)) this.remove(holding);
  }
}
