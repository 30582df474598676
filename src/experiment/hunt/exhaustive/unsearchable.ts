/** Ends an exhaustive search that cannot do justice to a system. */

/** The message completes the sentence "The exhaustive search does not apply, because". */
export class Unsearchable extends Error {}
