/**
 * Moves the faults together against periodic work and work in progress.
 *
 * The time of a fault is only an example. More seeds do not vary it, nor the work that runs on a schedule.
 */

import { usedShare } from '../../../analysis/results/subject.js';
import { isIdle } from '../../../analysis/run-record.js';
import { numbersFrom } from '../../../kernel/collect.js';
import { MILLISECOND, SECOND } from '../../../kernel/time.js';
import { isCorrectness } from '../../../scenario/expectations/bounded.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { entriesOf, isMovable } from '../../../scenario/timing.js';
import { withTimes } from '../../run/other-times.js';
import type { PlannedScenario } from '../../run/run-plan.js';
import { schedulesOf } from '../../run/schedules.js';
import { ARRIVAL, regularWork } from '../../run/stated-changes.js';
import { ceilingOf, seedsWithin } from '../budget.js';
import { CLEAR_FACTOR, FLOOR, LEAD, MOVES, SEEDS } from '../constants.js';
import { chooseTimes, hasOpenTimes } from '../times/horizon.js';
import {
  checking,
  confirm,
  costOf,
  type Inquiry,
  isComplete,
  isMissed,
  missesOf,
  type Procedure,
  requirementsOf,
  suspicionsOf,
  type Trial,
  trialOf,
} from '../trials.js';
import { type Findings, firmReasonsOf, missedIn, type Probe, withFacts } from './findings.js';

export const movedFaults: Probe = {
  applies: ({ scenario }) => shiftsOf(scenario, SEEDS.min).length > 0,
  run: moveFaults,
};

function* moveFaults(found: Findings, inquiry: Inquiry): Procedure<Findings> {
  const { measured } = found;
  const { scenario, evaluator } = measured;
  const { models } = inquiry;
  const count = countOf(measured, inquiry);
  const suspects: { readonly trial: Trial; readonly size: number }[] = [];
  let tried = 0;
  // The seeds take turns, because one of them may be lucky at every time.
  const moves = shiftsOf(scenario, count).map((shift, i) => ({
    scenario: movedBy(scenario, shift),
    seed: evaluator.runs[i % evaluator.runs.length]!.seed,
  }));
  for (const [i, move] of moves.entries()) {
    const trial = yield* trialOf(
      move.scenario,
      models,
      [move.seed],
      undefined,
      moves.slice(i + 1, i + SEEDS.min),
    );
    if (!isComplete(trial) || trial.evaluator.runs[0]!.faults.some(isIdle)) continue;
    tried += 1;
    const { size } = suspicionsOf(trial);
    if (size > 0) suspects.push({ trial, size });
    if (size === Infinity) break;
  }
  const own = withFacts(found, tried > 0 ? { faultTimes: tried } : {});
  const timeOf = (trial: Trial) => trial.scenario.faults.find(isMovable)!.at / SECOND;
  for (const { trial } of suspects.sort((a, b) => b.size - a.size).slice(0, MOVES.confirmed)) {
    const missed = yield* confirm(trial, inquiry, yield* asReplayed(trial.scenario, inquiry));
    // An open bound at the stated time matters more than one at another time.
    if (isMissed(missed) && (missesOf(missed).verdict === 'fail' || firmReasonsOf(own, inquiry).length === 0))
      return missedIn(missed, own, { moved: { from_s: timeOf(measured), to_s: timeOf(missed) } });
  }
  return own;
}

/** Large runs get fewer moves, because a busy system always has random work in progress. */
function countOf(measured: Trial, { isScreening, stopping }: Inquiry): number {
  const { scenario, evaluator } = measured;
  const work = Math.min(
    ceilingOf(scenario),
    isScreening ? (FLOOR.work * SEEDS.min) / FLOOR.seeds : FLOOR.work,
  );
  const isFarFromBounds = evaluator
    .expectations()
    .every(({ metric }) => metric?.value != null && CLEAR_FACTOR * usedShare(metric) <= 1);
  // Then only a fault that happens to meet a timer can have been lucky, and any other time shows that.
  const least =
    stopping?.isScreening && isFarFromBounds && regularWork(scenario).length === 0 ? 1 : SEEDS.min;
  return Math.min(MOVES.max, seedsWithin(work, costOf(measured), least));
}

