/** Meters the resources `queue` and `prefetch slots`. Only the leader reports, so that nothing is counted twice. */
import type { Meter, MeterSpec } from '../../../src/model/index.js';
import { DEATHS, type Effect } from './machine/commands.js';
import type { Queue, Setup } from './machine/state.js';

export interface QueueMeters {
  readonly queue: Meter;
  /** Present only if some subscription has a limited number of prefetch slots. */
  readonly slots: Slots | undefined;
}

interface Slots {
  readonly meter: Meter;
  readonly bySubscription: readonly number[];
  /**
   * The number of slots of the first subscription that has a limit. The usage of other subscriptions is scaled to it.
   */
  readonly capacity: number;
  /** Whether consumers come and go. The capacity is then that of one consumer, and the usage is their mean. */
  readonly changesSize: boolean;
}

/** Creates the meters. A queue without consumers only stores messages, so it gets no meters. */
export function openMeters(
  { params, seats, subscriptions }: Setup,
  meterOf: (spec: MeterSpec) => Meter,
  changesSize: boolean,
): QueueMeters | undefined {
  if (seats.size === 0) return undefined;
  const queue = meterOf({ name: 'queue' });
  const bySubscription = Array.from({ length: subscriptions }, () => 0);
  for (const { subscription, prefetch } of seats.values())
    bySubscription[subscription] = prefetch + (changesSize ? 0 : bySubscription[subscription]!);
  for (const [i, slots] of bySubscription.entries()) bySubscription[i] = Math.min(slots, params.maxUnacked);
  const capacity = bySubscription.find((slots) => slots < Infinity);
  if (params.ack === 'auto' || capacity === undefined) return { queue, slots: undefined };
  return {
    queue,
    slots: { meter: meterOf({ name: 'prefetch slots', capacity }), bySubscription, capacity, changesSize },
  };
}

/** Counts the effects of one command. Each subscription has its own copy of a message. */
export function countEffects({ queue, slots }: QueueMeters, setup: Setup, effects: readonly Effect[]): void {
  for (const { kind } of effects) {
    if (kind === 'published') queue.offered(setup.subscriptions);
    else if (kind === 'acked' || (kind === 'deliver' && setup.params.ack === 'auto')) queue.completed();
    else if (kind in DEATHS) queue.rejected();
    else if (kind === 'refused') {
      queue.offered(setup.subscriptions);
      // With reject-publish-dlx, one copy has been counted as a dead letter.
      queue.rejected(setup.subscriptions - Number(setup.params.overflow === 'reject-publish-dlx'));
    }
    if (kind === 'deliver') slots?.meter.offered();
    else if (kind === 'acked') slots?.meter.completed();
  }
}

/** `state` is the leader's state, or `undefined` on a follower. Slot usage is reported for the fullest subscription. */
export function reportLengths({ queue, slots }: QueueMeters, state: Queue | undefined): void {
  let waiting = 0;
  let fullest = 0;
  for (const { ready, blocked, consumers, index } of state?.subscriptions ?? []) {
    waiting += ready.length + blocked;
    if (slots === undefined) continue;
    let taken = 0;
    let present = 0;
    for (const { outstanding, prefetch } of consumers) {
      taken += outstanding.size;
      present += prefetch;
    }
    const limit = slots.changesSize
      ? Math.min(present, state!.setup.params.maxUnacked)
      : slots.bySubscription[index]!;
    if (taken > 0) fullest = Math.max(fullest, taken / limit);
  }
  queue.queued(waiting);
  slots?.meter.inUse(fullest * slots.capacity);
}
