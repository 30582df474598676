/** Simulates one failure mode for its row, with the verdict that `foretell run` gives to its command. */

import type { FailureMode } from '../../../analysis/results/design.js';
import { type Duration, SECOND } from '../../../kernel/time.js';
import type { Override } from '../../../scenario/settings.js';
import type { LoadedScenario, ScenarioFile } from '../../../scenario/source.js';
import { periodOf } from '../../explain/aggregate.js';
import { assumedIn } from '../../explain/assumed-values.js';
import type { Point } from '../../run/job.js';
import { loadOf } from '../../run/load.js';
import { withTimes } from '../../run/other-times.js';
import { withPlan } from '../../run/run-plan.js';
import type { Runner } from '../../run/runs.js';
import { runCommand, settingText } from '../../run/seeds.js';
import { slowestTimerOf } from '../../run/slowest-timer.js';
import { SEEDS } from '../../verdict/constants.js';
import { decideVariant, type Terms } from '../../verdict/study.js';
import { checking, evaluatorOf, type Trial } from '../../verdict/trials.js';
import { type SeedOptions, samplingOf } from '../../verdict/until-ci.js';
import { runVariant } from '../../verdict/variants.js';
import { effectsOf, type Runs, UNMEASURED, type Usual } from './effects.js';
import { type Mode, settingsFor } from './list.js';

/** What all rows share. */
export interface Bench extends Pick<SeedOptions, 'seed' | 'runs'>, Usual {
  readonly source: ScenarioFile;
  readonly settings: readonly Override[];
  /** The file with those settings. */
  readonly base: LoadedScenario;
}

/** How far a row is examined. */
export interface Effort extends Pick<Terms, 'inputs'> {
  /** The seeds that it gets even if fewer decide it. */
  readonly runsMin: number;
}

/** One run can decide a mode, but the intervals of its effects need more. */
export const THOROUGH: Effort = { runsMin: SEEDS.min, inputs: 'checked' };

export const LENGTH: Duration = 30 * SECOND;
const LENGTH_STEP: Duration = 5 * SECOND;
/** Timers decide the time of a failover, so it is measured at a light load. */
const LIGHT_LOAD = 10;
/** A row that is this close to its bound stays undecided. Its command tries more seeds. */
const RUNS_MAX = 16;
const STOPPING = { runsMax: RUNS_MAX, isScreening: true };

/**
 * Returns `undefined` if the command is interrupted.
 *
 * @param own the settings that give the file the fault of the mode
 */
export async function rowOf(
  mode: Mode,
  own: readonly Override[],
  bench: Bench,
  effort: Effort,
  runner: Runner,
): Promise<{ readonly row: FailureMode; readonly trial: Trial } | undefined> {
  const point = pointOf(bench, mode.text, own);
  const terms = termsOf(bench, point, effort);
  const found = await decideVariant(point, terms, runner);
  if (found?.decision === undefined) return undefined;
  const { decision, collector } = found;
  const { trial } = collector;
  const { scenario } = trial;
  const runs: Runs = trial.evaluator.runs.map((run) => ({ ...run, impact: run.impact! }));
  const { verdict, reasons, expectations, followUp } = decision;
  const flags = { ...runner.options, settings: [...bench.settings, ...own].map(settingText) };
  const row = {
    text: mode.text,
    kind: mode.kind,
    of: mode.of,
    ...(mode.node && { node: mode.node }),
    length_s: scenario.faults[0]!.duration! / SECOND,
    verdict,
    reasons,
    expectations,
    runs: runs.length,
    period: periodOf(scenario),
    ...(Object.keys(followUp).length > 0 && { followUp }),
    ...(runs.some(({ isAtGuard }) => isAtGuard) ? UNMEASURED : effectsOf(scenario, decision, runs, bench)),
    ...assumedIn(decision.shown.scenario, decision.shown.evaluator.runs),
    replay: runCommand(bench.source.file, terms.seeds[0]!, bench.runs, flags),
  };
  return { row, trial };
}

export function pointOf(
  { source, settings }: Pick<Bench, 'source' | 'settings'>,
  name: string,
  own: readonly Override[],
): Point {
  const loaded = source.loadAgain([...settings, ...own]);
  return {
    ...loaded,
    scenario: withPlan(loaded.scenario, { hasImpact: true }),
    name: `${source.file}: ${name}`,
  };
}

export function collect({ scenario, models }: Point, runsMin?: number) {
  const evaluator = evaluatorOf(scenario, models, STOPPING);
  return {
    trial: { scenario, evaluator },
    add: evaluator.add,
    get wanted() {
      return runsMin && Math.max(runsMin, evaluator.wanted);
    },
  };
}

export function termsOf(options: SeedOptions, { scenario }: Point, { runsMin, ...terms }: Effort) {
  const sampling = samplingOf(options, scenario, { runsMax: RUNS_MAX });
  const own = (point: Point) => collect(point, sampling.hasFixedRuns ? undefined : runsMin);
  return { ...sampling, ...terms, stopping: STOPPING, collect: own };
}

/** How long the fault of a mode lasts. */
export async function lengthOf(mode: Mode, bench: Bench, runner: Runner): Promise<Duration> {
  if (!mode.mayFailOver) return LENGTH;
  const { base } = bench;
  const load = loadOf(base.scenario);
  const longest = longestOf(mode, base);
  const point = pointOf(bench, mode.text, [
    ...settingsFor(mode, longest, base),
    ...(load?.settingsAt(Math.min(load.stated, LIGHT_LOAD)) ?? []),
  ]);
  const timed = withTimes(point.scenario, { duration: point.scenario.faults[0]!.at + longest, open: [] });
  const probe = await runVariant(
    { ...point, scenario: checking(timed, []) },
    { seeds: [timed.seed], collect },
    runner,
  );
  return lengthFor(mode, probe?.trial);
}

/** The length of a fault that outlasts any failover. */
export const longestOf = ({ mayFailOver }: Mode, base: LoadedScenario): Duration =>
  LENGTH + (mayFailOver ? 2 * Math.ceil(slowestTimerOf(base)) : 0);

/** The length of the fault of a mode, from a run of its longest one. */
export function lengthFor({ mayFailOver }: Mode, probe: Trial | undefined): Duration {
  const failover = (mayFailOver && probe?.evaluator.runs[0]?.impact?.failover) || 0;
  return Math.max(LENGTH, Math.round((2 * failover) / LENGTH_STEP) * LENGTH_STEP);
}
