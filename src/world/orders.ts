/**
 * The order in which the versions of keys took effect, as the nodes of a group report it.
 *
 * Only for groups with expectations about it. Each version has a rank; several nodes may report the same one, and a
 * version that took effect twice counts at its last position.
 */
import type { Json } from '../kernel/json.js';
import type { CacheHit, OrderRecord } from '../observe/run-record.js';

/** Compared lexicographically. */
export type Rank = readonly number[];

export interface Orders {
  note(key: Json, value: Json, rank: Rank): void;
  readonly hits: CacheHit[];
  record(): OrderRecord;
}

interface Version {
  readonly value: Json;
  readonly rank: Rank;
  readonly isTwice: boolean;
}

export function createOrders(group: string): Orders {
  /** Keys by name, with the versions of each. */
  const keys = new Map<Json, { readonly key: Json; readonly versions: Map<Json, Version> }>();
  const hits: CacheHit[] = [];
  return {
    hits,
    note(key, value, rank) {
      const name = nameOf(key);
      let known = keys.get(name);
      if (known === undefined) {
        known = { key, versions: new Map() };
        keys.set(name, known);
      }
      const own = nameOf(value);
      const before = known.versions.get(own);
      const later = before === undefined ? 1 : compare(rank, before.rank);
      if (later === 0) return;
      known.versions.set(own, {
        value,
        rank: later > 0 ? rank : before!.rank,
        isTwice: before !== undefined,
      });
    },
    record: () => ({
      group,
      ...(hits.length > 0 && { hits }),
      keys: [...keys.values()].map(({ key, versions }) => {
        const inOrder = [...versions.values()].sort((a, b) => compare(a.rank, b.rank));
        return {
          key,
          values: inOrder.map(({ value }) => value),
          twice: inOrder.filter(({ isTwice }) => isTwice).map(({ value }) => value),
        };
      }),
    }),
  };
}

/** A key for maps: numbers and strings unchanged, lists and objects as JSON text with a prefix. */
const nameOf = (value: Json): Json =>
  typeof value === 'object' && value !== null ? `\0${JSON.stringify(value)}` : value;

function compare(a: Rank, b: Rank): number {
  for (let i = 0; i < a.length && i < b.length; i++) if (a[i] !== b[i]) return a[i]! - b[i]!;
  return a.length - b.length;
}
