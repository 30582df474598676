/** Runs a scenario with all its seeds, for `foretell run`, `replay`, and past failures of a hunt. */

import type { Advised } from '../analysis/results/advice.js';
import type { ReportData, Result } from '../analysis/results/result.js';
import { UsageError } from '../kernel/thrown.js';
import { type Instant, SECOND } from '../kernel/time.js';
import { measuredInputs } from '../scenario/measured-inputs.js';
import type { Scenario } from '../scenario/scenario.js';
import type { Override } from '../scenario/settings.js';
import { codeOf, type LoadedScenario, type Models, type ScenarioFile } from '../scenario/source.js';
import { createExperiment, type Experiment, type ExperimentOptions } from './experiment.js';
import { prepareCause } from './explain/cause.js';
import type { Failing } from './explain/interventions/advise.js';
import { theoryOf } from './predict/theory.js';
import { continuing } from './run/earlier-runs.js';
import type { FinishedRun, Point } from './run/job.js';
import type { PlannedScenario } from './run/run-plan.js';
import type { Runner } from './run/runs.js';
import { isSameData } from './run/same-data.js';
import { settingText } from './run/seeds.js';
import { runAhead } from './run/seeds-in-advance.js';
import type { ClockListener } from './run/simulate/clock-listener.js';
import { needsPilots } from './run/warm-up.js';
import { runJob } from './run-one.js';
import { budgetOf, withBudget } from './verdict/budget.js';
import { SEEDS } from './verdict/constants.js';
import { type PrecisionTracker, trackPrecision } from './verdict/precision.js';
import { chooseTimes } from './verdict/times/horizon.js';
import type { Procedure } from './verdict/trials.js';
import { isOpenEnded, precisionNote, type SeedOptions, samplingOf } from './verdict/until-ci.js';
import { type Collector, runProcedure, runVariant } from './verdict/variants.js';
import { type Decision, decide } from './verdict/verdict.js';

export interface ScenarioRequest extends SeedOptions, Pick<ExperimentOptions, 'follow' | 'report'> {
  readonly settings?: readonly Override[];
  readonly sensitivity?: boolean;
  /** The least number of runs if the stopping rule decides it. One run can show a failure, but no intervals. */
  readonly runsMin?: number;
  /** Whether to search for the causes and remedies of a failure. */
  readonly advice?: boolean;
  /** The most remedies to confirm. Each needs a verdict of its own. */
  readonly remediesMax?: number;
  /** Whether the verdict is that of the measured period alone. */
  readonly isReplay?: boolean;
  /** The other version that recorded the failure of a replay. Without a failure, the verdict is then inconclusive. */
  readonly recordedBy?: string | undefined;
  /** Receives an experiment after each of its runs. Its verdict is provisional. */
  readonly onRun?: (experiment: Runs['experiment']) => void;
  /** Receives the final verdict, if it is known before the report is prepared. */
  readonly onDecision?: (result: Result) => Promise<void>;
  /** Receives a failure before reruns test which faults cause it. */
  readonly onFailure?: (outcome: Concluded) => void;
  /** Receives the outcome before each study that adds to it. Only a spare core begins the study meanwhile. */
  readonly onStudy?: (outcome: Concluded, study: 'sensitivity' | 'remedies') => unknown;
  /** Receives the outcome with the remedies so far, whenever one is confirmed. */
  readonly onRemedy?: (outcome: Concluded) => void;
}

export type Source = Pick<ScenarioFile, 'file' | 'load' | 'loadAgain' | 'values' | 'copies'>;

export type Concluded = Experiment & { readonly scenario: Scenario };

/** The finished experiment, or `undefined` if it was interrupted too early for any result. */
export type ScenarioOutcome = Concluded | undefined;

/** Maximum number of times that the duration is increased. Each new duration is estimated from the latest runs. */
const LONGER_MAX = 4;

/**
 * Runs the scenario. With `untilCi`, repeats with longer runs if these are too short for the precision.
 *
 * @param loaded the scenario file with settings applied
 */
