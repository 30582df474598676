/** Counts the keys that move in a membership change, and how many of those moves were unnecessary. */
import type { Member } from './types.js';

export interface Movement {
  readonly keys: number;
  readonly moved: number;
  /** The minimum share of keys that must move to keep all shares fair. */
  readonly leastRatio: number;
  /**
   * Number of keys that moved unnecessarily. A necessary move goes from a member whose fair share shrinks to a member
   * whose share grows.
   */
  readonly strays: number;
  /** The flows of keys between members, largest first. */
  readonly flows: readonly Flow[];
}

export interface Flow {
  readonly from: string;
  readonly to: string;
  readonly keys: number;
}

/** The members and the owner of each key, either before or after a change. */
interface Owned {
  readonly members: readonly Member[];
  readonly owners: Int32Array;
}

export function movementOf(before: Owned, after: Owned): Movement {
  const gains = gainsOf(before.members, after.members);
  const places = new Map(after.members.map(({ id }, place) => [id, place]));
  /** The new index of each previous member. */
  const stays = Int32Array.from(before.members, ({ id }) => places.get(id) ?? -1);
  const width = after.members.length;
  const counts = new Map<number, number>();
  for (let i = 0; i < before.owners.length; i++) {
    const from = before.owners[i]!;
    const to = after.owners[i]!;
    if (stays[from] === to) continue;
    const flow = from * width + to;
    counts.set(flow, (counts.get(flow) ?? 0) + 1);
  }
  const flows = [...counts]
    .sort(([a, m], [b, n]) => n - m || a - b)
    .map(([flow, keys]) => ({
      from: before.members[Math.floor(flow / width)]!.id,
      to: after.members[flow % width]!.id,
      keys,
    }));
  const sumOf = (some: readonly Flow[]) => some.reduce((sum, { keys }) => sum + keys, 0);
  return {
    keys: before.owners.length,
    moved: sumOf(flows),
    leastRatio: [...gains.values()].reduce((sum, gain) => sum + Math.abs(gain), 0) / 2,
    strays: sumOf(flows.filter(({ from, to }) => !(gains.get(from)! < 0 && gains.get(to)! > 0))),
    flows,
  };
}

/** Returns how much each member's fair share grows. The value is negative if the share shrinks. */
function gainsOf(before: readonly Member[], after: readonly Member[]): ReadonlyMap<string, number> {
  const old = fairShares(before);
  const now = fairShares(after);
  const ids = new Set([...old.keys(), ...now.keys()]);
  return new Map([...ids].map((id) => [id, (now.get(id) ?? 0) - (old.get(id) ?? 0)]));
}

function fairShares(members: readonly Member[]): ReadonlyMap<string, number> {
  const total = members.reduce((sum, { weight }) => sum + weight, 0);
  return new Map(members.map(({ id, weight }) => [id, weight / total]));
}
