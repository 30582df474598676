/** Recognises calls that a request makes through a pool of workers. */
import { makespan } from '../../analysis/stats/makespan.js';
import { greatest } from '../../kernel/collect.js';
import { endOf, type Interval } from './link.js';
import type { FanOut, Slot } from './system.js';
import { coveredBy, slackOf } from './visits.js';

/**
 * Replays the calls of one visit in sequence, all at once, and with as many workers as calls overlapped. Returns the
 * replay whose time is closest to the traced one.
 *
 * @param calls in the order of their starts
 */
export function fanOutOf(calls: readonly Interval[]): FanOut {
  const times = calls.map(({ duration }) => duration);
  const traced = coveredBy([...calls]);
  const candidates = [1, calls.length, mostAtOnce(calls)];
  return {
    calls: calls.length,
    workers: greatest(candidates, (each) => -Math.abs(makespan(times, each) - traced))!,
  };
}

/** The size of a pool that explains most of the visits with more calls than it has workers, if there is one. */
export function limitOf({ fanOuts }: Slot): number | undefined {
  const pooled = fanOuts.filter(({ calls, workers }) => workers > 1 && workers < calls);
  const [limit, explained] =
    greatest(
      Map.groupBy(pooled, ({ workers }) => workers),
      ([, same]) => same.length,
    ) ?? [];
  if (limit === undefined) return undefined;
  return 2 * explained!.length > fanOuts.filter(({ calls }) => calls > limit).length ? limit : undefined;
}

function mostAtOnce(calls: readonly Interval[]): number {
  const ends = Float64Array.from(calls, endOf).sort();
  let ended = 0;
  let most = 1;
  for (const [i, call] of calls.entries()) {
    while (ended < i && ends[ended]! <= call.start + slackOf(call)) ended++;
    most = Math.max(most, i + 1 - ended);
  }
  return most;
}
