/** Defines when the other end of a connection counts as alive. */
import type { Link } from './types.js';

/**
 * Number of heartbeats per timeout. Counting heartbeats instead of time keeps a paused node from suspecting its
 * peers.
 */
export const BEATS = 4;

export const isAlive = ({ incarnation, silent }: Link): boolean => incarnation >= 0 && silent <= BEATS;
