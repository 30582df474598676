/** The names that models use for the leader role in their time series. */

/** Roles in which a node leads the others. */
export const IN_CHARGE: readonly string[] = ['leader', 'primary', 'master', 'coordinator'];
