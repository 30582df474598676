/** Measures how evenly a layout spreads keys, how many keys a membership change moves, and what a lookup costs. */
import {
  algorithmOf,
  balanceOf,
  type Change,
  changed,
  type Keys,
  type Layout,
  loadsOf,
  member,
  movementOf,
  ownersOf,
  partitionerOf,
  probeCounter,
} from '../../kit/partitioners/index.js';

/** Which measures to compute. */
export const METRICS = ['all', 'balance', 'movement', 'cost', 'cache'] as const;
type MetricChoice = (typeof METRICS)[number];

/** The kinds of membership change: a member leaves, a new member joins, or a member doubles its weight. */
export const CHANGES = ['leave', 'join', 'double'] as const;
export type ChangeKind = (typeof CHANGES)[number];

export interface PlacementMetrics {
  readonly keys: number;
  /** Number of keys whose owner is not a current member, before or after any of the changes. */
  readonly lost: number;
  readonly balance?: { readonly standardError: number; readonly maxOverMean: number };
  /** Key movement for each kind of change that the algorithm supports. */
  readonly moves?: Readonly<Partial<Record<ChangeKind, Moves>>>;
  /** Load of the busiest member relative to the mean, with all keys equally popular. */
  readonly busiest?: number;
  /** The mean number of probes per lookup. It is absent if lookup cost was not measured. */
  readonly probes?: number;
}

/** Key movement caused by one change, as shares of all keys. */
export interface Moves {
  readonly moved: number;
  /** The share of keys that moved between two members that the change did not involve. */
  readonly strayed: number;
  /** The minimum share of keys that must move to keep the load balanced. */
  readonly least: number;
}

/** The maximum number of lookups that are sampled to measure lookup cost. */
const COUNTED_MAX = 500;
/** Name of the member that joins, different from all others. */
const NEWCOMER = 'newcomer';

/**
 * Measures a layout. `place` is the index of the member that leaves or doubles its weight, and `cached` is the number
 * of keys that a cache serves.
 */
export function measure(
  layout: Layout,
  keys: Keys,
  place: number,
  metrics: MetricChoice,
  cached = 0,
): PlacementMetrics {
  const wanted = (metric: MetricChoice) => metrics === 'all' || metrics === metric;
  const before = owned(layout, keys);
  const changes = wanted('movement') ? movesOf(layout, before.owners, keys, place) : undefined;
  const probes = wanted('cost') ? probesPerKey(layout, keys) : undefined;
  return {
    keys: keys.length,
    lost: before.lost + (changes?.lost ?? 0),
    ...(wanted('balance')
      ? { balance: balanceOf(loadsOf(before.owners, before.count), layout.members) }
      : {}),
    ...(metrics === 'cache'
      ? { busiest: busiestOf(before.owners.subarray(cached), before.count, keys.length) }
      : {}),
    ...(changes === undefined ? {} : { moves: changes.moves }),
    ...(probes === undefined ? {} : { probes }),
  };
}

function owned(layout: Layout, keys: Keys) {
  const owners = ownersOf(partitionerOf(layout), keys);
  const count = layout.members.length;
  return { owners, count, lost: owners.filter((owner) => layout.members[owner] === undefined).length };
}

const busiestOf = (owners: Int32Array, members: number, keys: number): number =>
  (Math.max(...loadsOf(owners, members)) * members) / keys;

function movesOf(layout: Layout, owners: Int32Array, keys: Keys, place: number) {
  let lost = 0;
  const moves: Partial<Record<ChangeKind, Moves>> = {};
  for (const kind of CHANGES) {
    const change = changeOf(kind, layout, place);
    if (change === undefined) continue;
    const next = changed(layout, change);
    const after = owned(next, keys);
    lost += after.lost;
    if (after.lost > 0) continue;
    const { moved, strays, leastRatio } = movementOf(
      { members: layout.members, owners },
      { members: next.members, owners: after.owners },
    );
    moves[kind] = { moved: moved / keys.length, strayed: strays / keys.length, least: leastRatio };
  }
  return { moves, lost };
}

/** Returns the membership change of the given kind, or `undefined` if it needs weights and the algorithm has none. */
function changeOf(kind: ChangeKind, { algorithm, members }: Layout, place: number): Change | undefined {
  const { removesLast, weighted } = algorithmOf(algorithm);
  if (kind === 'join') return { kind: 'add', member: member(NEWCOMER) };
  const { id, weight } = members[place]!;
  if (kind === 'double') return weighted ? { kind: 'weight', id, weight: 2 * weight } : undefined;
  return { kind: 'remove', id: removesLast === true ? members.at(-1)!.id : id };
}

function probesPerKey(layout: Layout, keys: Keys): number | undefined {
  const probes = probeCounter(layout);
  if (probes === undefined) return undefined;
  const count = Math.min(COUNTED_MAX, keys.length);
  let sum = 0;
  for (let i = 0; i < count; i++) sum += probes(keys.at(i));
  return sum / count;
}
