/** What the HTTP client and the HTTP server need from their process. */
import type { Machine } from '../../../model/program.js';
import type { Guest } from '../runtime/host.js';

export interface ProcessPort {
  readonly machine: Machine;
  /** False once the program has exited. Its remaining callbacks still run, but must have no effect. */
  readonly isAlive: boolean;
  /** The wall clock in milliseconds since 1970. */
  now(): number;
  /** Ends the run as inconclusive, and names the call site. */
  stop(what: string, sites: readonly NodeJS.CallSite[]): void;
  turn(callback: (guest: Guest) => void): void;
}
