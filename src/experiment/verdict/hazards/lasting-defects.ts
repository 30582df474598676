/** Finds the totals that only the end of the run has kept within their bounds, because a defective version stays in service. */

import type { ExpectationReason } from '../../../analysis/results/expectation-reason.js';
import { SECOND } from '../../../kernel/time.js';
import { holds } from '../../../scenario/expectations/holds.js';
import type { Expectation } from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { unfinishedPlans } from '../../run/model-plans.js';
import type { RunSummary } from '../../run/summary.js';
import { GROWTH } from '../constants.js';

export function lastingDefectFor(
  bound: Expectation,
  { value, observed }: { readonly value: number | undefined; readonly observed: string },
  runs: readonly Pick<RunSummary, 'measures' | 'misfits' | 'hasTimeouts'>[],
  scenario: Scenario,
): ExpectationReason | undefined {
  if (bound.kind !== 'measured' || !bound.countsFailures || holds(bound, Infinity)) return undefined;
  if (!value || !scenario.timing?.isContinued) return undefined;
  // A release that is in progress may still be rolled back.
  const [defect] = runs
    .filter((run) => unfinishedPlans(scenario, [run]).length === 0)
    .flatMap(({ misfits = [], hasTimeouts }) =>
      misfits.flatMap((each) => (each.kind === 'lasting defect' && (each.fails || hasTimeouts) ? each : [])),
    );
  return (
    defect && {
      kind: 'check',
      explanation: `observed ${observed}, but the defective ${defect.version} stays on ${defect.group}, so that total keeps growing. Add a gate that stops it, bound a rate instead, or state continue: false if later times do not matter`,
      durationNeeded_s: Math.ceil((GROWTH * scenario.duration) / SECOND),
    }
  );
}
