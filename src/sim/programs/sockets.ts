/**
 * TCP connections between programs, with a handshake, ordered delivery, retransmission and resets.
 *
 * Segments are ordinary messages, so all network faults apply to them. A late or lost segment stalls only its own
 * connection. There are no acknowledgements: the network reports a loss, and the segment is sent again after a delay
 * that doubles (RFC 6298, with the bounds of Linux). The operating system of a paused node still accepts connections
 * and buffers data. There is no flow control.
 */

import { type Duration, MILLISECOND, SECOND } from '../../kernel/time.js';
import type { Message, NodeId } from '../../model/message.js';
import type { Accept, Origin, Socket, SocketEvents } from '../../model/program.js';
import type { ProgramHooks } from '../world/program-hooks.js';
import type { World } from '../world/world.js';

const KINDS = ['syn', 'syn-ack', 'data', 'fin', 'rst'] as const;

interface Segment extends Message {
  readonly kind: (typeof KINDS)[number];
  readonly from: NodeId;
  /** The fields are nested, so that a link without checksums does not alter them. TCP has its own checksum. */
  readonly tcp: {
    /** The number of the receiving end. Even numbers are the ends that opened a connection. */
    readonly id: number;
    readonly sequence: number;
    readonly bytes: string;
  };
}

/** The program that owns one end of a connection. */
export interface Owner {
  readonly open: Set<End>;
  /** Runs an event of the program as soon as its node is running. */
  run(origin: Origin | undefined, event: () => void): void;
  readonly accept: Accept | undefined;
}

const RETRANSMISSION = { handshake: SECOND, data: 200 * MILLISECOND, max: 120 * SECOND };
const RETRANSMISSIONS_MAX = { handshake: 6, data: 15 };

export class End implements Socket {
  state: 'connecting' | 'open' | 'closed' = 'connecting';
  owner: Owner | undefined;
  events: SocketEvents | undefined;
  other!: End;
  /** Whether the program has closed this end. It then gets no more events, not even those that are queued. */
  isReleased = false;
  sent = 0;
  received = 0;
  /** Data that was written during the handshake. */
  unsent = '';
  /** Segments that have overtaken an earlier one. */
  early: Map<number, Segment> | undefined;

  constructor(
    private readonly sockets: Sockets,
    readonly id: number,
    readonly node: NodeId,
    readonly peer: NodeId,
    readonly origin: Origin | undefined,
  ) {}

  write(bytes: string): void {
    if (this.state === 'connecting') this.unsent += bytes;
    else if (this.state === 'open') this.sockets.write(this, bytes);
  }

  close(): void {
    this.isReleased = true;
    if (this.state === 'open' && this.other.state !== 'closed') this.sockets.send(this, 'fin');
    this.sockets.release(this);
  }
}

export class Sockets {
  /** The active `reset` faults. Each returns whether it breaks the connection on which data is being sent. */
  readonly resets: ((from: NodeId, to: NodeId) => boolean)[] = [];
  onWrite: ProgramHooks['sockets']['onWrite'];
  private readonly ends = new Map<number, End>();
  private readonly losses = new WeakMap<Message, number>();
  private readonly event: { readonly local: number; readonly retransmit: number };
  private next = 0;

  constructor(
    private readonly world: World,
    private readonly ownerOf: (node: NodeId) => Owner | undefined,
  ) {
    const { kernel } = world;
    this.event = {
      local: kernel.handler((_, __, segment) => this.receive(segment as Segment)),
      retransmit: kernel.handler((to, _, segment) => this.retransmit(to, segment as Segment)),
    };
    kernel.describe(this.event.local, { describe: () => 'data arrives on a connection within a node' });
    kernel.describe(this.event.retransmit, { describe: () => 'a connection retransmits' });
  }

  connect(owner: Owner, from: NodeId, to: NodeId, origin: Origin | undefined, events: SocketEvents): Socket {
    const end = this.pair(from, to, origin);
    own(end, owner).events = events;
    this.send(end, 'syn');
    return end;
  }

  pipe(owner: Owner, node: NodeId, origin: Origin | undefined, events: SocketEvents, accept: Accept): Socket {
    const end = this.pair(node, node, origin);
    end.state = end.other.state = 'open';
    own(end, owner).events = events;
    own(end.other, owner).events = accept(end.other);
    return end;
  }

  private pair(from: NodeId, to: NodeId, origin: Origin | undefined): End {
    const near = new End(this, this.next++, from, to, origin);
    const far = new End(this, this.next++, to, from, origin);
    [near.other, far.other] = [far, near];
    this.ends.set(near.id, near).set(far.id, far);
    return near;
  }