export async function runScenario(
  source: Source,
  loaded: LoadedScenario,
  request: ScenarioRequest,
  host: Runner,
): Promise<ScenarioOutcome> {
  const runner = withBudget(host, budgetOf(loaded.scenario));
  const { file } = source;
  const { untilCi } = request;
  let { settings = [] } = request;
  let stated = loaded;
  let ran = await runSeeds(file, loaded, request, runner);
  for (
    let times = 0;
    times < LONGER_MAX &&
    !loaded.scenario.timing?.recurring &&
    ran.precision?.longer !== undefined &&
    !runner.stopped;
    times++
  ) {
    const before = `${ran.scenario.duration / 1e9}s`;
    const duration = `${ran.precision.longer / 1e9}s`;
    runner.report(
      `${file}: runs of ${before} are too short for the requested precision; continuing with runs of ${duration}`,
    );
    const others = settings.filter(({ path }) => path !== 'duration');
    settings = [...others, { path: 'duration', value: duration }];
    stated = await source.load(settings);
    const scenario = continuing({ ...ran, evaluator: ran.experiment.evaluator }, stated.scenario);
    ran = await runSeeds(file, { ...stated, scenario }, { ...request, settings }, runner);
  }
  const { experiment, precision } = ran;
  const seeds = isOpenEnded(request, ran.scenario) ? experiment.needed : ran.seeds;
  const { done, finished } = experiment;
  const isCutShort = runner.stopped && done < seeds && precision?.over !== true;
  if (isCutShort) runner.report(`interrupted after ${done} of ${seeds} runs`);
  else if (precision && untilCi) runner.report(precisionNote(file, done, untilCi, precision));
  if (finished > 0) {
    const { shown, decision } = await withDecision(
      ran,
      { ...stated, name: file },
      { ...request, settings },
      runner,
    );
    const { scenario } = shown;
    if (decision && !isCutShort) await request.onDecision?.(shown.experiment.result());
    // A pass is not final before its continuation, which counts as one more run.
    const requested = isCutShort ? seeds : decision ? undefined : done + 1;
    const onFailure =
      request.onFailure && ((failed: Experiment) => request.onFailure!({ ...failed, scenario }));
    const concluded = await shown.experiment.concludeWithCause(runner, requested, onFailure);
    const design = { source, settings, shown: scenario };
    return withStudies({ ...concluded, scenario }, design, request, runner);
  }
  if (runner.stopped) return runShortened(ran.scenario, loaded.models, ran.options, ran.reached);
  throw new UsageError(`${file}: there is no result, because every run crashed its worker`);
}

/** Decides the scenario, and returns the runs that show its verdict. There is no decision after an interrupt. */
async function withDecision(
  ran: Runs,
  stated: LoadedScenario & Point,
  request: ScenarioRequest,
  runner: Runner,
): Promise<{ readonly shown: Runs; readonly decision?: Decision }> {
  const measured = { scenario: ran.scenario, evaluator: ran.experiment.evaluator };
  const question = {
    ...stated,
    hasFixedRuns: !isOpenEnded(request, ran.scenario),
    budget: runner.budget?.left,
    isReplay: request.isReplay,
    recordedBy: request.recordedBy,
    inputs: 'intervals',
  } as const;
  const decision = await runProcedure(
    withSecondSeeds(decide(question, measured), stated, runner),
    stated,
    runner,
  );
  if (decision === undefined) return { shown: ran };
  const {
    scenario,
    evaluator: { runs },
  } = decision.shown;
  const { untilCi: _, ...plain } = request;
  const shown =
    scenario === ran.scenario
      ? ran
      : await runSeeds(
          stated.name,
          { ...stated, scenario },
          { ...plain, seed: runs[0]!.seed, runs: runs.length },
          runner,
        );
  if (shown.experiment.finished < runs.length) return { shown: ran };
  shown.experiment.adopt(decision);
  return { shown, decision };
}

/** The stopping rule asks for one seed at first, but hardly ever accepts that. A spare core begins the second meanwhile. */
function* withSecondSeeds<T>(procedure: Procedure<T>, point: Point, runner: Runner): Procedure<T> {
  for (let step = procedure.next(); ; step = procedure.next()) {
    if (step.done === true) return step.value;
    const { scenario, seeds, collector } = step.value;
    const ahead = runAhead(point, collector.wanted === 1 ? seeds.slice(1, 2) : [], runner);
    ahead(scenario);
    yield step.value;
    ahead();
  }
}

