/** Limits how often a run reports its simulated time. */
import type { ClockListener } from '../../experiment/run/simulate/clock-listener.js';

const EVERY_MS = 100;

/** Forwards at most one report every 100 ms. A shorter run reports nothing. */
export function throttled(listener: ClockListener): ClockListener {
  let last = performance.now();
  return (clock) => {
    if (performance.now() - last < EVERY_MS) return;
    last = performance.now();
    listener(clock);
  };
}
