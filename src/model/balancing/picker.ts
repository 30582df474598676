/** The interface of balancing algorithms. Call policies and the load balancer use the same algorithms. */
import type { Duration } from '../../kernel/time.js';

/** A server as an algorithm sees it. */
export interface Candidate {
  /** Its position in the algorithm's list. */
  readonly index: number;
  /** The current weight: 0 out of rotation, a fraction in slow start. */
  weight: number;
  /** Requests that it works on or that wait for it; or its connections. */
  load: number;
  /** Weight that nginx has deducted for failures. */
  penalty: number;
}

/** Its user changes the servers, and reports each change. */
export interface Picker<S extends Candidate> {
  /** One of the allowed servers, or `undefined`. A server with weight 0 is never allowed. */
  pick(allowed: (server: S) => boolean): S | undefined;
  weightChanged?(server: S, before: number): void;
  loadChanged?(server: S): void;
  attemptEnded?(server: S, latency: Duration): void;
}

/** Whether `a` has more load than `b` in proportion to its weight. */
export const isBusier = (a: Candidate, b: Candidate): boolean => a.load * b.weight > b.load * a.weight;
