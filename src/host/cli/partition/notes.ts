/** Warnings in the output of `foretell partition`. */

import { type Change, type Member, membersAfter } from '../../../../models/kit/partitioners/index.js';
import { formatCount, formatNumber } from '../../../analysis/format.js';
import type { Spread } from '../../../analysis/results/command-results.js';
import type { PartitionOptions } from './input.js';

/** A ring gets a warning if its standard error exceeds the theoretical value by this factor. */
const UNEVEN = 1.5;

export function notesOn(options: PartitionOptions, { space }: Pick<Spread, 'space'>): readonly string[] {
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