interface Design extends Failing {
  readonly source: Source;
}

function extended(
  outcome: Concluded,
  added: Partial<Result>,
  report: ReportData = outcome.report,
): Concluded {
  const result = { ...report.result, ...added };
  return { ...outcome, result, report: { ...report, result } };
}

/** Adds what needs further runs, but cannot change the verdict. */
async function withStudies(
  concluded: Concluded,
  design: Design,
  request: ScenarioRequest,
  runner: Runner,
): Promise<Concluded> {
  let outcome = concluded;
  if (request.sensitivity) {
    await request.onStudy?.(outcome, 'sensitivity');
    const { sensitivityOfRun } = await import('./search/sensitivity/run.js');
    const { report } = outcome;
    const sensitivity = await sensitivityOfRun(design, report, runner);
    const detail = { ...report.detail, rerun: `${report.detail.rerun} --sensitivity` };
    outcome = extended(outcome, { sensitivity }, { ...report, detail });
  }
  return advise(outcome, design, request, runner);
}

async function advise(
  outcome: Concluded,
  design: Design,
  request: ScenarioRequest,
  runner: Runner,
): Promise<Concluded> {
  const { report, result, scenario } = outcome;
  if (!request.advice || result.verdict !== 'fail' || result.notRepeated) return outcome;
  if (runner.stopped) {
    runner.report('interrupted before the search for a cause and a remedy');
    return outcome;
  }
  const { isRepairable, withAdvice } = await import('./explain/interventions/advise.js');
  if (!isRepairable(result)) return outcome;
  const { shortHuntOf } = await import('./hunt/remedies.js');
  // With measured inputs, a remedy is not final before larger sizes of it have been tested.
  const onRemedy = measuredInputs(scenario).length === 0 ? request.onRemedy : undefined;
  const onAdvice = onRemedy && ((soFar: Advised) => onRemedy(extended(outcome, soFar)));
  const announce = () => request.onStudy?.(outcome, 'remedies');
  if (!runner.spare) await announce();
  const failing = {
    ...design,
    onAdvice,
    remediesMax: request.remediesMax,
    meanwhile: runner.spare && announce,
  };
  const advised = await withAdvice(report, failing, runner, shortHuntOf(design, runner));
  return extended(outcome, {}, advised);
}

interface Runs extends Collector {
  readonly scenario: Scenario;
  /** Maximum number of seeds. */
  readonly seeds: number;
  readonly experiment: ReturnType<typeof createExperiment>;
  readonly precision: PrecisionTracker | undefined;
  readonly options: ExperimentOptions;
}

/** A long run reports its time ten times a second. This much of it can be repeated after an interrupt. */
const REPORTS_REPEATED = 10;

/** `reached` is the simulated time that a long run covered in those reports. */
async function runSeeds(
  file: string,
  loaded: LoadedScenario,
  request: ScenarioRequest,
  runner: Runner,
): Promise<Runs & { readonly reached: Instant }> {
  const { seeds, hasFixedRuns } = samplingOf(request, loaded.scenario);
  let runs: Runs | undefined;
  const collect = (variant: Point) =>
    (runs =
      runs && isSameData(runs.scenario, variant.scenario)
        ? runs
        : collectRuns(variant, seeds, request, runner));
  // A run with the user's own code is not kept, because repeating it shows whether that code is deterministic.
  const isBuiltIn = codeOf(loaded.modelFiles).length === 0;
  const simulateHere = isBuiltIn ? (seed: string) => runs!.experiment.simulate(seed) : undefined;
  let reached = 0;
  let reports = 0;
  const advanced: ClockListener = ({ now }) => {
    if (++reports <= REPORTS_REPEATED) reached = Math.max(reached, now);
  };
  const purpose = { needsFullSize: request.isReplay };
  const point = { ...loaded, ...purpose, name: file };
  const early = hasFixedRuns && seeds.length > SEEDS.min ? [] : seeds.slice(1, SEEDS.min);
  const ahead = runAhead(point, early, runner);
  // The last pilot run is often the run that the report shows, unless it leaves the faults or the expectations out.
  const keep = (scenario: PlannedScenario) => {
    if (
      scenario.plan?.isComparison ||
      scenario.faults.length < Math.min(1, loaded.scenario.faults.length) ||
      scenario.expect.length < loaded.scenario.expect.length
    )
      return undefined;
    ahead(scenario);
    return simulateHere && collect({ ...point, scenario }).experiment.simulate;
  };
  const scenario =
    (await runProcedure(chooseTimes(loaded.scenario, loaded.models, purpose), point, runner, keep)) ??
    loaded.scenario;
  ahead(scenario);
  await runVariant({ ...point, scenario, simulateHere }, { seeds, collect, advanced }, runner);
  ahead();
  return { ...runs!, reached };
}

