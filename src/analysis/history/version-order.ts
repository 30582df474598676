/**
 * The order in which the versions of keys took effect, as the nodes of a group report it.
 *
 * The order is recorded only for groups with expectations that need it. Each version has a rank. Several nodes may
 * report the same version, and a version that took effect twice counts at its last position.
 */

import type { Json } from '../../kernel/json.js';
import type { Instant } from '../../kernel/time.js';

/** A version's position in the order. Ranks are compared lexicographically. */
export type Rank = readonly number[];

/** The versions that a group's nodes reported. Most runs never read them, so {@link orderedVersions} sorts them later. */
export interface OrderRecord {
  readonly group: string;
  /** The reports in a flat array. Each consists of a key, a value, the length of the rank, and the rank's numbers. */
  readonly reports: Json[];
  /**
   * The reads served by a store that clients reach through other groups. The clients' history does not name its nodes.
   */
  readonly served?: ServedRead[];
}

export interface ServedRead {
  readonly at: Instant;
  readonly node: string;
  readonly key: Json;
  readonly value: Json;
}

interface VersionsOfKey {
  readonly key: Json;
  readonly values: readonly Json[];
  /** Values that took effect more than once. */
  readonly twice: readonly Json[];
}

interface Version {
  readonly value: Json;
  readonly rank: Rank;
  readonly isTwice: boolean;
}

export function reportVersion({ reports }: OrderRecord, key: Json, value: Json, rank: Rank): void {
  reports.push(key, value, rank.length);
  for (let i = 0; i < rank.length; i++) reports.push(rank[i]!);
}

/** The values of each key, the oldest first. */
export function orderedVersions({ reports }: OrderRecord): readonly VersionsOfKey[] {
  const keys = new Map<Json, { readonly key: Json; readonly versions: Map<Json, Version> }>();
  for (let at = 0; at < reports.length;) {
    const key = reports[at]!;
    const end = at + 3 + (reports[at + 2] as number);
    const known = keys.get(mapKeyOf(key)) ?? { key, versions: new Map() };
    keys.set(mapKeyOf(key), known);
    add(known.versions, reports[at + 1]!, reports.slice(at + 3, end) as Rank);
    at = end;
  }
  return [...keys.values()].map(({ key, versions }) => {
    const inOrder = [...versions.values()].sort((a, b) => compareRanks(a.rank, b.rank));
    return {
      key,
      values: inOrder.map(({ value }) => value),
      twice: inOrder.filter(({ isTwice }) => isTwice).map(({ value }) => value),
    };
  });
}

function add(versions: Map<Json, Version>, value: Json, rank: Rank): void {
  const before = versions.get(mapKeyOf(value));
  const later = before === undefined ? 1 : compareRanks(rank, before.rank);
  if (later !== 0)
    versions.set(mapKeyOf(value), {
      value,
      rank: later > 0 ? rank : before!.rank,
      isTwice: before !== undefined,
    });
}

/** A key for maps: numbers and strings unchanged, lists and objects as JSON text with a prefix. */
export const mapKeyOf = (value: Json): Json =>
  typeof value === 'object' && value !== null ? `\0${JSON.stringify(value)}` : value;

export function compareRanks(a: Rank, b: Rank): number {
  for (let i = 0; i < a.length && i < b.length; i++) if (a[i] !== b[i]) return a[i]! - b[i]!;
  return a.length - b.length;
}
