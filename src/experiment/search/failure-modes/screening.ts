/**
 * Gives the modes of a large design their rows with little work. A mode is simulated only until its row is clear.
 *
 * A run cannot be copied, so the modes share the time before the failure in another way: one run without a fault shows the usual
 * values, and each fault follows the warm-up at once.
 */

import type { FailureMode } from '../../../analysis/results/design.js';
import { isOfSafety } from '../../../analysis/results/reason-kinds.js';
import { usedShare } from '../../../analysis/results/subject.js';
import { roundUp } from '../../../analysis/stats/round-up.js';
import { type Duration, type Instant, SECOND } from '../../../kernel/time.js';
import { durationNotation } from '../../../language/quantity-format.js';
import { reachedFrom } from '../../../scenario/called-groups.js';
import { isCorrectness } from '../../../scenario/expectations/bounded.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Override } from '../../../scenario/settings.js';
import { windowsOf } from '../../../scenario/timing.js';
import { changeOf } from '../../run/constant-load.js';
import type { Impact } from '../../run/impact.js';
import { loadOf } from '../../run/load.js';
import type { Runner } from '../../run/runs.js';
import { ceilingOf } from '../../verdict/budget.js';
import { CLEAR_FACTOR, INPUTS, LENGTH as RUN_LENGTH, SEEDS } from '../../verdict/constants.js';
import { costOf, driftsOf, isComplete, missesOf, type Trial } from '../../verdict/trials.js';
import { runVariant } from '../../verdict/variants.js';
import { faultOf } from '../losses.js';
import { checksFor, type Mode, withOpenDuration } from './list.js';
import { type Bench, collect, LENGTH, lengthFor, lengthOf, longestOf, pointOf, rowOf } from './row.js';

/** The run without a fault of a large design. */
export interface Calm {
  readonly warmUp: Instant;
  readonly impact: Impact;
  /** Whether any time after the warm-up is as good for a fault as any other. */
  readonly isConstant: boolean;
}

/** With the time before the fault and the recovery, a usual run lasts about this multiple of the fault. */
const RUN_PER_FAULT = 1.5;
/** The time after the fault in a single run, as a share of the fault. More would dilute it. */
const AFTERMATH = 0.2;
/** The operations during a fault that is shortened, and during the longest fault at a light load. */
const OPERATIONS = { brief: 3000, light: 1500 };

/** Returns `undefined` unless the usual runs of so many modes would exceed the work of a whole verdict. */
export async function calmIfLarge(modes: number, bench: Bench, runner: Runner): Promise<Calm | undefined> {
  const { base } = bench;
  const own = [
    { path: 'faults', value: '[]' },
    ...withOpenDuration(base.scenario),
    { path: 'expect', value: '[]' },
  ];
  const point = pointOf(bench, 'no failure', own);
  const seeds = [bench.seed ?? base.scenario.seed];
  const { trial } = (await runVariant(point, { seeds, collect, isPart: true }, runner)) ?? {};
  if (trial === undefined || !isComplete(trial)) return undefined;
  const { scenario, evaluator } = trial;
  const work = (modes * SEEDS.min * costOf(trial) * RUN_PER_FAULT * LENGTH) / scenario.duration;
  if (work <= ceilingOf(scenario)) return undefined;
  const isConstant = changeOf(scenario) === undefined && scenario.faults.length === 0 && scenario.warmUp > 0;
  return { warmUp: scenario.warmUp, impact: evaluator.runs[0]!.impact!, isConstant };
}

