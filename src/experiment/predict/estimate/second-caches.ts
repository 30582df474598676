/**
 * Finds the look-ups that get only the misses of another cache.
 *
 * The first cache absorbs the popular keys, so the hit ratio that follows from the keys of the clients does not apply.
 */
import type { Visit } from './visit.js';

/** A cache with a lower hit ratio hardly changes the popularity of the keys that it passes on. */
const HIT_RATIO_MIN = 0.05;

/** A stated hit ratio does not depend on the keys, and hits all of them alike. */
const lookUpsByKey = ({ tally }: Visit) => tally.caches.filter(({ entries }) => entries !== undefined);

const absorbsKeys = (visit: Visit) => lookUpsByKey(visit).some(({ hitRatio }) => hitRatio >= HIT_RATIO_MIN);

export function behindCaches(visits: readonly Visit[]): readonly Visit[] {
  const missed = visits.flatMap((visit) => {
    const { calls } = visit.tally;
    if (absorbsKeys(visit)) return calls;
    const afterMiss = calls.filter(({ isAfterMiss }) => isAfterMiss);
    return afterMiss.length > 0 && reachedBy(calls.filter((each) => !each.isAfterMiss)).some(absorbsKeys)
      ? afterMiss
      : [];
  });
  return reachedBy(missed).filter((visit) => lookUpsByKey(visit).length > 0);
}

function reachedBy(calls: Visit['tally']['calls']): readonly Visit[] {
  const all = new Set(calls.map(({ to }) => to));
  for (const { tally } of all) for (const { to } of tally.calls) all.add(to);
  return [...all];
}
