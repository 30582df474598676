/**
 * Decides what a trigger does to a design. A run that shows no recovery is repeated with a longer time after the trigger,
 * because an open breaker, a cold cache or an autoscaler makes a slow recovery look like a collapse at first.
 */

import { type Aftermath, aftermathOf, type Observed } from '../../analysis/check/collapse.js';
import { formatDuration, formatRatio, trimZeros } from '../../analysis/format.js';
import type { Metrics } from '../../analysis/metrics/metrics.js';
import { factorOf } from '../../analysis/record/scale.js';
import type { PodUse } from '../../analysis/results/pods.js';
import { roundedUp } from '../../kernel/samples.js';
import { listed } from '../../kernel/text.js';
import { type Duration, SECOND } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import { loadOf } from '../run/load.js';
import { slowestTimerOf } from '../run/slowest-timer.js';
import { goodputOf, totalOf } from '../verdict/statistics/goodput.js';
import { periodOf, type Trial, withTrial } from './trial.js';
import { type Design, isResized, maximaOf } from './triggers.js';

/** What the examination needs from a run. */
export interface TrialRun extends Observed {
  readonly stopped: string | undefined;
  readonly pods?: readonly PodUse[] | undefined;
}

export interface Examined extends Aftermath {
  /** The last trial, with its scenario and its metrics. */
  readonly trial: Trial;
  readonly scenario: Scenario;
  readonly metrics: Metrics;
  /** Whether a process ran out of memory. */
  readonly hasKills: boolean;
  /** The number of seeds that were tried, if there were several. */
  readonly runs?: number;
}

/** Yields scenarios, and receives their runs. The caller decides where they run. */
export type Examination<T = Examined> = Generator<Scenario, T, TrialRun>;

const LONGER = 4;
/** The sizes of the trigger in the repeats of a narrow escape, as multiples of its first size. */
const REPEATS = [1, 1, 1, 2, 2];
/** The share of the load that is too small to sustain a collapse. */
const IDLE = 1 / 20;
/** A timer lengthens a trial only up to this many operations after the trigger. */
const OPERATIONS_MAX = { usual: 200_000, withAutoscaler: 600_000 };

/** Runs one trial. */
export function* observe(design: Design, trial: Trial): Examination {
  const scenario = withTrial(design.scenario, trial);
  const { metrics, measures, stopped, pods = [] } = yield scenario;
  const aftermath: Aftermath =
    stopped === undefined
      ? aftermathOf({ metrics, measures }, periodOf(design.scenario, trial))
      : {
          outcome: 'unknown',
          within: trial.after,
          why: `its state is unknown, because the run had stopped: ${stopped}`,
        };
  return { ...aftermath, trial, scenario, metrics, hasKills: pods.some(({ killCount }) => killCount > 0) };
}

export const hasSurvived = ({ outcome }: Pick<Aftermath, 'outcome'>): boolean =>
  outcome === 'recovers' || outcome === 'drains';

/** The time after a trigger that gives the slowest timer of the design two turns, if that is affordable. */
export function patienceOf(design: Design): Duration {
  const operations = OPERATIONS_MAX[isResized(design) ? 'withAutoscaler' : 'usual'];
  return roundedUp(Math.ceil(Math.min(2 * slowestTimerOf(design), (operations / design.rate) * SECOND)), 2);
}

/**
 * Runs a trial. If the system escapes narrowly, chance may have helped, so the trial is repeated with other seeds.
 *
 * @param affordable the most operations that may follow the trigger in a trial that only settles an unknown outcome
 */
export function* examine(design: Design, first: Trial, affordable = OPERATIONS_MAX.usual): Examination {
  const found = yield* settle(design, first, affordable);
  if (!hasSurvived(found) || !isNarrow(found)) return found;
  const repeats = repeatsOf(design, first);
  let { stayedDown } = found;
  let undecided: Examined | undefined;
  for (const [i, trial] of repeats.entries()) {
    const again = yield* settle(design, trial, affordable, stayedDown !== undefined);
    const described = { ...again, runs: i + 2, why: again.why + sizesText(trial) };
    if (again.outcome === 'collapses') return described;
    // A later seed may still show the collapse that this one leaves open.
    if (!hasSurvived(again)) undecided ??= described;
    stayedDown ??= again.stayedDown;
  }
  const runs = repeats.length + 1;
  if (undecided !== undefined) return { ...undecided, runs };
  if (stayedDown === undefined) return { ...found, runs };
  return {
    ...stayedDown,
    runs,
    outcome: 'unknown',
    why: `${stayedDown.why}, but longer runs with other seeds recovered`,
  };
}

