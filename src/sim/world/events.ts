/** Describes the simulator's events in words, for tools that inspect a run event by event. */
import type { Kernel } from '../../kernel/kernel.js';
import type { Message } from '../../model/message.js';
import type { Node } from './node.js';

/** Numbers of the world's event handlers. */
interface Events {
  readonly deliver: number;
  readonly self: number;
  readonly timer: number;
  readonly synced: number;
  readonly callback: number;
}

export function describeEvents(kernel: Kernel, event: Events, nodes: readonly Node[]): void {
  const name = (id: number) => nodes[id]!.name;
  kernel.describe(event.deliver, {
    carries: (_to, _from, message) => message,
    describe: (to, from, kind) => `delivery of ${kind} from ${name(from)} to ${name(to)}`,
  });
  kernel.describe(event.self, {
    carries: (_id, _incarnation, message) => message,
    describe: (id, _incarnation, kind) => `${kind} of ${name(id)} to itself`,
  });
  kernel.describe(event.timer, {
    carries: (id, index) => nodes[id]!.ctx.timers.message(index),
    describe: (id, _index, kind) => `timer ${kind} of ${name(id)}`,
  });
  kernel.describe(event.synced, {
    carries: (_id, _incarnation, sync) => (sync as { readonly done: Message }).done,
    describe: (id, _incarnation, kind) => `sync of ${name(id)} is complete (${kind})`,
  });
  kernel.describe(event.callback, { describe: (id) => `a process of ${name(id)} resumes` });
}
