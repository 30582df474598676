/**
 * Parses `--nodes`, `--zones` and membership changes.
 *
 * `3` means three nodes, numbered from 0. `a,b=2,c@eu` means three named nodes, where `b` has weight 2 and `c` is in
 * the zone `eu`.
 */

import { type Change, type Member, member } from '../../../../models/kit/partitioners/index.js';
import { nearest } from '../../../language/suggest.js';
import { UsageError } from '../exit.js';

export const NODES_MAX = 1_000_000;
const WEIGHT_MAX = 1e6;

export interface Nodes {
  readonly members: readonly Member[];
  /** Whether ids are numbers, because only a count was given. */
  readonly numbered: boolean;
}

export function readNodes(text: string, zones: string | undefined): Nodes {
  const numbered = /^\d+$/.test(text);
  if (numbered && (Number(text) < 1 || Number(text) > NODES_MAX))
    throw new UsageError(`--nodes takes from 1 to ${NODES_MAX} nodes, not ${text}`);
  const members = numbered
    ? Array.from({ length: Number(text) }, (_, i) => member(`${i}`))
    : text.split(',').map((token) => readMember('--nodes', token));
  if (members.length === 1 && !numbered && Number.isFinite(Number(text)))
    throw new UsageError(`--nodes takes a whole number of nodes, or their names, not "${text}"`);
  const places = new Map(members.map(({ id }, i) => [id, i]));
  const twice = members.find(({ id }, i) => places.get(id) !== i);
  if (twice !== undefined) throw new UsageError(`--nodes names ${twice.id} twice`);
  return { members: zones === undefined ? members : inZones(members, zones), numbered };
}

/** Parses `id`, `id=weight`, `id@zone`, `id=weight@zone`. */
export function readMember(option: string, text: string): Member {
  const [, id = '', weight, zone = ''] = /^([^=@]+)(?:=([^@]*))?(?:@(.+))?$/.exec(text.trim()) ?? [];
  if (id.trim() === '')
    throw new UsageError(
      `${option} takes nodes such as a, a=2 (of weight 2) or a@eu (in a zone), not "${text}"`,
    );
  return member(id, weight === undefined ? 1 : readWeight(option, weight), zone);
}

/** Parses `id=weight`. */
export function readWeightChange(text: string): Change {
  const [, id, weight] = /^([^=]+)=(.+)$/.exec(text) ?? [];
  if (id === undefined)
    throw new UsageError(`--weight takes a node and its weight, such as a=2, not "${text}"`);
  return { kind: 'weight', id, weight: readWeight('--weight', weight!) };
}

/** Throws if the change adds an existing node, names an unknown node, or removes the only node. */
export function checkChange(members: readonly Member[], change: Change): void {
  const ids = members.map(({ id }) => id);
  if (change.kind === 'add') {
    if (ids.includes(change.member.id))
      throw new UsageError(`--add ${change.member.id}: this node already exists`);
    return;
  }
  const option = change.kind === 'remove' ? '--remove' : '--weight';
  if (!ids.includes(change.id)) {
    throw new UsageError(`${option}: there is no node ${change.id}; ${hintAt(change.id, ids)}`);
  }
  if (change.kind === 'remove' && ids.length === 1) throw new UsageError('--remove: no node would be left');
}

function hintAt(id: string, ids: readonly string[]): string {
  // No correction is suggested for a numeric id, because any two numbers look similar.
  const meant = /^\d+$/.test(id) ? undefined : nearest(id, ids);
  if (meant !== undefined) return `did you mean ${meant}?`;
  return ids.length <= 5
    ? `the nodes are ${ids.join(', ')}`
    : `the nodes are ${ids.slice(0, 3).join(', ')}, … ${ids.at(-1)}`;
}

function readWeight(option: string, text: string): number {
  const weight = Number(text);
  if (text.trim() !== '' && weight > 0 && weight <= WEIGHT_MAX) return weight;
  throw new UsageError(`${option}: a weight must be above 0 and at most ${WEIGHT_MAX}, not "${text}"`);
}

/** Parses a count or a list of zones, and distributes the nodes that have no zone over these zones in turn. */
function inZones(members: readonly Member[], text: string): readonly Member[] {
  const count = /^\d+$/.test(text) ? Number(text) : 0;
  const zones =
    count > 0
      ? Array.from({ length: Math.min(count, members.length) }, (_, i) => `zone-${i + 1}`)
      : text.split(',');
  if (zones.some((zone) => zone.trim() === '') || text === '0')
    throw new UsageError(`--zones takes a number of zones or their names, such as 3 or eu,us, not "${text}"`);
  return members.map((each, i) => (each.zone === '' ? { ...each, zone: zones[i % zones.length]! } : each));
}
