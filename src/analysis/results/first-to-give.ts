/** Finds what gave way first in the story of a system. */
import type { StoryEvent } from './system.js';

/** The kinds of events that clients notice, the worst first. */
export const OF_CLIENTS: readonly StoryEvent['kind'][] = ['unanswered', 'degraded', 'delayed'];

export const GIVING: readonly StoryEvent['kind'][] = ['full', 'backlog', 'failing', 'breaker'];

/** The first resource that ran out, backlog, edge that failed or breaker that opened; without any, what clients saw first. */
export const firstToGive = (story: readonly StoryEvent[]): StoryEvent | undefined =>
  firstOf(story, GIVING) ?? firstOf(story, OF_CLIENTS);

/** The first event of these kinds that is not incidental. */
export const firstOf = (story: readonly StoryEvent[], kinds: readonly StoryEvent['kind'][]) =>
  story.find(({ kind, incidental }) => !incidental && kinds.includes(kind));
