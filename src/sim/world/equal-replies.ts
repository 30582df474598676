/** Calls to a group whose nodes are not trusted individually; see the trait `needsEqualReplies`. */
import { put } from '../../kernel/collect.js';
import { needsEqualReplies } from '../../model/extensions.js';
import { CONNECT, type Message, type NodeId, type Received, type Reply } from '../../model/message.js';
import type { Attempt } from '../calls/edge.js';
import type { WorldCore } from './core.js';

export class EqualReplies {
  /** The content of each node's reply. Both copies of a twin have the same id here, and so count once. */
  private readonly replies = new WeakMap<Attempt, Map<NodeId, string>>();

  constructor(private readonly world: Pick<WorldCore, 'nodes' | 'send'>) {}

  /** Sends a request to all members if its group needs equal replies. Returns false for any other message. */
  multicast(from: NodeId, to: NodeId, message: Message): boolean {
    if (message.kind !== 'request' || this.needed(from, to) === undefined) return false;
    for (const member of this.world.nodes[to]!.group.members) this.world.send(from, member, message);
    return true;
  }

  /** Counts a reply, and returns whether the caller must keep waiting. */
  awaitsMore(
    attempt: Attempt | undefined,
    { from, status, value, error, failure }: Received<Reply>,
  ): boolean {
    const needed = attempt && this.needed(attempt.operation.edge.caller, attempt.to);
    if (attempt === undefined || needed === undefined) return false;
    if (attempt.operation.outgoing.request === CONNECT) return false;
    // However many nodes have refused the request, the others may still execute it.
    if (failure !== undefined) return true;
    const replies = this.replies.get(attempt) ?? new Map<NodeId, string>();
    this.replies.set(attempt, replies);
    const content = put(replies, from, JSON.stringify([status, value, error]));
    return [...replies.values()].filter((each) => each === content).length < needed;
  }

  private needed(from: NodeId, to: NodeId): number | undefined {
    const { group } = this.world.nodes[to]!;
    if (group === this.world.nodes[from]!.group) return undefined;
    return needsEqualReplies.of(group.model)?.(group.members.length);
  }
}
