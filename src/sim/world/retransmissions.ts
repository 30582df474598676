/**
 * Sends a request, a response or a handshake again that a partition has dropped, for as long as its caller waits.
 *
 * The pauses are those of TCP in RFC 6298: one second at first (§2.1, §2.4), and twice as long after each loss (§5.5),
 * up to a minute (§2.5). Each message has its own timer, as if it had its own connection.
 */
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import type { Message, NodeId } from '../../model/message.js';
import type { WorldCore } from './core.js';

export interface RetransmissionPort extends Pick<WorldCore, 'kernel' | 'nodes' | 'network'> {
  readonly callers: {
    /** The time at which nobody waits for this message any longer. */
    awaitedUntil(from: NodeId, to: NodeId, message: Message): Instant;
  };
}

const PAUSE_FIRST: Duration = SECOND;
const PAUSE_MAX: Duration = 60 * SECOND;
/** The default of `tcp_retries2` in Linux. After these, the message is lost. */
const RETRANSMISSIONS_MAX = 15;

export class Retransmissions {
  private readonly counts = new WeakMap<Message, number>();
  private event: number | undefined = undefined;

  constructor(private readonly world: RetransmissionPort) {}

  dropped(from: NodeId, to: NodeId, message: Message): void {
    const { kernel, nodes, callers, network } = this.world;
    const count = this.counts.get(message) ?? 0;
    const at = kernel.now + Math.min(PAUSE_MAX, PAUSE_FIRST * (1 << count));
    const isAwaited = () => at < callers.awaitedUntil(from, to, message);
    if (count === RETRANSMISSIONS_MAX || !isAwaited()) return;
    this.counts.set(message, count + 1);
    const sender = nodes[from]!;
    const { incarnation } = sender;
    kernel.post(at, this.event ?? this.addEvent(), from, 0, () => {
      if (sender.mode !== 'down' && sender.incarnation === incarnation && isAwaited())
        network.send(from, to, message);
    });
  }

  private addEvent(): number {
    const { kernel } = this.world;
    this.event = kernel.handler((_from, _, retransmit) => (retransmit as () => void)());
    kernel.describe(this.event, { describe: () => 'a connection retransmits' });
    return this.event;
  }
}
