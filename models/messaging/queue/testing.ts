/** What a queue assumes, what hunts should reach, and what it holds at the end. */
import type { Assumptions, NodeView, SettingsOf } from '../../../src/model/index.js';
import type { params } from './params.js';
import type { State } from './types.js';

export const sometimes = (p: SettingsOf<typeof params>) =>
  [
    p.ack === 'manual' &&
      [p.consumers, p.subscribers].some((groups) => (groups as { nodes: string[] }).nodes.length > 0) &&
      'a message is redelivered',
    p.deduplicate > 0 && 'a repeated publish is recognised',
    'a node takes over stored messages',
  ] as const;

export type Condition = Exclude<ReturnType<typeof sometimes>[number], false>;

/** Windows and timeouts are measured by wall clocks, because they outlast restarts and leaders. */
export const assumes = (): Assumptions => ({ never: ['message-altered', 'record-lost', 'clock-jump'] });

/** Ids of the messages that the leaders hold, or all nodes if none leads. Split mirrors have several leaders. */
export function* held(nodes: readonly NodeView<State>[], subscription: number): Iterable<number> {
  const states = nodes.flatMap(({ state }) => state ?? []);
  const leaders = states.filter(({ role }) => role === 'leader');
  for (const { queue, log } of leaders.length > 0 ? leaders : states) {
    for (const { letter } of queue.subscriptions[subscription]!.items.values()) yield letter.id;
    for (const dead of queue.dead.values()) if (dead.subscription === subscription) yield dead.letter.id;
    for (const { command } of log?.unapplied() ?? []) if (command.kind === 'publish') yield command.letter.id;
  }
}
