/** Finds a kill for lack of memory that the runs may have missed by chance. */

import type { ExpectationReason } from '../../../../analysis/results/expectation-reason.js';
import type { PodUse } from '../../../../analysis/results/pods.js';
import { mean } from '../../../../analysis/stats/interval.js';
import { studentCdf } from '../../../../analysis/stats/student.js';
import { greatest, sumOf } from '../../../../kernel/collect.js';
import { SECOND } from '../../../../kernel/time.js';
import { isStatistical } from '../../../../scenario/expectations/bounded.js';
import type { Expectation } from '../../../../scenario/expectations/index.js';
import type { Scenario } from '../../../../scenario/scenario.js';
import { KILL } from '../../constants.js';
import { isCapped, riskOfKill } from './concurrent-work.js';
import { byGroup, type Runs } from './memory.js';

type Uses = readonly PodUse[];
type Peaks = readonly (number | null)[];

/** Returns why a bound may not hold up. Such a reason states the number of runs that would settle it. */
export function killFor(
  expectation: Expectation,
  runs: Runs,
  scenario: Scenario,
): ExpectationReason | undefined {
  if (!isStatistical(expectation) || expectation.kind === 'cost' || expectation.kind === 'memory')
    return undefined;
  return byGroup(runs).flatMap((uses) => plausibleKill(uses, scenario) ?? [])[0];
}

/** If a run has a kill, the runs sample its effect, and the usual intervals apply. */
function plausibleKill(uses: Uses, scenario: Scenario): ExpectationReason | undefined {
  const { group, memory } = uses[0]!;
  if (memory === undefined || uses.length >= KILL.runsWithout || uses.some(({ restarts }) => restarts > 0))
    return undefined;
  const first = Math.floor(scenario.warmUp / SECOND / memory.step_s);
  const own = scenario.nodes.find(({ name }) => name === group)!;
  const rooms = uses.flatMap((use) => use.memory!.room ?? []);
  const hasCap = isCapped(rooms, own, scenario);
  const limits = (['memory', 'heap'] as const).flatMap((of) => {
    const courses = uses.map((use) => (of === 'heap' ? use.memory!.heap : use.memory));
    const limit_bytes = courses[0]?.limit_bytes ?? null;
    return limit_bytes === null
      ? []
      : { of, limit_bytes, peaks: courses.map((each) => each!.peaks.slice(first)) };
  });
  const hasEntries = (own.runtime?.memory?.perEntry ?? own.params.valueSize ?? 0) !== 0;
  // A cap on the work bounds neither garbage nor the memory of connections and entries.
  const hasOtherUse = memory.heap !== undefined || own.connections !== undefined || hasEntries;
  const bySpread = limits.find(
    ({ of, peaks, limit_bytes }) =>
      (!hasCap || (of === 'memory' && hasOtherUse)) && mayExceed(peaks, limit_bytes),
  );
  const byWork = !hasCap && riskOfKill(rooms) > KILL.riskMax;
  const near = bySpread ?? (byWork ? greatest(limits, ({ limit_bytes }) => -limit_bytes) : undefined);
  if (near === undefined) return undefined;
  return {
    kind: 'near limit',
    group,
    of: near.of,
    peak_bytes: greatest(near.peaks.flat(), (each) => each ?? 0)!,
    limit_bytes: near.limit_bytes,
    ...(byWork && { fits: Math.min(...rooms.map(({ fits }) => fits)) }),
    runs: uses.length,
    runsNeeded: KILL.runsWithout,
  };
}

/**
 * Whether the peak of some window may exceed the limit in a further run.
 *
 * Each window is compared with the same window of the other runs, so that a rise during a fault does not count as spread.
 * The variance is pooled over the fuller windows. The risk is the sum of their tails under Student's prediction interval.
 */
function mayExceed(runs: readonly Peaks[], limit: number): boolean {
  const windows = runs[0]!
    .map((_, i) => runs.flatMap((peaks) => peaks[i] ?? []))
    .filter(({ length }) => length > 0)
    .map((peaks) => ({ peaks, centre: mean(peaks) }));
  const least = Math.min(...windows.map(({ peaks }) => Math.min(...peaks)));
  const most = Math.max(...windows.map(({ centre }) => centre));
  // One run has no spread, so only the range of its own peaks can show that there is room.
  if (runs.length === 1) return most - least > (limit - most) / 2;
  const full = windows.filter(({ centre }) => centre >= (least + most) / 2);
  const squares = sumOf(full, ({ peaks, centre }) =>
    sumOf(peaks, (each) => (each - centre) * (each - centre)),
  );
  if (squares === 0) return false;
  const freedom = sumOf(full, ({ peaks }) => peaks.length - 1);
  const spread = Math.sqrt((squares / freedom) * (1 + 1 / runs.length));
  const independent = Math.max(runs.length - 1, freedom / KILL.windowsPerObservation);
  return sumOf(full, ({ centre }) => studentCdf((centre - limit) / spread, independent)) > KILL.riskMax;
}
