/**
 * Shrinks again from the original scenario, with one fault fewer and the other faults moved or lengthened.
 *
 * Earlier shrinking steps may have removed a client or node that is needed to fail with fewer faults. This pass
 * restores those parts, and later passes shrink them again.
 */

import { type Duration, type Instant, MILLISECOND } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Fault } from '../../../sim/faults/index.js';
import { endingAt } from './parts.js';
import { inOrder, type Plan } from './plans.js';
import { withText } from './refer.js';
import type { ShrinkCandidate } from './step.js';

/** This pass is tried only on plans with at most this many faults. */
const FAULTS_MAX = 4;
const STARTS: readonly Instant[] = [200, 300, 400, 600, 1000].map((ms) => ms * MILLISECOND);
/** Factors for the duration of faults. */
const STRETCHES = [1, 5];
/** How long the run continues after the last fault, so that the failure has time to appear. */
const AFTERMATH: Duration = 1000 * MILLISECOND;

export function* fromOriginal({ faults }: Scenario, first: Scenario | undefined): Iterable<ShrinkCandidate> {
  if (first === undefined || faults.length < 2 || faults.length > FAULTS_MAX) return;
  const plan = inOrder(faults);
  for (const gone of plan)
    for (const stretch of STRETCHES)
      for (const start of STARTS) {
        const fewer = moved(without(plan, gone), start, stretch, first.duration);
        const end = Math.max(...fewer.map(({ at, duration = 0 }) => at + duration)) + AFTERMATH;
        const scenario = endingAt({ ...first, faults: fewer }, Math.min(first.duration, end));
        if (scenario !== undefined)
          yield { scenario, what: `without ${gone.text}, from the original scenario` };
      }
}

const without = (plan: Plan, gone: Fault): Plan => plan.filter((fault) => fault !== gone);

function moved(plan: Plan, start: Instant, stretch: number, longest: Instant): Plan {
  const by: Duration = start - plan[0]!.at;
  return plan.map(({ at, duration, action }) =>
    withText({ at: at + by, duration: duration && Math.min(duration * stretch, longest), action }),
  );
}
