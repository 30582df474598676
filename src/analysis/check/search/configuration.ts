/**
 * Configurations of the search: possible situations at one point of the history, and which of them are redundant.
 *
 * A configuration consists of a state and, for every open operation, whether it has taken effect (`done`), may be
 * omitted (`optional`: incomplete, or hidden by a later overwrite), or must still take effect.
 */

/** Operations that have taken effect, newest first; kept only if an explanation may be needed. */
export interface Path {
  /**
   * Index of the operation in the partition. At the start of a path it is `-1 - n`, which denotes the n-th initial
   * state.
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
  /** The operation that produced this configuration in the current event without enabling another operation, or -1. */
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

/** A set of configurations in which no configuration is redundant. */
export interface Front {
  /** Adds a configuration unless it is redundant; removes those that it makes redundant. */
  add(configuration: Configuration): boolean;
  readonly size: number;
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
    list: () => [...byState.values()].flat(),
  };
}
