/** When the other end of a connection counts as alive. */
import type { Link } from './types.js';

/** Heartbeats within a timeout. Beats are counted instead of time, so a node that was paused blames no other. */
export const BEATS = 4;

export const isAlive = ({ incarnation, silent }: Link): boolean => incarnation >= 0 && silent <= BEATS;
