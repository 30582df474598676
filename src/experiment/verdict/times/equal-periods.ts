/** Makes the measured periods of variants equal, so that their metrics can be compared. */

import type { Scenario } from '../../../scenario/scenario.js';
import { withTimes } from '../../run/other-times.js';
import type { PlannedScenario } from '../../run/run-plan.js';
import { withPlan } from '../../run/run-plan.js';
import { changesOf } from '../../run/stated-changes.js';
import { hasOpenTimes, hasOpenWarmUp, warmUpMax } from './horizon.js';

/** Gives variants whose times were chosen the longest warm-up, time before the fault and time after it of any of them. */
export function withEqualPeriods(
  stated: readonly Scenario[],
  chosen: readonly PlannedScenario[],
): readonly PlannedScenario[] {
  const faultOf = (i: number) =>
    stated[i]!.timing?.open.includes('at') ? chosen[i]!.faults[0]!.at : undefined;
  const latest = (read: (each: PlannedScenario, i: number) => number) => Math.max(...chosen.map(read));
  const at = latest((_, i) => faultOf(i) ?? 0);
  const shiftOf = (i: number) => at - (faultOf(i) ?? at);
  const warmUp = latest((each) => each.warmUp);
  const duration = latest(
    (each, i) => each.duration + (changesOf(each).length > 0 ? shiftOf(i) : warmUp - each.warmUp),
  );
  const to = latest(({ plan }, i) => (plan?.outage?.to ?? 0) + shiftOf(i));
  return stated.map((unplanned, i) => {
    const own = withPlan(unplanned, { cell: chosen[i]!.plan?.cell });
    if (!hasOpenTimes(own))
      return hasOpenWarmUp(own) ? withTimes(own, { warmUp: Math.min(warmUp, warmUpMax(own)) }) : own;
    const outage = chosen[i]!.plan?.outage;
    const firstChange = changesOf(chosen[i]!)[0] ?? Infinity;
    const times = {
      warmUp: own.timing!.open.includes('warmUp') ? Math.min(warmUp, firstChange + shiftOf(i)) : own.warmUp,
      duration,
      shift: faultOf(i) === undefined ? 0 : at - own.faults[0]!.at,
      open: [],
    };
    return withTimes(own, times, {
      isChosen: true,
      ...(chosen.every(({ plan }) => plan?.isBrief) && { isBrief: true }),
      ...(outage && { outage: { from: outage.from + shiftOf(i), to } }),
    });
  });
}
