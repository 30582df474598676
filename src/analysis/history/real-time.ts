/**
 * Puts events in real-time order. Events are ordered by index, or by line if they have no index. Timestamps are used
 * instead if they contradict that order, as in the concatenated logs of several clients.
 *
 * Events with the same time get the same index, so that checkers do not order them. Events of one process keep the
 * order of their lines.
 */
import { formatDuration } from '../format.js';
import type { HistoryEvent } from './history.js';
import { findClients } from './pair-events.js';

export interface Ordered {
  readonly events: readonly HistoryEvent[];
  readonly notes: readonly string[];
}

/**
 * @param events the events in file order, with `NaN` for a missing `index`
 * @param isTimed whether each event has a recorded time
 */
export function inRealTime(events: readonly HistoryEvent[], isTimed: readonly boolean[]): Ordered {
  const indices = new Set(events.map(({ index }) => index));
  if (indices.size === events.length && events.every(({ index }) => Number.isSafeInteger(index)))
    return byIndex(events, isTimed);
  const unused = events.some(({ index }) => !Number.isNaN(index))
    ? ['indices are missing or repeated, so they were ignored']
    : [];
  const isClient = findClients(events);
  const complete = events.every(({ process }, at) => isTimed[at] || !isClient(process));
  const times: number[] = [];
  // An event without a time stays with the previous line.
  for (const [at, { time }] of events.entries())
    times.push(isTimed[at] ? time : (times[at - 1] ?? -Infinity));
  const isFalling = times.some((time, at) => time < times[at - 1]!);
  if (!isFalling || !complete) {
    const notes = isFalling
      ? [
          ...unused,
          'the lines are not in time order, but they were not sorted, because some events have no time',
        ]
      : unused;
    return { events: events.map((event, index) => ({ ...event, index })), notes };
  }
  return { events: byTime(events, times), notes: [...unused, SORTED] };
}

const SORTED =
  'the lines are not in time order and were sorted by time. This assumes that all client clocks agree. If they do not, add an index to each event';

function byIndex(events: readonly HistoryEvent[], isTimed: readonly boolean[]): Ordered {
  const isRising = events.every(({ index }, at) => at === 0 || index > events[at - 1]!.index);
  const ordered = isRising ? events : events.toSorted((a, b) => a.index - b.index);
  const notes = isRising ? [] : ['the lines are not in index order and were sorted by index'];
  if (!isTimed.every((timed) => timed)) return { events: ordered, notes };
  let first = Infinity;
  let latest = -Infinity;
  let fall = 0;
  for (const { time } of ordered) {
    first = Math.min(first, time);
    fall = Math.max(fall, latest - time);
    latest = Math.max(latest, time);
  }
  // Small inversions are normal, because a recorder reads the clock just before it writes the line.
  const isSuspicious = fall > 0 && fall > (latest - first) / 20;
  const why = `times decrease by up to ${formatDuration(fall)} from one index to the next; the order of the indices is used`;
  return { events: ordered, notes: isSuspicious ? [...notes, why] : notes };
}

function byTime(events: readonly HistoryEvent[], times: readonly number[]): readonly HistoryEvent[] {
  const places = events.map((_, at) => at);
  // Some logs have the newest line first.
  if (!times.some((time, at) => time > times[at - 1]!)) places.reverse();
  places.sort((a, b) => times[a]! - times[b]!);
  let index = 0;
  return places.map((place, at) => {
    if (at > 0 && times[place] !== times[places[at - 1]!]) index = at;
    return { ...events[place]!, index };
  });
}
