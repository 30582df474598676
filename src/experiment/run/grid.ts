/** Plans the time grid of a run, so that its faults, bursts and bounded windows begin and end at the borders of cells. */

import { formatInstant } from '../../analysis/format.js';
import { windowStep } from '../../analysis/metrics/windows.js';
import { createGrid, type Grid, type Period } from '../../analysis/record/grid.js';
import type { RecordedEvent } from '../../analysis/record/time-series.js';
import { type FaultRecord, isIdle } from '../../analysis/run-record.js';
import { numbersFrom } from '../../kernel/collect.js';
import { slidingWindows } from '../../scenario/expectations/series-value.js';
import type { Scenario } from '../../scenario/scenario.js';
import { disturbedFrom } from './course.js';
import { burstsOf } from './disturbed-bounds.js';

/** The bursts of load, including a rise after the first tenth of the measured period that stays. */
export function risesOf(scenario: Scenario): Period[] {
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
}

export function gridOf(scenario: Scenario, hasImpact = scenario.timing?.hasImpact === true): Grid {
  const { expect, observe, warmUp, duration } = scenario;
  const required = [...expect, ...observe]
    .flatMap((each) => (each.kind === 'series' && each.window ? slidingWindows(each.window, scenario) : []))
    .flatMap(({ from, to }) => [from, to])
    .concat(hasImpact ? impactCuts(scenario) : []);
  return createGrid({ warmUp, duration, required }, [
    ...scenario.faults.flatMap(({ at, duration = 0 }) => [at, at + duration]),
    ...risesOf(scenario).flatMap(({ from, to }) => [from, to]),
    ...recoveryCuts(scenario),
  ]);
}

/** The time of a recovery is measured in steps of this share of the fault, up to three times its length. */
const IMPACT_STEPS = 30;

const impactCuts = ({ faults }: Scenario): number[] =>
  faults.flatMap(({ at, duration = 0 }) =>
    numbersFrom(1, 3 * IMPACT_STEPS).map((i) => at + Math.round((i * duration) / IMPACT_STEPS)),
  );

/** After a long warm-up, the windows are too coarse to show when the system has recovered. */
function recoveryCuts(scenario: Scenario): number[] {
  if (!scenario.timing?.isChosen) return [];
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
