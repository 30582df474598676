/**
 * Follows each message back to the action that caused it, for the measure `end-to-end`.
 *
 * An action is an operation of a client or a scheduled job. A call has the cause of the request for which it is made. A
 * store keeps that cause under the id of the message, which is the `operationSeed` of the request that published it and
 * of each request that delivers it. Models therefore pass nothing on. Only a run that bounds the measure has a lineage.
 */
import { put } from '../../kernel/collect.js';
import type { Instant } from '../../kernel/time.js';
import { END_TO_END } from '../../model/end-to-end.js';
import { enqueues } from '../../model/extensions.js';
import type { Message, NodeId, Reply, Request } from '../../model/message.js';
import type { WorldCore } from './core.js';
import type { Node } from './node.js';
import type { Cause, LineageHooks, Stored } from './observer.js';

/** A group that takes messages from a store and finishes them. A queue or an outbox is its own store. */
export interface Stage {
  readonly name: string;
  readonly store: string;
  /** Set if the measure of this stage is needed: the groups from which work can reach it. */
  readonly upstream: ReadonlySet<string> | undefined;
}

interface Tally {
  readonly stage: Stage;
  finished: number;
  /** The messages that were lost, or that remain at the end of the run. */
  readonly unfinished: { readonly message: Stored; readonly isLost: boolean }[];
  /** How many messages of each later stage descend from those of this stage. */
  readonly descendants: Map<string, number>;
}

/** A run with more messages is stopped, and is inconclusive. A message takes about 300 bytes. */
const MESSAGES_MAX = 4_000_000;

type LineagePort = Pick<WorldCore, 'kernel' | 'kinds' | 'nodes' | 'measures' | 'spans' | 'giveUp'>;

export class Lineage implements LineageHooks {
  /** The causes of the requests that have no response yet, by id. */
  private readonly open = new Map<number, Cause>();
  /** Each message in the last store that it has reached, by id. */
  private readonly messages = new Map<number, Stored>();
  private readonly tallies = new Map<string, Tally>();
  private readonly stores: ReadonlySet<string>;
  private isOver = false;

  /** @param startOf returns the intended start of the operation for which a client has sent a request */
  constructor(
    private readonly world: LineagePort,
    stages: readonly Stage[],
    private readonly startOf: (client: NodeId, request: number) => Instant | undefined,
  ) {
    for (const stage of stages)
      this.tallies.set(stage.name, { stage, finished: 0, unfinished: [], descendants: new Map() });
    this.stores = new Set(stages.map(({ store }) => store));
    world.measures.onMessage = this.finished.bind(this);
  }

  sent(from: NodeId, message: Message): void {
    if (message.kind === 'reply') this.ended((message as Reply).id);
    if (message.kind !== 'request') return;
    const { id, parent, operationSeed } = message as Request;
    const { group } = this.world.nodes[from]!;
    const cause =
      group.model === undefined
        ? actionAt(this.startOf(from, id) ?? this.world.kernel.now)
        : parent === undefined
          ? this.handling(group.name, operationSeed)
          : this.open.get(parent);
    if (cause !== undefined && !this.open.has(id)) this.open.set(id, cause);
  }

  beganOwn({ group }: Node, { id, operationSeed, meta }: Request): void {
    const isMessage = meta?.operationSeed !== undefined;
    const cause = isMessage ? this.handling(group.name, operationSeed) : actionAt(this.world.kernel.now);
    if (cause === undefined) this.open.delete(id);
    else this.open.set(id, cause);
  }

  began(node: Node, { id, f, operationSeed }: Request): void {
    const cause = this.open.get(id);
    if (cause === undefined) return;
    const { spans, kinds } = this.world;
    const { name: store, model } = node.group;
    const isStored = this.stores.has(store) && (enqueues.of(model) === true || !kinds.isRead(f));
    const stored = isStored
      ? (this.find(operationSeed, store) ?? this.add(operationSeed, store, cause))
      : undefined;
    spans?.journeys.reached(node, id, cause, stored?.publishedBy.since === cause.since ? stored : undefined);
  }