  write(end: End, bytes: string): void {
    this.world.kernel.digest.text(bytes);
    const isReset = this.resets.some((breaks) => breaks(end.node, end.peer));
    this.onWrite?.(end.node, end.peer, isReset);
    if (!isReset) this.send(end, 'data', bytes);
    else for (const each of [end, end.other]) this.fail(each, 'ECONNRESET');
  }

  send(end: End, kind: Segment['kind'], bytes = ''): void {
    const sequence = kind === 'data' || kind === 'fin' ? end.sent++ : 0;
    const segment: Segment = { kind, from: end.node, tcp: { id: end.other.id, sequence, bytes } };
    const { world } = this;
    if (end.node !== end.peer) world.send(end.node, end.peer, segment);
    else world.kernel.post(world.kernel.now, this.event.local, end.node, 0, segment);
  }

  /** Handles a message if it is a segment. */
  receive(message: Message): boolean {
    if (!isSegment(message)) return false;
    const end = this.ends.get(message.tcp.id);
    if (end === undefined) return true;
    const { kind } = message;
    if (kind === 'syn') this.accept(end);
    else if (kind === 'rst') this.fail(end, end.state === 'connecting' ? 'ECONNREFUSED' : 'ECONNRESET');
    else if (end.state === 'closed') {
      if (kind !== 'fin') this.send(end, 'rst');
    } else {
      if (end.state === 'connecting') this.establish(end);
      if (kind !== 'syn-ack') this.inOrder(end, message);
    }
    return true;
  }

  private accept(end: End): void {
    if (end.state !== 'connecting') return;
    const owner = this.ownerOf(end.node);
    const accept = owner?.accept;
    if (accept === undefined) {
      this.send(end, 'rst');
      this.release(end);
      return;
    }
    end.state = 'open';
    own(end, owner!).events = accept(end);
    this.send(end, 'syn-ack');
  }

  private establish(end: End): void {
    end.state = 'open';
    notify(end, (events) => {
      events.connected?.();
      if (end.unsent !== '') end.write(end.unsent);
      end.unsent = '';
    });
  }

  private inOrder(end: End, arrived: Segment): void {
    if (arrived.tcp.sequence > end.received) {
      end.early ??= new Map();
      end.early.set(arrived.tcp.sequence, arrived);
    }
    let next = arrived.tcp.sequence === end.received ? arrived : undefined;
    for (; next !== undefined; next = end.early?.get(end.received)) {
      const { kind, tcp } = next;
      end.early?.delete(end.received);
      end.received++;
      notify(end, (events) => (kind === 'fin' ? events.end() : events.data(tcp.bytes)));
    }
  }

  private fail(end: End, code: Parameters<SocketEvents['error']>[0]): void {
    if (end.state === 'closed') return;
    this.release(end);
    const { owner } = end;
    if (owner === undefined) return;
    // This may happen during a write, and a program must not get an event while it is running.
    this.world.later(this.world.nodes[end.node]!, 0, () => notify(end, (events) => events.error(code)));
  }

  release(end: End): void {
    end.state = 'closed';
    end.owner?.open.delete(end);
    if (end.other.state !== 'closed') return;
    this.ends.delete(end.id);
    this.ends.delete(end.other.id);
  }

  /** Schedules the retransmission of a message that the network has lost, if it is a segment. */
  lost(to: NodeId, message: Message): void {
    const sender = isSegment(message) ? this.ends.get(message.tcp.id)?.other : undefined;
    if (sender === undefined) return;
    const phase = message.kind === 'data' || message.kind === 'fin' ? 'data' : 'handshake';
    const losses = this.losses.get(message) ?? 0;
    const { kernel } = this.world;
    const delay: Duration = Math.min(RETRANSMISSION.max, RETRANSMISSION[phase] * (1 << losses));
    this.losses.set(message, losses + 1);
    if (losses < RETRANSMISSIONS_MAX[phase])
      kernel.post(kernel.now + delay, this.event.retransmit, to, 0, message);
    else this.fail(sender, 'ETIMEDOUT');
  }

  /** Data is retransmitted even after its sender has closed the connection or crashed, as an operating system does. */
  private retransmit(to: NodeId, segment: Segment): void {
    const sender = this.ends.get(segment.tcp.id)?.other;
    if (sender === undefined || (segment.kind === 'syn' && sender.state === 'closed')) return;
    this.world.send(segment.from, to, segment);
  }
}

const isSegment = (message: Message): message is Segment =>
  'tcp' in message && (KINDS as readonly string[]).includes(message.kind);

/** The number of the connection to which a message belongs, if it is a segment. */
export const connectionOf = (message: Message): number | undefined =>
  isSegment(message) ? message.tcp.id >> 1 : undefined;

function own(end: End, owner: Owner): End {
  end.owner = owner;
  owner.open.add(end);
  return end;
}

const notify = (end: End, event: (events: SocketEvents) => void): void =>
  end.owner!.run(end.origin, () => {
    if (!end.isReleased) event(end.events!);
  });
