/** Finds a rare event that the runs may have missed, and that would break a bound: a kill, or a long pause. */

import type { ExpectationReason } from '../../../../analysis/results/expectation-reason.js';
import type { PodUse } from '../../../../analysis/results/pods.js';
import { mean } from '../../../../analysis/stats/interval.js';
import { roundUp } from '../../../../analysis/stats/round-up.js';
import { studentCdf } from '../../../../analysis/stats/student.js';
import { greatest, sumOf } from '../../../../kernel/collect.js';
import { SECOND } from '../../../../kernel/time.js';
import { boundedBy, isLowerBetter, isStatistical } from '../../../../scenario/expectations/bounded.js';
import { type Expectation, isMetric } from '../../../../scenario/expectations/index.js';
import type { Scenario } from '../../../../scenario/scenario.js';
import { KILL, PAUSE_BACKLOG_FACTOR, PAUSES_NEEDED } from '../../constants.js';
import { isCapped, riskOfKill } from './concurrent-work.js';
import { byGroup, type Runs } from './memory.js';

type Uses = readonly PodUse[];
type Peaks = readonly (number | null)[];

/** Returns why `value` may not hold up. Such a reason states the duration or the number of runs that would settle it. */
export function rareEventFor(
  expectation: Expectation,
  value: number,
  runs: Runs,
  scenario: Scenario,
): ExpectationReason | undefined {
  if (!isStatistical(expectation) || expectation.kind === 'cost' || expectation.kind === 'memory')
    return undefined;
  const groups = byGroup(runs);
  return [
    ...groups.flatMap((uses) => rarePause(expectation, value, uses, scenario) ?? []),
    ...groups.flatMap((uses) => plausibleKill(uses, scenario) ?? []),
  ][0];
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

function rarePause(
  expectation: Expectation,
  value: number,
  uses: Uses,
  scenario: Scenario,
): ExpectationReason | undefined {
  const pauses = uses.flatMap(({ memory }) => memory?.heap?.longestPause ?? []);
  if (pauses.length === 0) return undefined;
  const pause_s = mean(pauses.map((each) => each.pause_s));
  const every_s = 1 / mean(pauses.map((each) => 1 / each.every_s));
  const nodes = mean(pauses.map((each) => each.nodes));
  const needed = boundedBy(expectation)!.isMaximum
    ? PAUSES_NEEDED.perRun
    : PAUSES_NEEDED.total / pauses.length;
  const span_s = every_s * Math.min(1, needed / nodes);
  const { warmUp, duration } = scenario;
  if (duration - warmUp >= span_s * SECOND) return undefined;
  if (!mayBreak(expectation, value, pause_s * SECOND, pause_s / every_s, scenario)) return undefined;
  // The margin covers a warm-up that grows with the duration, and another estimate of the cycle.
  const durationNeeded_s = roundUp(Math.ceil(warmUp / SECOND + 1.25 * span_s));
  return { kind: 'rare pause', group: uses[0]!.group, pause_s, every_s, durationNeeded_s };
}

/** Whether pauses of this length in ns, which take this share of the time, could move `value` beyond the bound. */
function mayBreak(
  expectation: Expectation,
  value: number,
  pause: number,
  share: number,
  { clients, nodes }: Scenario,
): boolean {
  const metric = boundedBy(expectation)!;
  const margin = Math.abs(metric.bound - value);
  const affected = PAUSE_BACKLOG_FACTOR * share;
  if (metric.unit === 'ratio') {
    if (!metric.isMaximum) return affected >= margin;
    const policies = [...clients, ...nodes.flatMap(({ calls }) => Object.values(calls))];
    return policies.some(({ timeout = Infinity }) => pause >= timeout);
  }
  if (metric.unit !== 'duration' || !isLowerBetter(metric) || pause < margin) return false;
  if (metric.isMaximum || !isMetric(expectation)) return true;
  return expectation.metric.kind === 'quantile'
    ? affected >= 1 - expectation.metric.quantile
    : affected * pause >= margin;
}