  /** A batch stands for the member whose action is oldest. */
  batched(id: number, members: readonly Request[]): void {
    let oldest: Cause | undefined;
    for (const member of members) {
      const cause = this.open.get(member.id);
      if (cause !== undefined && cause.since < (oldest?.since ?? Infinity)) oldest = cause;
    }
    if (oldest !== undefined) this.open.set(id, oldest);
  }

  ended(request: number): void {
    this.open.delete(request);
  }

  /** From now on, the stages report the messages that remain. */
  end(): void {
    this.isOver = true;
  }

  /**
   * A message that is stuck or lost in an earlier stage must count, or a stalled pipeline would look fast. Not every
   * such message would have led to the later stage, so they count in the proportion in which the finished ones did.
   */
  countUnfinished(): void {
    const { kernel, measures } = this.world;
    for (const { stage: last } of this.tallies.values())
      for (const { stage, finished, unfinished, descendants } of this.tallies.values()) {
        if (stage === last || last.upstream?.has(stage.name) !== true) continue;
        const share = finished === 0 ? 1 : (descendants.get(last.name) ?? 0) / finished;
        const leadsOn = (store: string) => store === last.store || last.upstream!.has(store);
        let due = 0.5;
        for (const { message, isLost } of unfinished) {
          const { since } = message.publishedBy;
          if (message.handledBy.some((by) => by.stage === stage.name && by.published.some(leadsOn))) continue;
          for (due += share; due >= 1; due--)
            measures.noteSince(last.name, END_TO_END, since, isLost ? Infinity : kernel.now - since);
        }
      }
  }

  private finished(name: string, id: number, timeInStage: number): void {
    const tally = this.tallies.get(name);
    if (tally === undefined) return;
    const { kernel, measures, spans } = this.world;
    const message = this.find(id, tally.stage.store);
    const isLost = timeInStage === Infinity;
    const isFinished = !isLost && !this.isOver;
    if (isFinished) tally.finished++;
    else if (message !== undefined) tally.unfinished.push({ message, isLost });
    if (tally.stage.upstream === undefined) return;
    if (message === undefined) {
      // The action is unknown, so the time in this stage is only a lower limit.
      measures.note(name, END_TO_END, timeInStage, { isUndecided: !isLost });
      return;
    }
    const { since } = message.publishedBy;
    measures.noteSince(name, END_TO_END, since, isLost ? Infinity : kernel.now - since);
    for (let by = message.publishedBy; by.message !== undefined; by = by.message.publishedBy) {
      const { descendants } = this.tallies.get(by.stage!)!;
      descendants.set(name, (descendants.get(name) ?? 0) + 1);
    }
    if (isFinished) spans?.journeys.finished(name, message);
  }

  /** Returns a new cause if the group is a stage that holds a message with this id. */
  private handling(stage: string, id: number): Cause | undefined {
    const store = this.tallies.get(stage)?.stage.store;
    const message = store === undefined ? undefined : this.find(id, store);
    if (message === undefined) return undefined;
    const cause = { since: message.publishedBy.since, message, stage, published: [], traced: undefined };
    message.handledBy.push(cause);
    return cause;
  }

  private find(id: number, store: string): Stored | undefined {
    let message = this.messages.get(id);
    while (message !== undefined && message.store !== store) message = message.earlier;
    return message;
  }

  private add(id: number, store: string, publishedBy: Cause): Stored {
    if (this.messages.size === MESSAGES_MAX)
      this.world.giveUp(`followed more than ${MESSAGES_MAX} messages for the measure ${END_TO_END}`);
    publishedBy.published.push(store);
    const earlier = this.messages.get(id);
    return put(this.messages, id, { store, publishedBy, earlier, handledBy: [], traced: undefined });
  }
}

const actionAt = (since: Instant): Cause => ({ since, published: [], traced: undefined });