function collectRuns(
  point: Point,
  seeds: readonly string[],
  { settings = [], follow, ...request }: ScenarioRequest,
  runner: Runner,
): Runs {
  const { name: file, scenario, models, modelFiles } = point;
  const { options: common, version } = runner;
  const options = {
    ...common,
    file,
    modelFiles,
    seeds,
    settings: settings.map(settingText),
    version,
    follow,
    report: request.report !== false,
  };
  const experiment = createExperiment(scenario, models, options);
  const precision = request.untilCi
    ? trackPrecision(scenario, request.untilCi, theoryOf(scenario, models, []).loads)
    : undefined;
  return {
    scenario,
    seeds: seeds.length,
    experiment,
    precision,
    options,
    add(outcome) {
      experiment.add(outcome);
      if (outcome.kind === 'lost') return;
      request.onRun?.(experiment);
      if (request.advice && experiment.done === 1) prepareCause(point, outcome.summary, runner);
      precision?.add(outcome.summary);
    },
    get wanted() {
      if (isOpenEnded(request, scenario)) return Math.max(experiment.needed, request.runsMin ?? 0);
      return precision && precision.wanted + experiment.done - experiment.finished;
    },
  };
}

/** The shortened run covers this share of the time that was measured, so that the user does not wait long for it. */
const SHARE = 0.75;

const soFar = <T extends { readonly observed: string }>(each: T): T => ({
  ...each,
  observed: `${each.observed} so far`,
});

/**
 * An abandoned run has no result, so this function repeats its beginning as a complete, shorter run. The verdict is
 * always inconclusive, and no expectation passes.
 * Returns `undefined` if the run had hardly left its warm-up, or if the scenario has faults, because a shorter run
 * would miss them.
 *
 * @param reached the simulated time that the abandoned run covered in its first second or two
 */
function runShortened(
  full: Scenario,
  models: Models,
  options: ExperimentOptions,
  reached: Instant,
): ScenarioOutcome {
  if (needsPilots(full) || full.faults.length > 0) return undefined;
  const seconds = Math.ceil((full.warmUp + SHARE * (reached - full.warmUp)) / SECOND);
  if (reached <= full.warmUp || seconds * SECOND > reached) return undefined;
  const scenario = { ...full, duration: seconds * SECOND };
  const seed = options.seeds[0]!;
  const settings = [
    ...(options.settings ?? []).filter((each) => !each.startsWith('duration=')),
    `duration=${seconds}s`,
  ];
  const experiment = createExperiment(scenario, models, { ...options, seeds: [seed], settings });
  experiment.add(runJob({ scenario, models, simulateHere: experiment.simulate }, seed) as FinishedRun);
  const concluded = experiment.conclude();
  const reason = { kind: 'shortened', covered_s: seconds, duration_s: full.duration / SECOND } as const;
  // Only the commands that reproduce the run need the shorter duration. It is not one of the user's overrides.
  const { settings: _, expectations, informational, ...rest } = concluded.result;
  const result = {
    ...rest,
    ...(options.settings?.length ? { settings: options.settings } : {}),
    expectations: expectations.map((each) =>
      each.verdict === 'pass' ? { ...soFar(each), verdict: 'inconclusive' as const } : each,
    ),
    informational: informational.map((each) =>
      each.finding === 'pass' ? { ...soFar(each), finding: 'inconclusive' as const } : each,
    ),
    verdict: 'inconclusive' as const,
    reasons: [reason, ...concluded.result.reasons],
  };
  return { ...concluded, result, report: { ...concluded.report, result }, scenario };
}
