/** Meters the resources `queue`, `per-key limit`, `consumer slots` and `storage`. Only the leader reports, so that nothing is counted twice. */
import { allowsBursts, type Meter, type MeterSpec } from '../../../src/model/index.js';
import { keyInData } from '../../kit/key-value.js';
import { DEATHS, type Effect } from './machine/commands.js';
import { lengthOf, type Queue, type Setup } from './machine/state.js';
import type { Params } from './params.js';

export interface QueueMeters {
  /** The backlog meters, indexed by key class. Classes that can overtake each other have separate backlogs. */
  readonly queues: readonly Meter[];
  /** The meters of the per-key limit, indexed by key class. The list is empty without `maxUnackedPerKey`. */
  readonly keyLimits: readonly Meter[];
  /** Present only if some subscription has a limited number of consumer slots. */
  readonly slots: Slots | undefined;
  /** The only meter of a queue without consumers. Its messages are no backlog, but they use up its `queueLimit`. */
  readonly storage?: Meter;
}

interface Slots {
  readonly meter: Meter;
  readonly bySubscription: readonly number[];
  /**
   * The number of slots of the first subscription that has a limit. The usage of other subscriptions is scaled to it.
   */
  readonly capacity: number;
  /** Whether the number of consumers can change. If so, capacity and usage are averages per consumer. */
  readonly changesSize: boolean;
}

const STORAGE = 'storage';

const hasLimitedStorage = ({ consumers, subscribers, queueLimit }: Params): boolean =>
  consumers.length + subscribers.length === 0 && queueLimit > 0 && queueLimit < Infinity;

/** A smaller queue is like the real one only if its messages expire sooner too, and no single value shortens `messageTtl`. */
export const storageAllowance = allowsBursts((given) => {
  const params = given as Params;
  const { queueLimit: size, ttl } = params;
  if (!hasLimitedStorage(params) || !params.messageTtl.isZero) return undefined;
  const window = ttl < Infinity && { window: { path: 'ttl', length: ttl } };
  return { meter: STORAGE, path: 'queueLimit', size, refill: 0, isCapacity: true, ...window };
});

/** Creates the meters. A queue that only stores messages, and has no limit, gets none. */
export function openMeters(
  { params, seats, subscriptions, classes }: Setup,
  meterOf: (spec: MeterSpec) => Meter,
  changesSize: boolean,
): QueueMeters | undefined {
  if (hasLimitedStorage(params)) {
    const storage = meterOf({ name: STORAGE, capacity: params.queueLimit });
    return { queues: [], keyLimits: [], slots: undefined, storage };
  }
  if (seats.size === 0) return undefined;
  const byClass = (spec: MeterSpec) => [
    meterOf(spec),
    ...classes.map((keyClass) => meterOf({ ...spec, name: `${spec.name} of class ${keyClass}`, keyClass })),
  ];
  const queues = byClass({ name: 'queue', queueLimit: params.queueLimit * subscriptions });
  const limit = params.maxUnackedPerKey;
  const keyLimits = limit < Infinity ? byClass({ name: 'per-key limit', capacity: limit }) : [];
  const bySubscription = Array.from({ length: subscriptions }, () => 0);
  for (const { subscription, prefetch } of seats.values())
    bySubscription[subscription] = prefetch + (changesSize ? 0 : bySubscription[subscription]!);
  for (const [i, slots] of bySubscription.entries()) bySubscription[i] = Math.min(slots, params.maxUnacked);
  const capacity = bySubscription.find((slots) => slots < Infinity);
  if (params.ack === 'auto' || capacity === undefined) return { queues, keyLimits, slots: undefined };
  return {
    queues,
    keyLimits,
    slots: { meter: meterOf({ name: 'consumer slots', capacity }), bySubscription, capacity, changesSize },
  };
}

/** Counts the effects of one command. Each subscription has its own copy of a message. */
export function countEffects(
  { queues, keyLimits, slots, storage }: QueueMeters,
  setup: Setup,
  effects: readonly Effect[],
): void {
  if (storage) {
    countPublishes(storage, effects);
    return;
  }
  for (const effect of effects) {
    if (!('message' in effect)) continue;
    const { kind, message } = effect;
    const keyClass = setup.classOf(message.key);
    const queue = queues[keyClass]!;
    if (kind === 'deliver') keyLimits[keyClass]?.offered();
    else if (kind === 'released') {
      const key = keyInData(message.key) as string | number;
      keyLimits[keyClass]!.completed();
      // Each subscription has its own limit.
      keyLimits[keyClass]!.held(
        effect.after,
        effect.subscription === 0 ? key : `${key} ${effect.subscription}`,
      );
    }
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

function countPublishes(storage: Meter, effects: readonly Effect[]): void {
  for (const { kind } of effects) {
    if (kind === 'published' || kind === 'refused') storage.offered();
    if (kind === 'published') storage.completed();
    else if (kind === 'refused') storage.rejected();
  }
}

const NONE: Queue['subscriptions'] = [];

/** `state` is the leader's state, or `undefined` on a follower. Slot usage is reported for the fullest subscription. */
export function reportLengths({ queues, slots, storage }: QueueMeters, state: Queue | undefined): void {
  storage?.inUse(state === undefined ? 0 : lengthOf(state, state.subscriptions[0]!));
  const subscriptions = state === undefined ? NONE : state.subscriptions;
  for (let keyClass = 0; keyClass < queues.length; keyClass++) {
    let length = 0;
    for (let i = 0; i < subscriptions.length; i++) length += subscriptions[i]!.waiting[keyClass]!;
    queues[keyClass]!.queued(length);
  }
  if (slots === undefined) return;
  let fullest = 0;
  for (let i = 0; i < subscriptions.length; i++) {
    const { consumers, taken } = subscriptions[i]!;
    if (taken === 0) continue;
    let limit = slots.bySubscription[i]!;
    if (slots.changesSize) {
      limit = 0;
      for (let k = 0; k < consumers.length; k++) limit += consumers[k]!.prefetch;
      limit = Math.min(limit, state!.setup.params.maxUnacked);
    }
    fullest = Math.max(fullest, taken / limit);
  }
  slots.meter.inUse(fullest * slots.capacity);
}
