/** Computes the result of `foretell partition`: owners, balance, and keys that moved. */
import {
  balanceOf,
  bitsOf,
  type Change,
  changed,
  createReplicas,
  HASHES,
  type Keys,
  type Layout,
  limitsOf,
  loadsOf,
  type Member,
  membersAfter,
  movementOf,
  overlaps,
  ownersOf,
  type Partitioner,
  partitionerOf,
  type Settings,
  shardCount,
} from '../../../../models/kit/partitioners/index.js';
import { formatCount, formatNumber } from '../../../analysis/format.js';
import type { ChangeRow, Moved, PartitionResult, Spread } from '../../../analysis/results/command-results.js';
import type { PartitionOptions } from './input.js';

/** Limits on the lengths of the lists in the result. Longer lists are omitted or truncated. */
const OWNERS_MAX = 1_000_000;
const HASHES_MAX = 10_000;
const POINTS_MAX = 200_000;
const FLOWS_MAX = 10_000;

type Id = string | number;
/** The points of the ring with their owners, as decimal numbers. */
type Points = NonNullable<PartitionResult['points']> | null;

export function resultOf(options: PartitionOptions): PartitionResult {
  const { algorithm, layout, keys, changes } = options;
  const { members, settings } = layout;
  const before = inspectLayout(layout, options);
  const later = changes.length === 0 ? undefined : changes.reduce(changed, layout);
  const after = later === undefined ? undefined : inspectLayout(later, options);
  return {
    algorithm: algorithm.name,
    source: algorithm.source,
    settings: Object.fromEntries(
      [...algorithm.reads, ...(settings.raw ? (['raw'] as const) : [])]
        .filter((name) => name !== (settings.ringSize === undefined ? 'ringSize' : 'points'))
        .map((name) => [name, settings[name]!]),
    ),
    keys: keys.length,
    members: members.length,
    notes: notesOn(options, before.spread),
    changes: changes.map((change) => changeRow(change, options)),
    ...(algorithm.name === 'shuffle' ? { shards: shardsOf(members.length, settings.shardSize) } : {}),
    ...(after === undefined ? {} : { moved: movedBetween(before, after, options) }),
    ...before.spread,
    ...otherRings(options, before.points.points?.length),
    ...(algorithm.name === 'range' ? {} : { hashes: hashesOf(keys, settings) }),
    ...(after === undefined ? {} : { after: { ...after.spread, ...after.points } }),
    ...before.points,
  };
}

/** Another ring falls within the range of 21 with a probability of 20/22. */
const RINGS = 21;
/** Larger rings take too long to build that many times. */
const REBUILT_POINTS_MAX = 20_000;

/** The imbalance of the same keys if the nodes had other names, because one ring may be lucky. */
function otherRings({ layout, keys }: PartitionOptions, points = Infinity): Pick<PartitionResult, 'rings'> {
  if (points > REBUILT_POINTS_MAX || keys.length > OWNERS_MAX) return {};
  const peaks = Array.from({ length: RINGS }, (_, ring) => {
    const members = layout.members.map((each) => ({ ...each, id: `${ring}.${each.id}` }));
    const owners = ownersOf(partitionerOf({ ...layout, members }), keys);
    return balanceOf(loadsOf(owners, members.length), members).maxOverMean;
  }).sort((a, b) => a - b);
  return { rings: { count: RINGS, median: peaks[RINGS >> 1]!, min: peaks[0]!, max: peaks.at(-1)! } };
}

/** A layout, and the owners of the keys in it. */
interface Probe {
  readonly members: readonly Member[];
  readonly owners: Int32Array;
  readonly spread: Spread;
  readonly points: { readonly points?: Points };
}

function inspectLayout(layout: Layout, options: PartitionOptions): Probe {
  const { keys, replicas, numbered } = options;
  const partitioner = partitionerOf(layout);
  const { members, settings } = layout;
  const ids = members.map(({ id }) => idOf(numbered, id));
  const owners = ownersOf(partitioner, keys);
  const loads = loadsOf(owners, members.length);
  const shares = partitioner.shares?.();
  const limits =
    partitioner.assign === undefined ? undefined : limitsOf(members, keys.length, settings.bound);
  const copies = replicas === undefined ? undefined : copiesOf(partitioner, keys, replicas);
  const rows = members.map(({ weight, zone }, i) => ({
    id: ids[i]!,
    weight,
    ...(zone === '' ? {} : { zone }),
    keys: loads[i]!,
    share: loads[i]! / keys.length,
    ...(copies === undefined ? {} : { copies: copies.counts[i]! }),
    ...(shares === undefined ? {} : { space: shares[i]! }),
    ...(limits === undefined ? {} : { limit: limits[i]! }),
  }));
  const spread = {
    balance: balanceOf(loads, members),
    space: shares === undefined ? null : balanceOf(shares, members),
    nodes: members.length > OWNERS_MAX ? null : rows,
    owners: keys.length > OWNERS_MAX ? null : Array.from(owners, (owner) => ids[owner]!),
    ...(copies === undefined
      ? {}
      : { replicas: copies.sets?.map((set) => set.map((each) => ids[each]!)) ?? null }),
  };
  return { members, owners, spread, points: pointsIn(partitioner, layout, ids) };
}

