/**
 * Types for partitioning: keys, members, layouts and partitioners.
 *
 * A `Layout` is plain JSON, so models can store and send it. A `Partitioner` holds the lookup tables for a layout, and
 * must be rebuilt whenever the layout changes.
 */
import type { HashName } from './hash.js';

/** A key with its 64-bit hash in two unsigned halves. A 32-bit hash is the lower half. */
export interface Key {
  readonly text: string;
  readonly high: number;
  readonly low: number;
}

/** A node, or anything else that holds a part of the keys. */
export interface Member {
  readonly id: string;
  /** Relative capacity; default 1. */
  readonly weight: number;
  /** The member's failure domain, such as a rack or a data centre. It is empty if unspecified. */
  readonly zone: string;
}

/** The settings of all algorithms. Each algorithm uses only some of them. */
export interface Settings {
  readonly hash: HashName;
  /** Whether keys are supplied as hash values instead of as texts to hash. */
  readonly raw: boolean;
  /** Virtual nodes per unit of weight on a ring. */
  readonly points: number;
  /** If above 0, it replaces `points`: the members share at least this many points, as in Envoy's ring hash. */
  readonly ringSize?: number;
  /** Number of probes in multi-probe hashing. */
  readonly probes: number;
  /** The size of Maglev's lookup table, which must be prime. */
  readonly tableSize: number;
  /** For bounded loads, the maximum load relative to the mean (c = 1 + ε in the paper). */
  readonly bound: number;
  /** Maximum number of AnchorHash buckets. 0 selects twice the initial number of members, but at least 64. */
  readonly capacity: number;
  /** Number of slots in a directory. */
  readonly slots: number;
  /** Number of members in a shuffle shard. */
  readonly shardSize: number;
}

/** Describes a partitioning: the algorithm, its members and settings, and any state left by earlier changes. */
export interface Layout {
  readonly algorithm: string;
  readonly members: readonly Member[];
  readonly settings: Settings;
  /** For range partitioning, the first key of every member except the first. */
  readonly bounds: readonly string[];
  /** For the directory and cell algorithms, the member to which each pinned key is assigned. */
  readonly pinned: Readonly<Record<string, string>>;
  /** The member of each directory slot or AnchorHash bucket. A vacant bucket has an empty string. */
  readonly table: readonly string[];
  /** The AnchorHash buckets without a member, in the order in which they were vacated. The last is reused first. */
  readonly vacant: readonly number[];
}

export type Change =
  | { readonly kind: 'add'; readonly member: Member }
  | { readonly kind: 'remove'; readonly id: string }
  | { readonly kind: 'weight'; readonly id: string; readonly weight: number };

/** Maps keys to members, which are given as indices in `members`. */
export interface Partitioner {
  readonly members: readonly Member[];
  readonly owner: (key: Key) => number;
  /** Lists each member once, in order of preference for the key, starting with the owner. */
  readonly order: (key: Key) => Iterable<number>;
  /** The share of all possible hashes that each member owns, if known exactly. */
  readonly shares?: () => readonly number[];
  /** Lists the points on the ring in order. A 32-bit position is padded with zeros to 64 bits. */
  readonly points?: () => readonly (Omit<Key, 'text'> & { readonly member: number })[];
  /** Assigns a batch of keys, for algorithms in which a key's owner depends on the other keys. */
  readonly assign?: (keys: Keys) => Int32Array;
}

/** A sequence of keys that are created on demand. The result of `at` is valid only until the next call. */
export interface Keys {
  readonly length: number;
  readonly at: (index: number) => Key;
}

/** A partitioning algorithm with its name and properties. */
export interface Algorithm {
  readonly name: string;
  readonly about: string;
  readonly source: string;
  /** Whether the algorithm supports weighted members. */
  readonly weighted: boolean;
  /** The settings that the algorithm uses. */
  readonly reads: readonly (keyof Settings)[];
  /** Overrides of the default settings for this algorithm. */
  readonly defaults?: Partial<Settings>;
  /** Whether a change moves keys only from members whose share shrinks to members whose share grows. */
  readonly movesLeast: boolean;
  /** Whether only the last member can be removed, because members are numbered. */
  readonly removesLast?: boolean;
  /** Whether a lookup computes a value for every member. */
  readonly probesAll?: boolean;
  /** Whether each key is restricted to a fixed subset of the members, and cannot fail over to the others. */
  readonly confines?: boolean;
  readonly build: (layout: Layout) => Partitioner;
  /** Computes the initial state of a layout. Only algorithms that keep state besides the members define this. */
  readonly start?: (layout: Layout) => Layout;
  /** Computes the layout after a membership change. By default, only the list of members is updated. */
  readonly change?: (layout: Layout, change: Change) => Layout;
}
