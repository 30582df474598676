/** The interface of balancing algorithms. */
import type { Duration, Request } from '../../../../src/model/index.js';

/** A server as an algorithm sees it. */
export interface Candidate {
  readonly name: string;
  /** Its position in the algorithm's list. */
  readonly index: number;
  /** The current weight: 0 out of rotation, a fraction in slow start. */
  weight: number;
  /** Requests that it works on or that wait for it; with `per: connection`, its connections. */
  load: number;
  /** Weight that nginx has deducted for failures. */
  penalty: number;
}

export interface Picker<S extends Candidate> {
  /** One of the allowed servers, or `undefined`. A server with weight 0 is never allowed. */
  pick(allowed: (server: S) => boolean, request: Request): S | undefined;
  weightChanged?(server: S, before: number): void;
  loadChanged?(server: S): void;
  attemptEnded?(server: S, latency: Duration): void;
}

/** Whether `a` has more load than `b` in proportion to its weight. */
export const isBusier = (a: Candidate, b: Candidate): boolean => a.load * b.weight > b.load * a.weight;

export const totalWeight = (servers: readonly Candidate[]): number =>
  servers.reduce((sum, { weight }) => sum + weight, 0);
