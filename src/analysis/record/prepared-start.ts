/** How far the state that a family has prepared for a node group is the one that a long run would reach. */

import type { Duration, Instant } from '../../kernel/time.js';

export interface PreparedStart {
  readonly group: string;
  /** The lengths of the group's timers that have already run for a long time in that state. */
  readonly timers: readonly Duration[];
  readonly inexact?: InexactStart;
}

export interface InexactStart {
  /** Whether the group begins empty, although its steady state was asked for. */
  readonly isCold: boolean;
  /** The cause, as a clause. */
  readonly explanation: string;
  /** From about this time on, the state of the group no longer depends on its start. */
  readonly forgottenAt: Instant;
  /** The work that the group passes on may prove to be higher by this share in the steady state. */
  readonly understated: number;
  /** The same if it is higher at the start. */
  readonly overstated: number;
}
