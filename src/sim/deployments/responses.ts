/** Tells listeners about the responses of one group, with their latencies. */
import type { Duration, Instant } from '../../kernel/time.js';
import type { ResponseListener } from '../../model/control-plane.js';
import type { NodeId, Reply, Request } from '../../model/message.js';
import type { Responses } from '../world/node.js';
import { Arrivals } from './arrivals.js';

export class ResponseListeners implements Responses {
  /** Receives each request that a crash has left without a response. */
  onLost: ((node: NodeId) => void) | undefined;
  private listeners: { readonly listener: ResponseListener; readonly isAlive: () => boolean }[] = [];
  private readonly open = new Arrivals();

  constructor(private readonly clock: { readonly now: Instant }) {}

  add(listener: ResponseListener, isAlive = () => true): void {
    this.listeners = [...this.listeners.filter((each) => each.isAlive()), { listener, isAlive }];
  }

  received(node: NodeId, { id }: Request): void {
    this.open.add(node, id, this.clock.now);
  }

  responded(node: NodeId, { id, f, name }: Request, status: Reply['status']): void {
    const { now } = this.clock;
    this.ended(node, name ?? f, status, now - this.open.take(node, id, now));
  }

  ended(node: NodeId, operation: string, status: Reply['status'], latency: Duration): void {
    for (const { listener, isAlive } of this.listeners)
      if (isAlive()) listener(node, operation, status, latency);
  }

  crashed(node: NodeId): void {
    for (let lost = this.open.clear(node); lost > 0; lost--) this.onLost?.(node);
  }
}
