/** How far the plans of a scenario have come, such as a release or a migration. */
import type { RunRecord } from '../../analysis/run-record.js';
import { sumOf } from '../../kernel/collect.js';
import type { Instant } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { GroupPlan } from '../../scenario/stated-times.js';

type Run = Pick<RunRecord, 'measures'>;

/** The plans that are in progress at the end of some run. */
export const unfinishedPlans = ({ timing }: Scenario, runs: readonly Run[]): readonly GroupPlan[] =>
  (timing?.plans ?? []).filter((plan) => runs.some((run) => endOf(plan, run) === Infinity));

/** When the last plan ended. It is 0 without a plan, and `Infinity` if one is in progress. */
export const endOfPlans = ({ timing }: Scenario, run: Run): Instant =>
  Math.max(0, ...(timing?.plans ?? []).map((plan) => endOf(plan, run)));

function endOf({ group, starts, phases }: GroupPlan, { measures }: Run): Instant {
  const own = measures.filter((each) => each.group === group && phases.includes(each.key));
  return (
    (starts.at(-1) ?? 0) +
    sumOf(own, ({ values, undecided }) => (undecided ? Infinity : (values.at(-1) ?? 0)))
  );
}
