/** Finds what gave way first in the story of a system. */
import type { TimelineEvent } from './system.js';

/** The kinds of events that clients notice, the worst first. */
export const OF_CLIENTS: readonly TimelineEvent['kind'][] = ['unanswered', 'degraded', 'delayed'];

export const GIVING: readonly TimelineEvent['kind'][] = ['full', 'backlog', 'failing', 'breaker'];

/** The first resource that ran out, backlog, edge that failed or breaker that opened; without any, what clients saw first. */
export const firstToFail = (timeline: readonly TimelineEvent[]): TimelineEvent | undefined =>
  firstOf(timeline, GIVING) ?? firstOf(timeline, OF_CLIENTS);

/** The first event of these kinds that is not incidental. */
export const firstOf = (timeline: readonly TimelineEvent[], kinds: readonly TimelineEvent['kind'][]) =>
  timeline.find(({ kind, incidental }) => !incidental && kinds.includes(kind));
