/** Bounds on shares in a sizing: how long runs must be to decide them. */
import type { ShareSample } from '../../analysis/stats/share-interval.js';
import { type Duration, SECOND } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import { roundUp } from '../steadiness.js';

/** A bound on a share that the runs so far do not decide. */
export interface Undecided {
  readonly sample: ShareSample;
  readonly limit: number;
}

/** The runs of one value so far. */
export interface Effort {
  readonly runs: number;
  /** Simulated events of all runs. */
  readonly events: number;
}

/** Runs grow until a share at the bound would show this many failures, which decides one that is 30 % below it. */
const FAILURES_MAX = 200;
/** The largest sample is approached in steps of this factor, because most values are decided much earlier. */
const STEP = 20;
const GROWTH_MIN = 1.5;
/** Limits on the effort for one value. */
const EVENTS_MAX = 200_000_000;
const RUN_OPERATIONS_MAX = 1_000_000;
const DURATION_MAX: Duration = 10 * 86_400 * SECOND;

/** The duration of the next, longer runs; `undefined` if the limits on the effort are reached. */
export function durationForShares(
  undecided: readonly Undecided[],
  { duration, warmUp, maxEvents }: Pick<Scenario, 'duration' | 'warmUp' | 'maxEvents'>,
  { runs, events }: Effort,
): Duration | undefined {
  const span = duration - warmUp;
  const growths = undecided.map(({ sample: { count }, limit }) => {
    const failures = count * Math.min(limit, 1 - limit);
    let growth = Math.min(
      FAILURES_MAX / failures,
      (RUN_OPERATIONS_MAX * runs) / count,
      Math.min(EVENTS_MAX, (runs * maxEvents) / 2) / events,
      DURATION_MAX / span,
    );
    while (growth / STEP >= GROWTH_MIN) growth /= STEP;
    return growth;
  });
  const growth = Math.max(0, ...growths);
  return growth < GROWTH_MIN ? undefined : roundUp(warmUp + growth * span);
}
