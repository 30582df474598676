/** The kinds of errors that behaviour depends on. The text of an error is only for readers. */

/**
 * `timeout`: a caller stopped waiting. `refused`: a node was down. `aborted`: concurrency control rolled a transaction back;
 * `deadlock`: it did so to end a deadlock. `known-null`: the result is known to be null, so no other source need be tried.
 */
export type ErrorCode = 'timeout' | 'refused' | 'aborted' | 'deadlock' | 'known-null';

export const isAbort = (code: ErrorCode | undefined): boolean => code === 'aborted' || code === 'deadlock';
