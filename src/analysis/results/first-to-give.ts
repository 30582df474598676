/** Finds what gave way first in the story of a system. */
import type { StoryEvent } from './system.js';

/** The kinds of events that clients notice, the worst first. */
export const OF_CLIENTS: readonly StoryEvent['kind'][] = ['unanswered', 'degraded', 'delayed'];

export const GIVING: readonly StoryEvent['kind'][] = ['full', 'failing', 'breaker'];

/** The first resource that ran out, edge that failed or breaker that opened; without any, what clients saw first. */
export const firstToGive = (story: readonly StoryEvent[]): StoryEvent | undefined =>
  story.find(({ kind }) => GIVING.includes(kind)) ?? story.find(({ kind }) => OF_CLIENTS.includes(kind));
