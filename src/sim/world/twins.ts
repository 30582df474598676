/**
 * Twins: nodes that run as two copies with one identity (Bano et al., "Twins: BFT Systems Made Robust", OPODIS 2021).
 *
 * The second copy is a node with an id and a name of its own, so traces and journals tell the two apart. It is not among
 * the members of its group. Models and network rules see only its identity, which is the id of the original.
 */
import { put } from '../../kernel/collect.js';
import type { Message, NodeId, Received } from '../../model/message.js';
import type { WorldCore } from './core.js';
import type { Group, Node } from './node.js';

/** The nodes that talk to the second copies while one fault lasts. */
export interface Audience {
  readonly twins: readonly NodeId[];
  readonly nodes: ReadonlySet<NodeId>;
  /** The nodes that talk to both copies. */
  readonly both: ReadonlySet<NodeId>;
  /** How many more times the copies send each of their messages. */
  readonly repeats: number;
  /** The number of messages that the second copies have sent to other nodes, or that were sent to them. */
  affected: number;
}

export class Twins {
  readonly audiences: Audience[] = [];
  private readonly copies = new Map<NodeId, NodeId>();

  constructor(private readonly world: Pick<WorldCore, 'nodes' | 'network' | 'kernel' | 'asNode'>) {}

  /** Makes an honest node a twin for the rest of the run. Returns its second copy, which has yet to be started. */
  add(node: Node): Node {
    const { network, kernel } = this.world;
    const copy = node.group.addCopy!(node);
    node.isHonest = copy.isHonest = false;
    network.identities ??= [];
    network.identities[put(this.copies, node.id, copy.id)] = node.id;
    this.world.asNode(node, () => node.group.monitor?.crashed?.(node.id, kernel.now));
    hideFromMonitor(node.group, [node.id, copy.id]);
    return copy;
  }

  /** The nodes that receive a message, once for each time that it is sent. */
  receiversOf(from: NodeId, addressee: NodeId): readonly NodeId[] {
    const sender = this.world.network.identityOf(from);
    const to = this.world.network.identityOf(addressee);
    const ofSender = this.audienceOf(sender);
    const ofReceiver = this.audienceOf(to);
    if (ofSender === undefined && ofReceiver?.both.has(sender)) {
      ofReceiver.affected++;
      return [to, this.copies.get(to)!];
    }
    const hearsBoth = ofReceiver === undefined && ofSender?.both.has(to);
    if (hearsBoth && from !== sender) ofSender!.affected++;
    const receiver = hearsBoth ? to : this.receiverOf(from, addressee);
    const repeats = ofReceiver === undefined ? (ofSender?.repeats ?? 0) : 0;
    return receiver === undefined ? [] : new Array<NodeId>(1 + repeats).fill(receiver);
  }

  /** Returns the node that receives a message, or `undefined` if the addressee talks to the sender's other copy. */
  private receiverOf(from: NodeId, addressee: NodeId): NodeId | undefined {
    const { network } = this.world;
    const sender = network.identityOf(from);
    const to = network.identityOf(addressee);
    if (sender === to) return from;
    const isCopy = from !== sender;
    const ofSender = this.audienceOf(sender);
    const ofReceiver = this.audienceOf(to);
    // Twins collude: the originals talk to each other, and so do the second copies.
    const isCollusion = ofSender !== undefined && ofReceiver !== undefined;
    if (isCollusion && !isCopy) return to;
    if (!isCollusion && isCopy !== (ofSender?.nodes.has(to) ?? false)) return undefined;
    if (isCopy) ofSender!.affected++;
    if (!isCollusion && !ofReceiver?.nodes.has(sender)) return to;
    if (ofReceiver !== ofSender) ofReceiver!.affected++;
    return this.copies.get(to);
  }

  /** Replaces the id of a second copy, with which the call engine signs its requests and replies, by its identity. */
  disguised(from: NodeId, message: Message): Message {
    const identity = this.world.network.identityOf(from);
    const isRevealing = identity !== from && (message as Received<Message>).from === from;
    return isRevealing ? ({ ...message, from: identity } as Message) : message;
  }

  /** Of overlapping faults, the latest applies. */
  private audienceOf(node: NodeId): Audience | undefined {
    const { audiences } = this;
    for (let i = audiences.length - 1; i >= 0; i--)
      if (audiences[i]!.twins.includes(node)) return audiences[i];
    return undefined;
  }
}

function hideFromMonitor({ monitor }: Group, hidden: readonly NodeId[]): void {
  if (monitor === undefined) return;
  const after = monitor.after?.bind(monitor);
  const ifHonest: typeof after = (node, state, now) =>
    hidden.includes(node) ? undefined : after?.(node, state, now);
  monitor.after = ifHonest;
  for (const event of ['crashed', 'paused', 'resumed'] as const) {
    const report = monitor[event]?.bind(monitor);
    monitor[event] = (node, now) => (hidden.includes(node) ? undefined : report?.(node, now));
  }
  // The monitor can no longer account for all work of the group.
  monitor.balances = noBalances;
}

const noBalances = () => [];
