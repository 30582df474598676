/** Finds the first component that saturated or failed in the timeline of a run. */
import type { TimelineEvent } from './system.js';

/** The kinds of events that clients notice, the worst first. */
export const OF_CLIENTS: readonly TimelineEvent['kind'][] = ['failed', 'degraded', 'delayed'];

export const GIVING: readonly TimelineEvent['kind'][] = ['full', 'backlog', 'failing', 'breaker'];

/**
 * The first saturated resource, backlog, failing edge or open breaker. If there is none, the first effect on clients.
 */
export const firstToFail = (timeline: readonly TimelineEvent[]): TimelineEvent | undefined =>
  firstOf(timeline, GIVING) ?? firstOf(timeline, OF_CLIENTS);

/** The first event of these kinds that is not incidental. */
export const firstOf = (timeline: readonly TimelineEvent[], kinds: readonly TimelineEvent['kind'][]) =>
  timeline.find(({ kind, incidental }) => !incidental && kinds.includes(kind));
