/** The requests that clients send to the lock service. The name of the lock is the key. Every request may be repeated. */
import type { Duration, Json } from '../../../src/model/index.js';

export const OPERATIONS = {
  open: 'Opens a session and returns its number',
  renew: 'Restarts the lease of a session. The response is negative if the session has expired',
  acquire:
    'Joins the queue of a lock, and waits for a limited time. The response is negative if the session has expired',
  release: 'Frees a lock, or leaves its queue',
  get: 'Returns the record of a Kubernetes election, or null',
  update: 'Replaces that record if the new one has the next version, and returns the stored record',
};

/** One attempt of a session to hold a lock. It is the value of `release`. */
export type Claim = {
  readonly session: number;
  /** Grows with every claim of a client. */
  readonly id: number;
  /**
   * A client reuses a slot once the release of its claim is confirmed. The service remembers the last released claim of
   * each slot. Otherwise a delayed `acquire` could take a lock that would never be released.
   */
  readonly slot: number;
};

/** The value of `acquire`. */
export type Acquire = Claim & {
  /** How long the service may delay its response while the lock is taken. */
  readonly wait: Duration;
  /** The token from an earlier response, or 0. */
  readonly token: number;
  /** A leader holds its lock indefinitely, so an election does not count as a busy resource. */
  readonly isElection: boolean;
};

/** The result of `acquire`. Tokens are issued in the order of the queue, which is also the order of the grants. */
export type Position = { readonly isGranted: boolean; readonly token: number };

/** The value of `acquire` and `release` at an independent node: a number that identifies the attempt. */
export type Owner = number;

/** The record of a Kubernetes election. It is the value of `update`. */
export type LeaseRecord = {
  readonly holder: number | null;
  readonly version: number;
  /** The number of times that the holder has changed, which serves as the fencing token. */
  readonly transitions: number;
};

export const lockKeyOf = (lock: Json | undefined): string => JSON.stringify(lock ?? null);
