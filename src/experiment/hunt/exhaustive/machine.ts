/** One node of an exhaustive search: the state of its model, its disk, and the events that it awaits from itself. */

import { deepCopy } from '../../../kernel/deep-copy.js';
import type { Duration } from '../../../kernel/time.js';
import type { Message, NodeId, Reply } from '../../../model/message.js';
import { handlerOf } from '../../../sim/world/handlers.js';
import type { Node } from '../../../sim/world/node.js';
import { PlainDisk } from './disk.js';
import { Unsearchable } from './unsearchable.js';

/** A message to the node itself, the end of a sync or of a job, or a timer. */
export interface Awaited {
  readonly source: 'message' | 'sync' | 'job' | 'timer';
  readonly message: Message;
  /** Events with the same queue come in their order. */
  readonly queue: string | undefined;
  /** The name under which a timer is replaced. */
  readonly name?: string;
  /** The time that a timer or a job takes. */
  readonly delay?: Duration;
  /** The unsynced writes that a sync covers. */
  writes?: number;
}

export type Input =
  | { readonly kind: 'start' }
  | { readonly kind: 'message'; readonly message: Message }
  | { readonly kind: 'awaited'; readonly index: number }
  /** The node restarts at once, with this many of its unsynced writes. */
  | { readonly kind: 'crash'; readonly kept: number };

/** What a node does in one step. */
export interface Output {
  readonly sent: { readonly to: NodeId; readonly message: Message }[];
  readonly replies: Reply[];
}

/**
 * A clock advances by the delay of each timer that fires, and the wall clock also by 1 ns at each reading. With `counting`,
 * so does the monotonic clock. With `unread`, the clocks are no part of the state, and reading one throws {@link CLOCK_READ}.
 */
export type Clocks = 'unread' | 'timers' | 'counting';
export const CLOCK_READ = Symbol('a clock was read');

/** What stays the same for a node throughout a search. */
export interface Habitat {
  /** The node of a world that never runs. It gives the model, its names and its peers. */
  readonly node: Node;
  readonly params: unknown;
  readonly clocks: Clocks;
  isClient(node: NodeId): boolean;
}

export class Machine {
  state: unknown = undefined;
  persisted: unknown = undefined;
  readonly disk = new PlainDisk();
  /** Sorted by source and by the kind of timer, so that the order in which unrelated events arose does not count. */
  awaited: Awaited[] = [];
  monotonic: Duration = 0;
  wall: Duration = 0;
  output: Output = { sent: [], replies: [] };
  random: () => number = () => 0;
  readonly ctx: object;

  constructor(
    readonly habitat: Habitat,
    contextOf: (machine: Machine) => object,
  ) {
    this.ctx = contextOf(this);
  }

  step(input: Input, random: () => number): Output {
    this.output = { sent: [], replies: [] };
    this.random = random;
    if (input.kind === 'message') this.handle(input.message);
    else if (input.kind === 'awaited') this.handle(this.take(input.index));
    else this.start(input.kind === 'crash' ? input.kept : undefined);
    return this.output;
  }

  expect(event: Awaited): void {
    const rank = rankOf(event);
    const before = this.awaited.findLastIndex((each) => rankOf(each) <= rank);
    this.awaited.splice(before + 1, 0, event);
  }

  /** Whether the event may come next. */
  isDue({ queue }: Awaited, index: number): boolean {
    return queue === undefined || this.awaited.findIndex((each) => each.queue === queue) === index;
  }

  private take(index: number): Message {
    const [{ source, message, delay = 0, writes = 0 }] = this.awaited.splice(index, 1) as [Awaited];
    this.disk.keep(writes);
    for (const each of this.awaited) if (each.writes !== undefined) each.writes -= writes;
    if (source === 'timer' && this.habitat.clocks !== 'unread') {
      this.monotonic += delay;
      this.wall += delay;
    }
    return message;
  }

  private start(kept: number | undefined): void {
    const { id, group } = this.habitat.node;
    if (kept !== undefined) this.disk.crash(kept);
    this.awaited = [];
    this.monotonic = 0;
    const prepared = kept === undefined ? group.prepared?.(id) : group.preparedLater;
    this.state = group.model!.init(deepCopy(this.persisted), this.ctx as never, prepared);
  }

  private handle(message: Message): void {
    const { group } = this.habitat.node;
    const handler = handlerOf(group, message.kind);
    if (handler === undefined)
      throw new Error(`${group.model!.name} handles no messages of kind ${message.kind}`);
    if (handler.run(this.state, message, this.ctx as never) !== undefined)
      throw new Unsearchable(`${group.name} has processes`);
  }
}

const rankOf = ({ source, queue, message }: Awaited): string => `${source} ${queue ?? message.kind}`;
