/** Machine-readable error codes. Code must branch on these, never on the text of an error. */

/**
 * - `timeout`: the caller stopped waiting.
 * - `refused`: the node was down.
 * - `not-primary`: a write reached a node that is not the primary.
 * - `aborted`: concurrency control rolled the transaction back.
 * - `deadlock`: the transaction was rolled back to resolve a deadlock.
 * - `known-null`: the result is known to be null, so the caller need not try another source.
 * - `revoked`: the caller has lost the right to make the request, so no call policy retries it.
 * - `malformed`: the reply violates the protocol.
 */
export type ErrorCode =
  'timeout' | 'refused' | 'not-primary' | 'aborted' | 'deadlock' | 'known-null' | 'revoked' | 'malformed';

export const isAbort = (code: ErrorCode | undefined): boolean => code === 'aborted' || code === 'deadlock';