/** The expectations that apply at any time of the faults. A bound on their own period does, even if it describes their effect. */
function movingWith(scenario: Scenario): Scenario['expect'] {
  const required = requirementsOf(scenario);
  return scenario.expect.filter(
    (each) => required.includes(each) || ('during' in each && each.during === 'during faults'),
  );
}

/** The scenario with its faults later by `shift` ns, and with the expectations that apply then. */
export function movedBy(scenario: PlannedScenario, shift: number): PlannedScenario {
  const { outage, isChosen } = scenario.plan ?? {};
  const duration = scenario.duration + (isChosen ? Math.max(0, shift) : 0);
  const moved = outage && { outage: { from: outage.from + shift, to: outage.to + shift } };
  return checking(withTimes(scenario, { shift, duration }, moved), movingWith(scenario));
}

/** At another time, the recovery may take longer. A replay that states the time chooses the duration anew, too. */
function* asReplayed(moved: PlannedScenario, inquiry: Inquiry): Procedure<PlannedScenario> {
  const { scenario: stated, models } = inquiry;
  if (!hasOpenTimes(stated)) return moved;
  const shift = moved.faults.find(isMovable)!.at - stated.faults.find(isMovable)!.at;
  return checking(
    yield* chooseTimes(
      withTimes(stated, { warmUp: moved.warmUp, shift, open: ['duration'] }),
      models,
      inquiry,
    ),
    moved.expect,
  );
}

/** The multiples of this number, modulo 1, cover an interval evenly however many of them are used. */
const GOLDEN_RATIO = (Math.sqrt(5) - 1) / 2;

/** The moves in ns, in whole milliseconds. The list is empty if timing cannot matter. */
function shiftsOf(scenario: Scenario, count: number): number[] {
  const { warmUp, duration, timing } = scenario;
  const faults = entriesOf(scenario.faults).filter(isMovable);
  const expect = movingWith(scenario);
  if (faults.length === 0 || expect.length === 0) return [];
  const first = faults.find(({ at }) => at >= warmUp) ?? faults[0]!;
  // Early in a run, a system is still starting. At its end, the recovery keeps at least half of its time.
  const earliest = Math.max(...faults.map(({ at }) => Math.max(-at / 2, at < warmUp ? -at : warmUp - at)));
  const latest = Math.min(
    ...faults.map(
      ({ at, duration: length = 0 }) => Math.max(0, (at < warmUp ? warmUp : duration) - at - length) / 2,
    ),
  );
  const work = regularWork(scenario);
  const isAllowed = (shift: number) =>
    shift >= Math.min(earliest, warmUp - first.at) &&
    shift <= 2 * latest &&
    faults.every(({ at }) => at + shift > 0);
  // Before the first period with its work, a system has not shown the usual state to which it must recover.
  const aimed = work.flatMap(({ from, period }) => {
    const start = period === Infinity || from > first.at ? from : first.at - ((first.at - from) % period);
    const shifts = [start, start + period]
      .filter((at) => at > 0)
      .map((at) => at + ARRIVAL - first.at)
      .filter(isAllowed);
    return start < 2 * period ? shifts.slice(-1) : shifts;
  });
  const periods = [
    ...work.map(({ period }) => period),
    ...timing!.timers.flatMap(({ length, kind }) => (kind === 'parameter' && length > ARRIVAL ? length : [])),
    ...(expect.some(isCorrectness) ? [LEAD * (duration - warmUp)] : []),
  ].filter((period) => period < duration);
  // Even steps through the longest period also meet the shorter ones at all their phases.
  const range = Math.max(0, ...periods);

  const started = schedulesOf(scenario).flatMap(({ period }) =>
    period <= first.at ? Math.min(0, 2 * period - first.at) : [],
  );
  const low = Math.max(earliest, -range, ...started);
  const spread = numbersFrom(1, count).map(
    (i) => low + ((i * GOLDEN_RATIO) % 1) * (Math.min(latest, low + range) - low),
  );
  const all = [...aimed.slice(0, Math.ceil(count / 2)), ...spread].map(
    (shift) => Math.ceil(shift / MILLISECOND) * MILLISECOND,
  );
  return [...new Set(all)].filter((shift) => shift !== 0).slice(0, count);
}
