/**
 * Joins the compiled nodes to the world, and carries their requests and replies.
 *
 * A packet goes directly from event to event. Where a fault or a trace needs to see it, it becomes a message of the
 * general engine for that hop, so refusals, pauses, partitions and retransmissions exist only there.
 */

import { put } from '../../kernel/collect.js';
import type { Duration } from '../../kernel/time.js';
import type { Message, NodeId, Request as RequestMessage } from '../../model/index.js';
import { CONNECT } from '../../model/index.js';
import type { Calls } from '../calls/calls.js';
import type { Attempt } from '../calls/edge.js';
import { requestOf } from '../calls/request.js';
import type { Network } from '../world/network.js';
import type { Node } from '../world/node.js';
import type { Trace } from '../world/trace.js';
import type { World } from '../world/world.js';
import type { Loop } from './loop.js';
import { type Op, type Packet, Request } from './request.js';

/** What the tier needs of a compiled node; see `server.ts`. */
export type Endpoint = Request['server'] & {
  needsIdentity(op: Op): boolean;
  receive(request: Request): void;
};

/** The run has met something that only the general engine can do, and must begin again there. */
export class Unsupported extends Error {}

export class Tier {
  readonly loop: Loop;
  readonly calls: Calls;
  /** By node id. */
  readonly servers: Endpoint[] = [];
  private readonly network: Network;
  private readonly nodes: readonly Node[];
  private readonly ops = new Map<string, Op>();
  /** The messages that stand for packets in the trace. */
  private readonly traced = new WeakMap<Packet, Message>();

  constructor(
    readonly world: World,
    private readonly trace: Trace | undefined,
  ) {
    this.loop = world.kernel as Loop;
    this.calls = world.callers.calls;
    this.network = world.network;
    this.nodes = world.nodes;
    this.calls.carrier = this;
    this.network.carrier = this;
  }

  op(name: string): Op {
    const { kinds, byOperation } = this.world;
    return (
      this.ops.get(name) ??
      put(this.ops, name, {
        index: this.ops.size,
        name,
        kind: kinds.kindOf(name),
        isRead: kinds.isRead(name),
        jobClass: byOperation ? name : undefined,
      })
    );
  }

  giveUp(what: string): void {
    this.world.abort(new Unsupported(what));
  }

  // ---- the way to the server

  /** Sends the request of an attempt. Returns false if the call engine must send a message instead. */
  send({ operation, id, to, traced }: Attempt, left: Duration | undefined): boolean {
    const { edge, outgoing, policy } = operation;
    const spec: typeof outgoing.request & { readonly op?: Op } = outgoing.request;
    if (traced !== undefined || spec === CONNECT || !this.isDirect(edge.caller, to)) return false;
    const server = this.servers[to]!;
    const op = spec.op ?? this.op(spec.f);
    const identity = server.needsIdentity(op) ? requestOf(edge, outgoing, id, policy, left) : undefined;
    const { sequence, tokens, depth } = outgoing;
    const { key, value = null } = spec;
    this.carry(
      edge.caller,
      to,
      new Request(server, edge.caller, id, op, key, value, sequence, tokens, depth, left, identity),
    );
    return true;
  }

  arrive(request: Request): void {
    const { world, nodes } = this;
    const server = request.server as Endpoint;
    const node = nodes[server.id]!;
    if (!this.delivers(request, request.from, node)) return;
    world.work.arrived(node, request, nodes[request.from]!.group === node.group ? 0 : 1);
    if (node.listener !== undefined && world.callers.handshakes.rejects(node, request.shared)) return;
    node.requests++;
    this.calls.setAtCallee(request, true);
    if (request.deadline !== undefined) request.deadline += this.loop.now;
    server.receive(request);
  }

  /** Takes over a request that has arrived as a message. */
  adopt(message: RequestMessage, to: NodeId): void {
    const { from, id, key, value = null, sequence, tokens, depth = 0, until } = message;
    const server = this.servers[to]!;
    const op = this.op(message.name ?? message.f);
    const identity = server.needsIdentity(op) ? message : undefined;
    const request = new Request(server, from, id, op, key, value, sequence, tokens, depth, until, identity);
    if (this.world.spans !== undefined) request.tracedId = id;
    server.receive(request);
  }

  // ---- the way back

  reply(request: Request): void {
    const from = request.server.id;
    this.calls.setAtCallee(request, false);
    if (request.tracedId === undefined && this.isDirect(from, request.from))
      this.carry(from, request.from, request);
    else this.world.send(from, request.from, request.reply());
  }

  returned(request: Request): void {
    if (this.delivers(request, request.server.id, this.nodes[request.from]!))
      this.calls.reply(request.from, request.reply());
  }

  // ---- the network

  isDirect(from: NodeId, to: NodeId): boolean {
    const { rules } = this.network;
    for (let i = 0; i < rules.length; i++) if (rules[i]!.blocks(from, to)) return false;
    return from !== to;
  }

  carry(from: NodeId, to: NodeId, packet: Packet): void {
    const latency = this.network.latency(from, to);
    this.network.sent++;
    this.loop.afterLatency(latency, packet);
    if (this.trace !== undefined) this.note(this.trace, from, to, packet, latency);
  }

  /** Returns false if a fault affects the receiver. The world has then taken the packet. */
  delivers(packet: Packet, from: NodeId, node: Node): boolean {
    this.network.delivered++;
    if (node.plain === true) return true;
    this.world.deliver(node, from, this.traced.get(packet) ?? packet.message());
    return false;
  }

  /** The number of packets on their way. */
  pending(): number {
    return this.loop.scheduled().filter((event) => 'message' in event).length;
  }

  private note(trace: Trace, from: NodeId, to: NodeId, packet: Packet, latency: Duration): void {
    const { now } = this.loop;
    if (now + latency < trace.from) return;
    if (now > trace.to) {
      this.traced.delete(packet);
      return;
    }
    const message = packet.message();
    this.traced.set(packet, message);
    trace.message(from, to, message, now, now + latency, 'delivered');
  }
}
