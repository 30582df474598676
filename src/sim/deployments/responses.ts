/** Tells listeners about the responses of one group, with their latencies. */
import { put } from '../../kernel/collect.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { ResponseListener } from '../../model/control-plane.js';
import type { NodeId, Reply, Request } from '../../model/message.js';
import type { Responses } from '../world/node.js';

export class ResponseListeners implements Responses {
  /** Receives each request that a crash has left without a response. */
  onLost: ((node: NodeId) => void) | undefined;
  private listeners: { readonly listener: ResponseListener; readonly isAlive: () => boolean }[] = [];
  /** The arrival times of the requests that each node has not yet responded to, by their ids. */
  private readonly open = new Map<NodeId, Map<number, Instant>>();

  constructor(private readonly clock: { readonly now: Instant }) {}

  add(listener: ResponseListener, isAlive = () => true): void {
    this.listeners = [...this.listeners.filter((each) => each.isAlive()), { listener, isAlive }];
  }

  received(node: NodeId, { id }: Request): void {
    (this.open.get(node) ?? put(this.open, node, new Map<number, Instant>())).set(id, this.clock.now);
  }

  responded(node: NodeId, { id, f, name }: Request, status: Reply['status']): void {
    const open = this.open.get(node);
    const arrivedAt = open?.get(id) ?? this.clock.now;
    open?.delete(id);
    this.ended(node, name ?? f, status, this.clock.now - arrivedAt);
  }

  ended(node: NodeId, operation: string, status: Reply['status'], latency: Duration): void {
    for (const { listener, isAlive } of this.listeners)
      if (isAlive()) listener(node, operation, status, latency);
  }

  crashed(node: NodeId): void {
    for (const _ of this.open.get(node) ?? []) this.onLost?.(node);
    this.open.delete(node);
  }
}
