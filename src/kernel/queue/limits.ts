/** The maximum size of event queues. */

/**
 * 67 million entries per part of a queue; more would indicate a leak. Three doubles per entry can still be
 * indexed by an int32.
 */
export const ENTRIES_MAX = 2 ** 26;
