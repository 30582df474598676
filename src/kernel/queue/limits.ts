/** The maximum size of event queues. */

/**
 * The maximum number of entries in each part of a queue, about 67 million. More entries would indicate a leak. The limit
 * also keeps array indices within an int32.
 */
export const ENTRIES_MAX = 2 ** 26;