/** Counts the replicas on each node. Also lists the replica nodes of each key, unless there are too many keys. */
function copiesOf(partitioner: Partitioner, keys: Keys, replicas: number) {
  const replicasOf = createReplicas(partitioner, replicas);
  const counts = partitioner.members.map(() => 0);
  const sets: (readonly number[])[] | undefined = keys.length * replicas > OWNERS_MAX ? undefined : [];
  for (let i = 0; i < keys.length; i++) {
    const set = replicasOf(keys.at(i));
    for (const each of set) counts[each]! += 1;
    sets?.push(set);
  }
  return { counts, sets };
}

function pointsIn(
  { points }: Partitioner,
  { algorithm, settings }: Layout,
  ids: readonly Id[],
): { readonly points?: Points } {
  if (points === undefined) return {};
  const all = points();
  const narrow = algorithm === 'ketama' || HASHES[settings.hash].bits === 32;
  const placeOf = ({ high, low }: { readonly high: number; readonly low: number }) =>
    narrow ? `${high}` : `${BigInt(high) * 4294967296n + BigInt(low)}`;
  return {
    points:
      all.length > POINTS_MAX ? null : all.map((point) => [placeOf(point), ids[point.member]!] as const),
  };
}

function hashesOf(keys: Keys, settings: Settings): readonly string[] | null {
  if (keys.length > HASHES_MAX) return null;
  const hex = (half: number) => half.toString(16).padStart(8, '0');
  const narrow = bitsOf(settings) === 32;
  return Array.from({ length: keys.length }, (_, i) => {
    const { high, low } = keys.at(i);
    return `0x${narrow ? '' : hex(high)}${hex(low)}`;
  });
}

function movedBetween(before: Probe, after: Probe, { numbered }: PartitionOptions): Moved {
  const { flows, ...movement } = movementOf(before, after);
  const id = (text: string) => idOf(numbered, text);
  return {
    ...movement,
    movedRatio: movement.moved / movement.keys,
    flows: flows.slice(0, FLOWS_MAX).map(({ from, to, keys }) => ({ from: id(from), to: id(to), keys })),
    flowCount: flows.length,
  };
}

function changeRow(change: Change, { numbered }: PartitionOptions): ChangeRow {
  const { kind } = change;
  if (kind !== 'add')
    return {
      kind,
      id: idOf(numbered, change.id),
      ...(kind === 'weight' ? { weight: change.weight } : {}),
    };
  const { id, weight, zone } = change.member;
  return { kind, id: idOf(numbered, id), weight, ...(zone === '' ? {} : { zone }) };
}

const shardsOf = (members: number, shardSize: number) => ({
  count: shardCount(members, shardSize).toString(),
  overlaps: overlaps(members, shardSize),
});

/** The id as a number, if nodes were given as a count. */
const idOf = (numbered: boolean, id: string): Id => (numbered && /^\d{1,15}$/.test(id) ? Number(id) : id);

/** A ring gets a warning if its standard error exceeds the theoretical value by this factor. */
const UNEVEN = 1.5;

/** Warnings in the output of `foretell partition`. */
function notesOn(options: PartitionOptions, { space }: Pick<Spread, 'space'>): readonly string[] {
  const { algorithm, layout, changes, replicas = 1 } = options;
  const { members, settings } = layout;
  const notes: string[] = [];
  const last = algorithm.removesLast ? lastNodeIfRenumbered(members, changes) : undefined;
  if (last !== undefined)
    notes.push(
      `${algorithm.name} numbers its nodes, so removing one renumbers all later nodes; only the last node, ${last}, can be removed without renumbering`,
    );
  const room = { shuffle: settings.shardSize, cells: 1 }[algorithm.name] ?? members.length;
  if (replicas > room)
    notes.push(`each key can be stored on only ${formatCount(room, 'node')}, not ${replicas}`);
  const alike = members.every(({ weight }) => weight === members[0]!.weight);
  const usual = 1 / Math.sqrt(settings.points);
  if (algorithm.name === 'ring' && alike && members.length >= 20 && space!.standardError > UNEVEN * usual)
    notes.push(
      `${settings.hash} spreads similar node names poorly; with ${settings.points} virtual nodes, murmur3-128 and xxh64 reach the expected standard error of about ${formatNumber(usual, 2)}`,
    );
  return notes;
}

/** The id of the last node, if a change removes a node other than the last. */
function lastNodeIfRenumbered(start: readonly Member[], changes: readonly Change[]): string | undefined {
  let members = start;
  for (const change of changes) {
    const last = members.at(-1)!.id;
    if (change.kind === 'remove' && change.id !== last) return last;
    members = membersAfter(members, change);
  }
  return undefined;
}
