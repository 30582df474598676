/** Selects the failure modes that the summary of a design document names. It does not load zod. */
import type { FailureMode } from './design.js';

const NAMED_MAX = 3;

/**
 * The first few modes that miss the SLO, of a list that is sorted by harm. Every design is down while its entry point is
 * unreachable, so such a mode counts only if it does lasting damage.
 */
export const mostHarmfulOf = (modes: readonly FailureMode[]): FailureMode[] =>
  modes
    .filter(
      ({ kind, verdict, lostWrites, recovery_s, isIdle }) =>
        verdict === 'fail' &&
        !isIdle &&
        (kind !== 'group unreachable' || lostWrites?.value || recovery_s?.value === null),
    )
    .slice(0, NAMED_MAX);
