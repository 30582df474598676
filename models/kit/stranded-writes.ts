/**
 * Measures the recovery point of a store whose failovers never discard writes. It counts the acknowledged writes that
 * no running member has. It also measures the longest time from the acknowledgement of such a write to the crash of the
 * last member that had it.
 */
import {
  dataLossMeasures,
  type Instant,
  type Model,
  type ModelTypes,
  type Monitor,
  type MonitoredGroup,
  type NodeId,
} from '../../src/model/index.js';

export interface Writes<State, Write> {
  /** The position up to which the member knows that writes are acknowledged. It never decreases until a crash. */
  acknowledged(state: State): number;
  /**
   * Returns the write at a 1-based position, or `undefined` for other entries. A `slot` is reused only if its write is
   * lost.
   */
  at(state: State, position: number): (Write & { readonly slot: number | string }) | undefined;
  has(state: State, write: Write): boolean;
  /**
   * Whether the survivors continue without the stranded writes. If so, these count as lost even if the crashed members
   * return.
   */
  readonly continuesWithout: boolean;
}

/** Adds the measures that `rpo` needs. They are recorded only if an expectation refers to one of them. */
export function withStrandedWrites<T extends ModelTypes, Write>(
  store: Model<T>,
  writes: Writes<T['state'], Write>,
): Model<T> {
  return {
    ...store,
    measures: { ...store.measures, ...dataLossMeasures },
    monitor(group: MonitoredGroup<T>) {
      const own = store.monitor!(group);
      const losses = group as unknown as Losses;
      return losses.isBounded('data-loss') || losses.isBounded('lost-writes')
        ? watching(own, losses, writes)
        : own;
    },
  } as Model<T>;
}

type Losses = MonitoredGroup<ModelTypes & { measures: keyof typeof dataLossMeasures }>;

function watching<T extends ModelTypes, Write>(
  own: Monitor<T>,
  { measure }: Losses,
  writes: Writes<T['state'], Write>,
): Monitor<T> {
  const running = new Map<
    NodeId,
    { readonly state: T['state']; readonly since: Instant; position: number }
  >();
  const crashes: { readonly state: T['state']; readonly at: Instant }[] = [];
  const kept = new Map<number | string, { readonly write: Write; readonly at: Instant }>();
  let lost = 0;
  let longest = 0;

  function spanOf(slot: number | string, now: Instant): number {
    const { write, at } = kept.get(slot)!;
    const lostAt = crashes.filter(({ state }) => writes.has(state, write)).at(-1)?.at ?? now;
    // Report at least 1 ns, so that a lost write differs from no loss.
    return Math.max(lostAt - at, 1);
  }
  function lose(slot: number | string, now: Instant): void {
    longest = Math.max(longest, spanOf(slot, now));
    kept.delete(slot);
    lost++;
  }
  /** Returns `undefined` if no member has survived. Members that restart together are not survivors. */
  function stranded(now: Instant): (number | string)[] | undefined {
    const survivors = [...running.values()].filter(({ since }) => since < now);
    if (survivors.length === 0) return undefined;
    return [...kept].flatMap(([slot, { write }]) =>
      survivors.some(({ state }) => writes.has(state, write)) ? [] : slot,
    );
  }
  function note(state: T['state'], position: number, now: Instant): void {
    const write = writes.at(state, position);
    if (write === undefined) return;
    const known = kept.get(write.slot);
    if (known !== undefined && writes.has(state, known.write)) return;
    if (known !== undefined) lose(write.slot, now);
    kept.set(write.slot, { write, at: now });
  }

  return {
    ...own,
    after(node, state, now) {
      const end = writes.acknowledged(state);
      const member = running.get(node);
      if (member === undefined) {
        // The check waits for the restart, because messages that were sent before the crash may still arrive.
        if (writes.continuesWithout) for (const slot of stranded(now) ?? []) lose(slot, now);
        running.set(node, { state, since: now, position: end });
      } else while (member.position < end) note(state, ++member.position, now);
      return own.after(node, state, now);
    },
    crashed(node, now) {
      const member = running.get(node);
      if (member !== undefined) crashes.push({ state: member.state, at: now });
      running.delete(node);
      own.crashed?.(node, now);
    },
    ended(now) {
      own.ended?.(now);
      const slots = stranded(now);
      if (kept.size + lost === 0 || slots === undefined) return;
      measure('lost-writes', lost + slots.length);
      measure(
        'data-loss',
        slots.reduce<number>((most, slot) => Math.max(most, spanOf(slot, now)), longest),
      );
    },
  };
}
