/** Defines when the other end of a connection counts as alive. */
import type { Link } from './types.js';

/**
 * The number of heartbeats per timeout period. Timeouts count missed heartbeats instead of elapsed time, so that a
 * node does not suspect its peers after it was paused itself.
 */
export const BEATS = 4;

export const isAlive = ({ incarnation, silent }: Link): boolean => incarnation >= 0 && silent <= BEATS;
