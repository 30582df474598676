/** How often a request visits each station, and the possible routes if they form a tree. */
import type { TheoryStation } from '../../run/stated-stations.js';

/** Maximum number of iterations of the traffic equations; the remaining error is then below float precision. */
const ROUNDS_MAX = 100_000;
const WAYS_MAX = 1000;

/** Returns how often, on average, a request from `first` passes each station, or `undefined` if it may loop forever. */
export function visitsOf(
  stations: readonly TheoryStation[],
  first: string,
): ReadonlyMap<string, number> | undefined {
  const visits = new Map(stations.map(({ name }) => [name, 0]));
  let moving = new Map([[first, 1]]);
  for (let round = 0; round < ROUNDS_MAX; round++) {
    const onward = new Map<string, number>();
    let left = 0;
    for (const [name, share] of moving) {
      visits.set(name, (visits.get(name) ?? 0) + share);
      for (const { group, share: next } of stations.find((station) => station.name === name)?.next ?? []) {
        onward.set(group, (onward.get(group) ?? 0) + share * next);
        left += share * next;
      }
    }
    if (left < 1e-15) return visits;
    moving = onward;
  }
  return undefined;
}

export interface Way {
  readonly weight: number;
  readonly stations: readonly TheoryStation[];
}

/** All routes from `first` to the end, or `undefined` if two of them join, or one is a cycle. */
export function waysFrom(stations: readonly TheoryStation[], first: string): readonly Way[] | undefined {
  const seen = new Set<string>();
  const ways: Way[] = [];
  const walk = (name: string, before: readonly TheoryStation[], weight: number): boolean => {
    const station = stations.find((each) => each.name === name);
    if (station === undefined || seen.has(name) || ways.length > WAYS_MAX) return false;
    seen.add(name);
    const way = [...before, station];
    const onward = station.next.reduce((sum, { share }) => sum + share, 0);
    if (onward < 1 - 1e-12) ways.push({ weight: weight * (1 - onward), stations: way });
    return station.next.every(({ group, share }) => share === 0 || walk(group, way, weight * share));
  };
  return walk(first, [], 1) ? ways : undefined;
}
