/** The load balancer's extensions to the interface of balancing algorithms. */
import type { Candidate, Picker, Request } from '../../../../src/model/index.js';

/** An algorithm that may inspect the request. */
export interface RequestPicker<S extends Candidate> extends Omit<Picker<S>, 'pick'> {
  pick(allowed: (server: S) => boolean, request: Request): S | undefined;
}

/** A server with an address, which determines the server's positions on a hash ring. */
export interface RingCandidate extends Candidate {
  readonly address: string;
}

export const totalWeight = (servers: readonly Candidate[]): number =>
  servers.reduce((sum, { weight }) => sum + weight, 0);
