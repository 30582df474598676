/** The timers of one node: one for each kind of message. */

import { objectList } from '../../kernel/collect.js';
import type { Kernel } from '../../kernel/kernel.js';
import type { Duration } from '../../kernel/time.js';
import type { Message, NodeId } from '../../model/message.js';
import { signed } from './signed.js';

/** What timers need from the world. */
export interface TimerPort {
  readonly kernel: Kernel;
  /** Creates the kernel's timer for the node's timer with this index. */
  addTimer(id: NodeId, index: number): number;
  /** Sets a kernel's timer to a time on the node's clock. */
  armTimer(id: NodeId, timer: number, after: Duration): void;
}

/** Observes and changes the timers of a node while a failure is shrunk. */
export interface TimerSteering {
  /** Returns the duration to use in place of `after`. */
  set(kind: string, after: Duration): Duration;
  fired(kind: string): void;
}

interface NamedTimer {
  readonly kind: string;
  readonly timer: number;
  message: Message;
  /** Number of times the timer was set or cancelled, to detect a firing that became obsolete during a pause. */
  epoch: number;
}

export class NodeTimers {
  private readonly timers = objectList<NamedTimer>();
  steering: TimerSteering | undefined = undefined;

  constructor(
    private readonly world: TimerPort,
    private readonly self: NodeId,
    private readonly identity: NodeId,
  ) {}

  set(message: Message, after: Duration): void {
    const timer = this.timerOf(message.kind) ?? this.addTimer(message);
    timer.message = message;
    timer.epoch++;
    this.world.armTimer(this.self, timer.timer, this.steering?.set(message.kind, after) ?? after);
  }

  cancel(kind: string): void {
    const timer = this.timerOf(kind);
    if (timer === undefined) return;
    timer.epoch++;
    this.world.kernel.cancelTimer(timer.timer);
  }

  has(kind: string): boolean {
    return this.timerOf(kind) !== undefined;
  }

  private timerOf(kind: string): NamedTimer | undefined {
    const { timers } = this;
    for (let i = 0; i < timers.length; i++) if (timers[i]!.kind === kind) return timers[i];
    return undefined;
  }

  private addTimer(message: Message): NamedTimer {
    const timer = {
      kind: message.kind,
      timer: this.world.addTimer(this.self, this.timers.length),
      message,
      epoch: 0,
    };
    this.timers.push(timer);
    return timer;
  }

  /** The message of the timer that fires. */
  message(index: number): Message {
    this.steering?.fired(this.timers[index]!.kind);
    return signed(this.timers[index]!.message, this.identity);
  }

  /** Returns a counter that changes whenever the timer is set or cancelled. */
  epoch(index: number): number {
    return this.timers[index]!.epoch;
  }

  /** Cancels all timers after a crash. */
  cancelAll(): void {
    for (const { timer } of this.timers) this.world.kernel.cancelTimer(timer);
  }
}
