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

/** A message that waits to be sent again. */
interface Segment {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
  /** That of the sender. */
  readonly incarnation: number;
  retransmissions: number;
}

export class Retransmissions {
  /** The segment that is being sent. A partition drops a message at once, if at all. */
  private sending: Segment | undefined = undefined;
  private event: number | undefined = undefined;

  constructor(private readonly world: RetransmissionPort) {}

  dropped(from: NodeId, to: NodeId, message: Message): void {
    const { kernel, nodes, callers } = this.world;
    const known = this.sending?.message === message ? this.sending : undefined;
    const count = known?.retransmissions ?? 0;
    const at = kernel.now + Math.min(PAUSE_MAX, PAUSE_FIRST * (1 << count));
    if (count === RETRANSMISSIONS_MAX || at >= callers.awaitedUntil(from, to, message)) return;
    const segment = known ?? { from, to, message, incarnation: nodes[from]!.incarnation, retransmissions: 0 };
    kernel.post(at, this.event ?? this.addEvent(), from, 0, segment);
  }

  private send(segment: Segment): void {
    const { kernel, nodes, callers, network } = this.world;
    const { from, to, message } = segment;
    const { mode, incarnation } = nodes[from]!;
    if (mode === 'down' || incarnation !== segment.incarnation) return;
    if (kernel.now >= callers.awaitedUntil(from, to, message)) return;
    segment.retransmissions++;
    this.sending = segment;
    network.send(from, to, message);
    this.sending = undefined;
  }

  private addEvent(): number {
    const { kernel } = this.world;
    this.event = kernel.handler((_from, _, segment) => this.send(segment as Segment));
    kernel.describe(this.event, { describe: () => 'a connection retransmits' });
    return this.event;
  }
}
