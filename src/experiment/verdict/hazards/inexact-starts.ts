/** Finds the groups that should have begun in their steady state and have not, and the failures that may be due to that. */

import { roughTime } from '../../../analysis/format.js';
import { measureWindows } from '../../../analysis/metrics/measure-windows.js';
import type { InexactStart } from '../../../analysis/record/prepared-start.js';
import { HIT } from '../../../analysis/record/stocks.js';
import type { ExpectationResult } from '../../../analysis/results/result.js';
import { roundUp } from '../../../analysis/stats/round-up.js';
import { SECOND } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { RunSummary } from '../../run/summary.js';
import { usedBy } from '../bounds/strain.js';

type Runs = readonly Pick<RunSummary, 'starts' | 'measures'>[];

/** The inexact starts that the measured period still depends on. That of a cache without any lookup has no effect. */
export const inexactStartsIn = ({ warmUp }: Scenario, runs: Runs): (InexactStart & { group: string })[] =>
  (runs[0]?.starts ?? []).flatMap(({ group, inexact }) =>
    inexact &&
    (inexact.forgottenAt === 0 || inexact.forgottenAt > warmUp) &&
    measureWindows(runs, group, HIT).some(({ count }) => count > 0)
      ? { group, ...inexact }
      : [],
  );

/** Leaves a bound open if it is missed by no more than the start may be to blame for. */
export function unlessDueToStart(
  result: ExpectationResult,
  scenario: Scenario,
  runs: Runs,
): ExpectationResult {
  const { verdict, metric, checked, observed } = result;
  if (verdict !== 'fail' || !metric || checked === 0 || !scenario.timing?.isContinued) return result;
  const start = inexactStartsIn(scenario, runs).find(
    ({ forgottenAt, overstated }) => forgottenAt > 0 && usedBy(result) < 1 + overstated,
  );
  if (start === undefined) return result;
  const { group, isCold, forgottenAt } = start;
  const what = isCold ? `${group} could not start warm` : `the warm start of ${group} is approximate`;
  const warmUp_s = roundUp(forgottenAt) / SECOND;
  const explanation =
    `observed ${observed}, but ${what}, because ${start.explanation}. That matters for about ${roughTime(warmUp_s)}. ` +
    `Use --set warmUp=${warmUp_s}s, or state start: cold if the start is part of the question`;
  return { ...result, verdict: 'inconclusive', reason: { kind: 'check', explanation } };
}
