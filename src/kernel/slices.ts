/** Runs the event loop in slices of equal work, however much virtual time they take. */

import type { Kernel } from './kernel.js';
import type { Instant } from './time.js';

const EVENTS_PER_SLICE = 5000;

/** Like {@link Kernel.run}, but calls `between` after every few thousand events. */
export function runInSlices(kernel: Kernel, until: Instant, maxEvents: number, between?: () => void) {
  for (let left = maxEvents; ; left -= EVENTS_PER_SLICE) {
    const ended = kernel.run(until, Math.min(left, EVENTS_PER_SLICE));
    if (ended !== 'event limit' || left <= EVENTS_PER_SLICE) return ended;
    between?.();
  }
}
