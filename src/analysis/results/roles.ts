/** Role names of leading nodes, as models use them in series. */

/** Roles in which a node leads the others. */
export const IN_CHARGE: readonly string[] = ['leader', 'primary', 'master', 'coordinator'];
