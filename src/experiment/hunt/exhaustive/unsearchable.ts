/** Ends an exhaustive search that cannot do justice to a system. */

/** The message completes the sentence "There was no exhaustive search, because". */
export class Unsearchable extends Error {}