/** Returns the length of the mode's fault and, if single runs make it clear, its row. Otherwise it needs a verdict with times of its own. */
export async function screen(
  mode: Mode,
  bench: Bench,
  calm: Calm,
  runner: Runner,
): Promise<{ readonly length: Duration; readonly row?: FailureMode }> {
  const { scenario } = bench.base;
  if (!calm.isConstant || windowsOf(scenario).some((window) => window > LENGTH))
    return { length: await lengthOf(mode, bench, runner) };
  const once = (fault: Duration, after: Duration, load: readonly Override[] = []) =>
    rowOf(
      mode,
      [...timesOf(mode, calm, fault, after), ...checksFor(mode, bench.base), ...load],
      { ...bench, runs: 1, ...(load.length === 0 && { calm: calm.impact }) },
      { runsMin: 1, inputs: 'given' },
      runner,
    );
  const briefs = briefLengthsOf(mode, scenario);
  const longest = longestOf(mode, bench.base);
  const load = Math.ceil((OPERATIONS.light * SECOND) / longest);
  const light = briefs.length > 0 ? await once(longest, 0, loadOf(scenario)!.settingsAt(load)) : undefined;
  const length = light ? lengthFor(mode, light.trial) : await lengthOf(mode, bench, runner);
  for (const brief of light && staysDown(light) && isUneventful(light) ? briefs : []) {
    const found = await once(brief, 0);
    const atLightLoad = { load, length_s: longest / SECOND, errors: light!.row.errors.value ?? 0 };
    if (found && staysDown(found))
      return { length, row: { ...withoutRecovery(found.row), isScreened: true, atLightLoad } };
  }
  const after = Math.round(AFTERMATH * length);
  const whole = await once(length, after);
  if (whole === undefined || !isClear(whole)) return { length };
  // The run is too short to tell a backlog that drains from a collapse.
  const row =
    whole.row.recovery_s?.value === null
      ? { ...withoutRecovery(whole.row), noRecoveryIn_s: (length + after) / SECOND }
      : whole.row;
  return { length, row: { ...row, isScreened: true } };
}

const withoutRecovery = ({ recovery_s: _, ...row }: FailureMode): FailureMode => row;

const timesOf = ({ fault }: Mode, { warmUp }: Calm, length: Duration, after: Duration): Override[] => [
  { path: 'faults', value: `[${faultOf(fault, length, warmUp)}]` },
  { path: 'warmUp', value: durationNotation(warmUp) },
  { path: 'duration', value: durationNotation(warmUp + length + after) },
  { path: 'continue', value: 'false' },
];

/**
 * The lengths of a shortened fault that are worth trying. Requests that wait may meet their bound after the shorter one.
 *
 * A light load shows what timers do in the rest of the fault. It shows neither the queue at a slow node, nor what reacts to the
 * load after some time, as a circuit breaker does.
 */
function briefLengthsOf(mode: Mode, scenario: Scenario): Duration[] {
  const load = loadOf(scenario);
  if (load?.unit !== '1/s' || mode.kind === 'node slow' || isBehindBreaker(mode, scenario)) return [];
  const time = roundUp(Math.ceil((OPERATIONS.brief * SECOND) / load.stated));
  const brief = Math.max(RUN_LENGTH.min, time, ...windowsOf(scenario));
  return [brief, 3 * brief].filter((each) => 2 * each <= LENGTH);
}

function isBehindBreaker({ kind, of }: Mode, { nodes, clients }: Scenario): boolean {
  const calls = [
    ...clients.map((each) => [each.target, each] as const),
    ...nodes.flatMap(({ calls }) => Object.entries(calls)),
  ];
  return calls.some(
    ([callee, { breaker }]) =>
      breaker !== undefined &&
      breaker.kind !== 'none' &&
      (kind === 'zone lost' || reachedFrom(nodes, callee.split('.')[0]!).has(of)),
  );
}

type Found = { readonly row: FailureMode; readonly trial: Trial };

/** Only a bound with a series of its own shows in one run when it holds again. */
function missesByFar({ row, trial }: Found): boolean {
  const { recoveries } = trial.evaluator.runs[0]!.impact!;
  const isTimed = trial.scenario.expect.every(
    (each, i) =>
      row.expectations[i]!.verdict !== 'fail' || isCorrectness(each) || recoveries[i] !== undefined,
  );
  return row.verdict === 'fail' && isTimed && missesOf(trial).size > CLEAR_FACTOR - 1;
}

const staysDown = (found: Found): boolean => missesByFar(found) && found.row.isCritical;

/** A shortened fault would end before a failover or a loss of data. */
const isUneventful = ({ row, trial }: Found): boolean =>
  trial.evaluator.runs[0]!.impact!.failover === undefined &&
  !row.lostWrites?.value &&
  !row.reasons.some(isOfSafety);

/** The run ends too soon after the fault to tell a backlog that keeps growing from one that will drain. */
const mayBackUp = ({ trial }: Found): boolean =>
  driftsOf(trial).some(({ kind }) => kind === 'queue') || trial.evaluator.steadiness.stocks.isSaturated();

/** Whether the SLO holds with room to spare and leaves no backlog, or is missed by far. */
function isClear(found: Found): boolean {
  const { verdict, expectations, isIdle } = found.row;
  if (isIdle) return true;
  if (verdict !== 'pass') return missesByFar(found);
  if (mayBackUp(found)) return false;
  return expectations.every(
    ({ metric, dilution }) => !dilution && (!metric || usedShare(metric) <= INPUTS.clearPass),
  );
}
