/** Shared memory that decides which of several threads runs a job. */

export type Ticket = Int32Array;

export const createTicket = (): Ticket => new Int32Array(new SharedArrayBuffer(4));

/** The values of a ticket. */
const OWNER = { none: 0, main: 1, worker: 2 };

/** Returns whether the caller is the first to claim the ticket. */
export const claim = (ticket: Ticket, by: 'main' | 'worker' = 'main'): boolean =>
  Atomics.compareExchange(ticket, 0, OWNER.none, OWNER[by]) === OWNER.none;

export const isWithWorker = (ticket: Ticket): boolean => Atomics.load(ticket, 0) === OWNER.worker;
