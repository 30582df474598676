/**
 * The queue of messages, timers and job completions at a node that is paused or delayed.
 *
 * A paused node handles nothing. When it resumes, it handles the whole queue before any new event. A delayed node
 * handles one item at a time, each after a delay. All events of such a node pass through this queue, so they stay in
 * order even if simultaneous events are shuffled.
 */

import { Fifo } from '../../kernel/fifo.js';
import type { Kernel } from '../../kernel/kernel.js';
import type { Inbox, Node } from './node.js';

export const createInbox = (): Inbox => ({
  waiting: new Fifo(),
  step: undefined,
  stepEnds: 0,
  left: undefined,
});

export class Inboxes {
  private readonly stepDone: number;

  constructor(
    private readonly kernel: Kernel,
    nodes: readonly Node[],
  ) {
    this.stepDone = kernel.handler((id) => {
      const node = nodes[id]!;
      node.inbox.step = undefined;
      node.inbox.waiting.shift()?.();
      this.go(node);
    });
    kernel.describe(this.stepDone, {
      describe: (id) => `${nodes[id]!.name} handles its next delayed event`,
    });
  }

  /** Appends an item to the node's queue. */
  add(node: Node, run: () => void): void {
    node.inbox.waiting.push(run);
    if (node.mode === 'up') this.go(node);
  }

  /** Processes the queue. A delayed node schedules its next item, and any other node handles all items immediately. */
  go({ id, inbox, delay }: Node): void {
    const { waiting } = inbox;
    if (delay === undefined) {
      this.interrupt(inbox);
      inbox.left = undefined;
      for (let run = waiting.shift(); run !== undefined; run = waiting.shift()) run();
    } else if (inbox.step === undefined && waiting.length > 0) {
      if (inbox.left === undefined) delay.affected++;
      inbox.stepEnds = this.kernel.now + (inbox.left ?? delay.by());
      inbox.left = undefined;
      inbox.step = this.kernel.schedule(inbox.stepEnds, this.stepDone, id, 0, undefined);
    }
  }

  /** The node is paused: stores the remaining time of the current delay. */
  interrupt(inbox: Inbox): void {
    if (inbox.step === undefined) return;
    inbox.left = inbox.stepEnds - this.kernel.now;
    this.kernel.cancel(inbox.step);
    inbox.step = undefined;
  }

  /** The node crashed: clears the queue. */
  clear(inbox: Inbox): void {
    this.interrupt(inbox);
    inbox.left = undefined;
    inbox.waiting.clear();
  }
}
