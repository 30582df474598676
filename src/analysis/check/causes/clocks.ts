/** Many vector clocks of the same size, stored in a few large blocks, because allocating an array per clock is slow. */

export interface Clocks {
  /** Total number of counters in all clocks. */
  held(): number;
  /** Copies a clock and returns the number of the copy. */
  copy(clock: number): number;
  get(clock: number, counter: number): number;
  /** Raises a counter to at least `to`. */
  raise(clock: number, counter: number, to: number): void;
  /** Raises each counter of `clock` to at least the corresponding counter of `other`. */
  join(clock: number, other: number): void;
}

const BLOCK = 1 << 20;

/** Creates the storage with clock 0, whose counters are all zero. At most `copiesMax` further clocks can be added. */
export function createClocks(counters: number, copiesMax: number): Clocks {
  const perBlock = Math.max(1, Math.min(Math.floor(BLOCK / Math.max(1, counters)), copiesMax + 1));
  const size = perBlock * counters;
  const blocks = [new Int32Array(size)];
  let count = 1;
  const blockOf = (clock: number) => blocks[Math.floor(clock / perBlock)]!;
  const placeOf = (clock: number) => (clock % perBlock) * counters;
  return {
    held: () => count * counters,
    copy(clock) {
      const made = count++;
      if (made % perBlock === 0) blocks.push(new Int32Array(size));
      const from = placeOf(clock);
      blockOf(made).set(blockOf(clock).subarray(from, from + counters), placeOf(made));
      return made;
    },
    get: (clock, counter) => blockOf(clock)[placeOf(clock) + counter]!,
    raise(clock, counter, to) {
      const at = placeOf(clock) + counter;
      const block = blockOf(clock);
      if (block[at]! < to) block[at] = to;
    },
    join(clock, other) {
      const [own, theirs] = [blockOf(clock), blockOf(other)];
      const [to, from] = [placeOf(clock), placeOf(other)];
      for (let i = 0; i < counters; i++)
        if (theirs[from + i]! > own[to + i]!) own[to + i] = theirs[from + i]!;
    },
  };
}
