/**
 * Message accounting. Per-replica counts let the conservation audit check that every accepted message is accounted
 * for. The `Ledger` tracks messages across crashes and replicas to find lost messages.
 */
import type { Effect, StoredMessage } from './machine/commands.js';
import type { Queue } from './machine/state.js';
import type { State } from './types.js';

export function countEffect({ subscriptions, setup }: Queue, effect: Effect): void {
  if (effect.kind === 'published') for (const subscription of subscriptions) subscription.accepted++;
  else if (effect.kind === 'discarded') subscriptions[effect.subscription]!.discarded++;
  else if (effect.kind === 'acked' || (effect.kind === 'deliver' && setup.params.ack === 'auto'))
    subscriptions[effect.subscription]!.acknowledged++;
}

export const balancesOf = ({ subscriptions }: Queue) =>
  subscriptions.map(({ index, accepted, acknowledged, discarded, items }) => ({
    of: `messages of subscription ${index + 1}`,
    entered: accepted,
    ended: { acknowledged, 'dropped or dead': discarded },
    pending: items.size,
  }));

export function forgetEffects({ applied, confirmed }: State): void {
  while (applied.length > 0) applied.pop();
  while (confirmed.length > 0) confirmed.pop();
}

interface Progress {
  isConfirmed: boolean;
  wasDelivered: boolean;
}

/**
 * Tracks each message from when a replica stores it until a replica removes it on purpose. Messages are identified by
 * object identity, because replicas and disks share the message objects.
 */
export class Ledger {
  /** The tracked messages of each subscription. */
  private open: readonly Map<StoredMessage, Progress>[] = [];

  /** Records the effects of one event on a node. */
  read({ queue, applied, confirmed }: State): void {
    if (this.open.length === 0) this.open = queue.subscriptions.map(() => new Map());
    for (const effect of applied) {
      const { kind } = effect;
      if (kind === 'published') {
        for (const open of this.open)
          if (!open.has(effect.message))
            open.set(effect.message, { isConfirmed: false, wasDelivered: false });
      } else if (kind === 'deliver' && queue.setup.params.ack !== 'auto') {
        const progress = this.open[effect.subscription]!.get(effect.message);
        if (progress !== undefined) progress.wasDelivered = true;
      } else if (kind === 'acked' || kind === 'discarded' || kind === 'deliver')
        this.open[effect.subscription]!.delete(effect.message);
    }
    for (const message of confirmed)
      for (const open of this.open) {
        const progress = open.get(message);
        if (progress !== undefined) progress.isConfirmed = true;
      }
  }

  /** The confirmed messages of a subscription that this replica should hold, but does not. */
  missingFrom(queue: Queue, subscription: number): readonly (readonly [StoredMessage, Progress])[] {
    const held = messagesIn([queue], subscription);
    return [...this.open[subscription]!].filter(
      ([message, { isConfirmed }]) => isConfirmed && !held.has(message),
    );
  }
}

export function messagesIn(replicas: readonly Queue[], subscription: number): ReadonlySet<StoredMessage> {
  const items = replicas.flatMap(({ subscriptions }) => [...subscriptions[subscription]!.items.values()]);
  return new Set(items.map(({ message }) => message));
}
