/** The interface of balancing algorithms. Call policies and the load balancer use the same algorithms. */
import type { Duration } from '../../kernel/time.js';

/** The state of a server that balancing algorithms use. */
export interface Candidate {
  /** The server's position in the algorithm's list. */
  readonly index: number;
  /** The current weight. It is 0 while the server is out of rotation, and reduced during slow start. */
  weight: number;
  /** The number of active and queued requests, or the number of connections. */
  load: number;
  /** Weight that nginx has deducted for failures. */
  penalty: number;
}

/** A balancing algorithm. The caller updates the servers' weights and loads, and reports each change to the picker. */
export interface Picker<S extends Candidate> {
  /**
   * Picks one of the allowed servers, or returns `undefined` if there is none. A server with weight 0 is never picked.
   */
  pick(allowed: (server: S) => boolean): S | undefined;
  weightChanged?(server: S, before: number): void;
  loadChanged?(server: S): void;
  /** The server has a new penalty, or the next pick may not allow it. */
  restricted?(server: S): void;
  attemptEnded?(server: S, latency: Duration): void;
}

/** Whether `a` has more load than `b` in proportion to its weight. */
export const isBusier = (a: Candidate, b: Candidate): boolean => a.load * b.weight > b.load * a.weight;
