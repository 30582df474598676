/**
 * PN-counter: two G-counters, one for increments and one for decrements (RR-7506, specification 7).
 *
 * Pure functions over plain data.
 */
import { deltaOfG, EMPTY_G_COUNTER, type GCounter, mergeG, valueOfG } from './g-counter.js';

export interface PNCounter {
  readonly up: GCounter;
  readonly down: GCounter;
}

export const EMPTY_PN_COUNTER: PNCounter = { up: EMPTY_G_COUNTER, down: EMPTY_G_COUNTER };

/** Returns the delta to send after an addition, which contains only this replica's new total. */
export const deltaOfPN = ({ up, down }: PNCounter, replica: number, amount: number): PNCounter =>
  amount < 0
    ? { up: EMPTY_G_COUNTER, down: deltaOfG(down, replica, -amount) }
    : { up: deltaOfG(up, replica, amount), down: EMPTY_G_COUNTER };

export const mergePN = (a: PNCounter, b: PNCounter): PNCounter => ({
  up: mergeG(a.up, b.up),
  down: mergeG(a.down, b.down),
});

export const valueOfPN = ({ up, down }: PNCounter): number => valueOfG(up) - valueOfG(down);
