/** Plans the time grid of a run, so that its faults, bursts and bounded windows begin and end at the borders of cells. */

import { formatInstant } from '../../analysis/format.js';
import { nextWindowBorder, windowStep } from '../../analysis/metrics/windows.js';
import { cellAt, createGrid, type Grid, measuredPeriod, type Period } from '../../analysis/record/grid.js';
import type { RecordedEvent } from '../../analysis/record/time-series.js';
import { type FaultRecord, isIdle } from '../../analysis/run-record.js';
import { pilotStep } from '../../analysis/stats/warm-up.js';
import { cached } from '../../kernel/cached.js';
import { numbersFrom, sumOf } from '../../kernel/collect.js';
import type { Instant } from '../../kernel/time.js';
import { slidingWindows } from '../../scenario/expectations/series-value.js';
import { DURATION_MAX, startsOf } from '../../scenario/timing.js';
import type { SampledPeriod } from '../../sim/world/observer.js';
import { isLarge } from './load.js';
import { burstsOf, outagePeriods } from './outage-periods.js';
import { type EarlierRun, earlierRun, type PlannedScenario } from './run-plan.js';
import { meteredPeriod } from './simulate/costs.js';
import { WAIT_MAX } from './simulate/run-to-end.js';
import { disturbedFrom } from './stated-changes.js';

/** The bursts of load, including a rise after the first tenth of the measured period that stays. */
export const risesOf = cached((scenario: PlannedScenario): readonly Period[] => {
  const { clients, warmUp, duration } = scenario;
  const reference = warmUp + Math.floor((duration - warmUp) / 10) - 1;
  return clients.flatMap((group) => {
    // Closed clients have no rate that tells when they stop. With one operation each, their load is an instant.
    const isInstant = group.arrivals.kind === 'closed' && group.maxOperations <= group.count;
    return burstsOf({ ...scenario, clients: [group] }, reference).map(({ from, to }) => ({
      from,
      to: isInstant ? from : to,
    }));
  });
});

/** The grid on which a run is read. In the time that an earlier run of the seed has recorded, phases are widened to its cells. */
export function gridOf(
  scenario: PlannedScenario,
  hasImpact = scenario.plan?.hasImpact === true,
  seed?: string,
): Grid {
  const { warmUp, warmUpBy, duration } = scenario;
  const earlier = seed === undefined ? undefined : recordedBy(scenario, seed);
  const cuts = [
    ...scenario.faults.flatMap(({ at, duration = 0 }) => [at, at + duration]),
    ...risesOf(scenario).flatMap(({ from, to }) => [from, to]),
    ...startsOf(scenario.timing?.plans),
    ...recoveryCuts(scenario),
  ];
  const required = requiredCuts(scenario).concat(hasImpact ? impactCuts(scenario) : []);
  return createGrid(
    { warmUp, duration, required },
    cuts.map((at) => (earlier && at <= earlier.endedAt ? earlier.borders[cellAt(earlier, at)]! : at)),
    warmUpBy.kind === 'mser-5' && warmUpBy.found === 'not yet' ? pilotStep(duration) : undefined,
  );
}

/** The borders of the periods that metrics are asked about. */
export function requiredCuts(scenario: PlannedScenario): Instant[] {
  const { expect, observe, clients, nodes, plan } = scenario;
  return [
    measuredPeriod(scenario),
    plan?.outage ? outagePeriods(scenario) : [],
    nodes.flatMap(({ name, price }) => (price ? meteredPeriod(name, scenario) : [])),
    [...expect, ...observe].flatMap((each) =>
      each.kind === 'series' && each.window ? slidingWindows(each.window, scenario) : [],
    ),
  ]
    .flat()
    .flatMap(({ from, to }) => [from, to])
    .concat(
      clients.map(({ until }) => until),
      plan?.cuts ?? [],
    );
}

/** The cells that a run records. They also serve every longer run, and go on while the run waits for its last operations. */
export const bordersOf = (scenario: PlannedScenario, seed: string): readonly Instant[] =>
  bordersAfter(scenario, recordedBy(scenario, seed));

/** The earlier run whose cells a seed keeps. The seeds that run beside a large pilot run have the same ones; see `seeds-in-advance.ts`. */
export const recordedBy = (scenario: PlannedScenario, seed: string): EarlierRun | undefined =>
  earlierRun(scenario, seed) ??
  (isLarge(scenario) && !scenario.plan?.isLater ? scenario.plan?.earlier?.[0] : undefined);

const bordersAfter = cached(
  (scenario: PlannedScenario, earlier: EarlierRun | undefined): readonly Instant[] => {
    const borders = new Set([
      ...(earlier?.borders ?? []),
      ...gridOf(scenario, undefined, earlier?.seed).borders,
    ]);
    const end = Math.min(DURATION_MAX, WAIT_MAX * Math.max(scenario.duration, earlier?.duration ?? 0));
    for (let at = earlier?.endedAt ?? 0; at < end; borders.add(at))
      at = nextWindowBorder(at, earlier?.duration ?? scenario.duration);
    return [...borders].sort((a, b) => a - b);
  },
);

/** Spans may leave out this share of the measured period. */
const UNSAMPLED_MAX = 0.01;

/**
 * The periods in which a run is traced. A continued run adds to those of the earlier one, and leaves out the time in which
 * that waited for its last operations. If that is too much, or the warm-up has changed, the spans need a new run.
 */
export function sampledPeriods(scenario: PlannedScenario, seed: string): readonly SampledPeriod[] {
  const { warmUp, duration: to, borders } = gridOf(scenario);
  const whole = [{ from: warmUp, to, borders }];
  const earlier = earlierRun(scenario, seed);
  if (earlier === undefined || earlier.isPast || earlier.sampled[0]!.from !== warmUp) return whole;
  const from = earlier.endedAt + 1;
  const joined = from < to ? [...earlier.sampled, { from, to, borders }] : earlier.sampled;
  return sumOf(joined, (each) => each.to - each.from) >= (1 - UNSAMPLED_MAX) * (to - warmUp) ? joined : whole;
}

/** The time of a recovery is measured in steps of this share of the fault, up to three times its length. */
const IMPACT_STEPS = 30;

const impactCuts = ({ faults }: PlannedScenario): number[] =>
  faults.flatMap(({ at, duration = 0 }) =>
    numbersFrom(1, 3 * IMPACT_STEPS).map((i) => at + Math.round((i * duration) / IMPACT_STEPS)),
  );

/** After a long warm-up, the windows are too coarse to show when the system has recovered. */
function recoveryCuts(scenario: PlannedScenario): number[] {
  if (!scenario.plan?.isChosen) return [];
  const from = disturbedFrom(scenario);
  const length = scenario.duration - from;
  if (length > from) return [];
  return numbersFrom(1, Math.floor(length / windowStep(length))).map((i) => from + i * windowStep(length));
}

/** The faults that took place, as events. */
export const faultEvents = (faults: readonly FaultRecord[]): RecordedEvent[] =>
  faults
    .filter((fault) => !isIdle(fault) && fault.notReached !== true)
    .map(({ from, to, nodes, kind, job, text, bareText = text }) => ({
      at: from,
      until: to,
      kind: 'fault',
      of: nodes.join(', '),
      name: kind,
      value:
        job === undefined || job.isUnfinished
          ? bareText
          : `${bareText}, until ${formatInstant(Number(to.toPrecision(4)))}`,
    }));
