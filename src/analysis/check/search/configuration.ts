/**
 * Defines configurations, the nodes of the linearizability search (G. Lowe, "Testing for linearizability", 2017).
 *
 * A configuration is one way to linearize the history up to some event. It holds the object's state and a status for
 * each operation in progress. The operation has taken effect (`done`), may be omitted (`optional`), or must still take
 * effect. An operation is optional if it never completes, or if an overwrite may have hidden its effect.
 */

/** A linked list of the operations that have taken effect, newest first. It is recorded only for explanations. */
export interface Path {
  /**
   * The index of the operation in the partition. The root of a path has the value `-1 - n` instead, where `n` is the
   * index of its initial state.
   */
  readonly operation: number;
  /** Whether the operation took effect unobserved, just before the last overwrite. */
  readonly hidden: boolean;
  readonly before: Path | undefined;
}

export interface Configuration {
  readonly state: number;
  /** Two 32-bit words for every 32 slots of open operations: first the `done` flags, then the `optional` flags. */
  readonly bits: Int32Array;
  readonly path: Path | undefined;
  /**
   * The last operation applied, if it did not make any pending read legal, or else -1. Used to prune equivalent orders.
   */
  readonly idleBy: number;
  /** The state before the operation `idleBy`. */
  readonly idleFrom: number;
}

export function isDone(configuration: Configuration, slot: number): boolean {
  return isSet(configuration.bits, slot);
}

/** Whether a configuration's bits mark the operation in a slot as having taken effect. */
export function isSet(bits: Int32Array, slot: number): boolean {
  return ((bits[(slot >> 5) * 2]! >>> (slot & 31)) & 1) === 1;
}

export function isOptional(configuration: Configuration, slot: number): boolean {
  return ((configuration.bits[(slot >> 5) * 2 + 1]! >>> (slot & 31)) & 1) === 1;
}

export function setDone(bits: Int32Array, slot: number): void {
  const word = (slot >> 5) * 2;
  const mask = 1 << (slot & 31);
  bits[word] = bits[word]! | mask;
  bits[word + 1] = bits[word + 1]! & ~mask;
}

export function setOptional(bits: Int32Array, slot: number): void {
  const word = (slot >> 5) * 2 + 1;
  bits[word] = bits[word]! | (1 << (slot & 31));
}

export function clearSlot(bits: Int32Array, slot: number): void {
  const word = (slot >> 5) * 2;
  const mask = ~(1 << (slot & 31));
  bits[word] = bits[word]! & mask;
  bits[word + 1] = bits[word + 1]! & mask;
}

/**
 * Whether configuration `a` allows every continuation that `b` allows, given equal states. A read allows the most
 * continuations when it is `done`, and any other operation when it is `optional`.
 */
function covers(a: Int32Array, b: Int32Array, reads: Int32Array): boolean {
  for (let word = 0; word < a.length; word += 2) {
    const doneA = a[word]!;
    const doneB = b[word]!;
    const optionalA = a[word + 1]!;
    const read = reads[word >> 1]!;
    const differ = (doneA ^ doneB) | (optionalA ^ b[word + 1]!);
    if ((differ & ~optionalA & ~read) !== 0) return false;
    if ((doneB & ~doneA & read) !== 0) return false;
  }
  return true;
}

/** The search frontier. It drops a configuration if another one allows all the same continuations. */
export interface Front {
  /** Adds a configuration unless it is redundant; removes those that it makes redundant. */
  add(configuration: Configuration): boolean;
  readonly size: number;
  /** The number of configurations with this state, with each of which `add` compares a new one. */
  sizeOf(state: number): number;
  /** Lists the configurations, sorted by the first appearance of their states. */
  list(): Configuration[];
}

/**
 * Creates an empty set. `reads` is a bit mask of the slots that hold open reads, and the caller may change it later.
 */
export function createFront(reads: Int32Array): Front {
  const byState = new Map<number, Configuration[]>();
  let size = 0;
  // Configurations with different restrictions on the next operation do not replace each other.
  const replaces = (a: Configuration, b: Configuration) =>
    (a.idleBy === -1 || (a.idleBy === b.idleBy && a.idleFrom === b.idleFrom)) &&
    covers(a.bits, b.bits, reads);
  return {
    add(configuration) {
      const known = byState.get(configuration.state);
      if (known === undefined) {
        byState.set(configuration.state, [configuration]);
        size++;
        return true;
      }
      for (const other of known) if (replaces(other, configuration)) return false;
      let kept = 0;
      for (const other of known) if (!replaces(configuration, other)) known[kept++] = other;
      size += kept + 1 - known.length;
      known.length = kept;
      known.push(configuration);
      return true;
    },
    get size() {
      return size;
    },
    sizeOf: (state) => byState.get(state)?.length ?? 0,
    list: () => [...byState.values()].flat(),
  };
}
