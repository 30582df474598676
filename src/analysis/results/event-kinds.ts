/** Classifies the events of a timeline. The browser page imports this file, and must not load the schemas of results. */
import type { TimelineEvent } from './system.js';

/** The kinds of events that clients notice, the worst first. */
export const OF_CLIENTS: readonly TimelineEvent['kind'][] = ['failed', 'degraded', 'delayed'];
