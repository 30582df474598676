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

/** A `slot` names an acknowledged write, and is reused only if that write is lost. */
type Slotted<Write> = Write & { readonly slot: number | string };

export interface Writes<State, Write> {
  /**
   * Follows a member from its start until its crash. The returned function is called after each step, and lists the writes that
   * the member has learned to be acknowledged in that step.
   */
  follow(state: State): () => readonly Slotted<Write>[];
  has(state: State, write: Write): boolean;
  /**
   * Whether the survivors continue without the stranded writes. If so, these count as lost even if the crashed members
   * return.
   */
  readonly continuesWithout: boolean;
}

/**
 * Follows the writes of a log.
 *
 * @param acknowledged the position up to which the member knows that writes are acknowledged; it never decreases until a crash
 * @param at returns the write at a 1-based position, or `undefined` for other entries
 */
export const inLog =
  <State, Write>(
    acknowledged: (state: State) => number,
    at: (state: State, position: number) => Slotted<Write> | undefined,
  ): Writes<State, Write>['follow'] =>
  (state) => {
    let position = acknowledged(state);
    return () => {
      const writes: Slotted<Write>[] = [];
      for (const end = acknowledged(state); position < end;) {
        const write = at(state, ++position);
        if (write !== undefined) writes.push(write);
      }
      return writes;
    };
  };

/** Adds the measures that `rpo` needs. They are recorded only if an expectation refers to one of them. */
export function withStrandedWrites<T extends ModelTypes, Write>(
  store: Model<T>,
  writes: Writes<T['state'], Write> | ((group: MonitoredGroup<T>) => Writes<T['state'], Write>),
): Model<T> {
  return {
    ...store,
    measures: { ...store.measures, ...dataLossMeasures },
    monitor(group: MonitoredGroup<T>) {
      const own = store.monitor?.(group) ?? NO_RULES;
      const losses = group as unknown as Losses;
      return losses.isBounded('data-loss') || losses.isBounded('lost-writes')
        ? watching(own, losses, typeof writes === 'function' ? writes(group) : writes)
        : own;
    },
  } as Model<T>;
}

const NO_RULES = { hasNoRules: true, after: () => undefined };

type Losses = MonitoredGroup<ModelTypes & { measures: keyof typeof dataLossMeasures }>;

function watching<T extends ModelTypes, Write>(
  own: Monitor<T>,
  { measure, members }: Losses,
  writes: Writes<T['state'], Write>,
): Monitor<T> {
  const running = new Map<
    NodeId,
    { readonly state: T['state']; readonly since: Instant; acknowledged(): readonly Slotted<Write>[] }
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
    return survivors.length === 0 ? undefined : lackedBy(survivors);
  }
  const lackedBy = (some: readonly { readonly state: T['state'] }[]) =>
    [...kept].flatMap(([slot, { write }]) =>
      some.some(({ state }) => writes.has(state, write)) ? [] : slot,
    );
  function note(state: T['state'], write: Slotted<Write>, now: Instant): void {
    const known = kept.get(write.slot);
    if (known !== undefined && writes.has(state, known.write)) return;
    if (known !== undefined) lose(write.slot, now);
    kept.set(write.slot, { write, at: now });
  }

  return {
    ...own,
    after(node, state, now) {
      const member = running.get(node);
      if (member === undefined) {
        // The check waits for the restart, because messages that were sent before the crash may still arrive.
        if (writes.continuesWithout) for (const slot of stranded(now) ?? []) lose(slot, now);
        running.set(node, { state, since: now, acknowledged: writes.follow(state) });
        // Nobody else can bring these back, and later writes would hide that they are gone.
        if (running.size === members.length)
          for (const slot of lackedBy([...running.values()])) lose(slot, now);
      } else for (const write of member.acknowledged()) note(state, write, now);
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