/** Whether a loop was at work after the trigger. Kills for lack of memory form a loop that adds no work. */
const isNarrow = ({ stayedDown, isAmplified = false, isProlonged = false, hasKills }: Settled): boolean =>
  stayedDown !== undefined || isAmplified || isProlonged || hasKills;

/** New nodes have empty queues, which can end a collapse. So some repeats leave the autoscalers no room. */
function repeatsOf(design: Design, first: Trial): readonly Trial[] {
  const counts = maximaOf(design);
  return REPEATS.map((factor, i) => ({
    ...first,
    size: factor * first.size,
    after: factor * first.after,
    repeat: (first.repeat ?? 0) + i + 1,
    ...(counts.size > 0 && i % 2 === 0 && { counts }),
  }));
}

const sizesText = ({ counts }: Trial): string =>
  counts === undefined
    ? ''
    : ` (with ${listed(Array.from(counts, ([group, count]) => `${group} at its maximum of ${count}`))})`;

interface Settled extends Examined {
  /** A shorter run that stayed down for much longer than this run needed to recover. */
  readonly stayedDown?: Examined | undefined;
}

/** Runs a trial, and longer ones if necessary. A collapse is confirmed, unless its backlog has run away. */
function* settle(design: Design, first: Trial, affordable: number, startsLong = false): Examination<Settled> {
  const longer = ({ after }: Trial) => Math.max(LONGER * after, patienceOf(design));
  let found = yield* observe(design, startsLong ? { ...first, after: longer(first) } : first);
  let down: Examined | undefined;
  while (!hasSurvived(found) && !found.isRunaway && !found.wasDown) {
    const after = longer(found.trial);
    const isLonger = found.trial.after > first.after;
    const isTooLong =
      (design.rate * after) / SECOND > affordable || (isLonger && after > LONGER * LONGER * first.after);
    if (found.outcome === 'collapses' ? isLonger : isTooLong) break;
    if (found.outcome === 'collapses') down = found;
    found = yield* observe(design, { ...first, after });
    // A longer run may collapse by chance before its trigger, which confirms the shorter run.
    if (down !== undefined && found.wasDown) {
      found = down;
      break;
    }
  }
  if (found.outcome === 'recovers' && down !== undefined && found.within < down.within / 2)
    return { ...found, stayedDown: down };
  if (found.outcome !== 'collapses') return found;
  const doubt = pendingTimer(design, found) ?? (yield* lostState(design, found));
  return doubt === undefined ? found : { ...found, outcome: 'unknown', why: `${found.why}, but ${doubt}` };
}

/** A backlog shows that work sustains the outage. Without one, the system may be waiting for a timer. */
function pendingTimer(design: Design, { within, isOverloaded }: Examined): string | undefined {
  const timer = slowestTimerOf(design);
  return within >= timer || (isOverloaded && !isResized(design))
    ? undefined
    : `a timer of ${trimZeros(formatDuration(timer, 2))} may still end that`;
}

/** A trigger can destroy state that the system cannot do without. That outage needs no work, so it is not metastable. */
function* lostState(
  design: Design,
  { trial, isRunaway, isOverloaded }: Examined,
): Examination<string | undefined> {
  const isPlausible = !isRunaway && (trial.trigger.kind === 'restart' || !isOverloaded);
  if (!isPlausible || loadOf(design.scenario) === undefined) return undefined;
  const control = yield* observe(design, { ...trial, shedTo: IDLE });
  // Sessions and redeliveries keep a loop going without any new operations.
  return hasSurvived(control) || (control.isOverloaded && control.isAmplified)
    ? undefined
    : `it also stays down at ${formatRatio(IDLE)} of the load, so the cause may be lost state and not a feedback loop`;
}

/** The rate of all client operations in these runs, per second. */
export const rateIn = (metrics: Metrics): number =>
  (factorOf(metrics.scale) * totalOf(goodputOf(metrics, []), 'offered')) /
  metrics.runs /
  ((metrics.duration - metrics.warmUp) / SECOND);
