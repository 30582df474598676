/**
 * An experiment: runs one scenario with many seeds and aggregates the results.
 *
 * Runs are added in the order of seeds, so that results are reproducible to the last bit. The first run is
 * traced, because the report usually shows it. Otherwise the run to show is repeated, and must give the same digest.
 */

import type { Evaluation } from '../analysis/check/evaluation.js';
import type { ReportData, Result } from '../analysis/results/result.js';
import { withSqlErrors } from '../analysis/results/sql-errors.js';
import type { NotRepeated } from '../analysis/results/uncontrolled.js';
import type { RunRecord } from '../analysis/run-record.js';
import { invariant } from '../kernel/invariant.js';
import { isCorrectness } from '../scenario/expectations/bounded.js';
import type { Scenario } from '../scenario/scenario.js';
import { type ModelFiles, NO_MODEL_FILES } from '../scenario/source.js';
import type { Follow, Traced } from '../sim/spans/index.js';
import { type Aggregate, createAggregate, type Shown } from './explain/aggregate.js';
import { createCauseFinder, type Explained } from './explain/cause.js';
import { type ChainJournal, journalFor } from './explain/chain.js';
import { dashboardOf } from './explain/dashboard.js';
import { reportWithDatasets } from './explain/datasets.js';
import { aroundFault, secondHalf, windowRows } from './explain/detail/window.js';
import { detailOf } from './explain/detail.js';
import { diagramOf } from './explain/diagram.js';
import { phasesOf } from './explain/phases.js';
import { createLocalRunner } from './local-runner.js';
import { theoryOf } from './predict/theory.js';
import { hasRealServer, unrepeatable } from './run/determinism/unrepeatable-runs.js';
import type { FinishedRun, RunOptions, RunOutcome, Span } from './run/job.js';
import { simulateOrContinue } from './run/open-runs.js';
import { evaluationsOf } from './run/outage.js';
import type { Runner } from './run/runs.js';
import { withClockListener } from './run/simulate/clock-listener.js';
import { firstFaultAt } from './run/simulate/needs.js';
import { type Models, type Simulated, type SimulateOptions, simulate } from './run/simulate.js';
import { type FollowedRun, simulateAndFollow, systemOf, withSpans } from './run/span-tracing.js';
import { withSteadyLoad } from './run/steady-load.js';
import { metricsOfRun, type RunSummary } from './run/summary.js';
import { isSystem } from './run/traced-scenarios.js';
import { evaluateRecord } from './run-one.js';
import { cutShort } from './verdict/interruption.js';
import { CURVE_QUANTILES } from './verdict/statistics/statistics.js';
import type { Decision } from './verdict/verdict.js';
import { decided, isElsewhere } from './verdict/verdict.js';

export interface ExperimentOptions extends RunOptions {
  /** The seeds, which must be unique. Runs are aggregated in this order. */
  readonly seeds: readonly string[];
  readonly version: string;
  /** Path of the scenario file, for commands that reproduce a failure. */
  readonly file: string;
  /** Settings from the command line, for commands that reproduce a failure. */
  readonly settings?: readonly string[];
  /** If it is `false`, the dashboard is not computed. */
  readonly report?: boolean;
  /** The modules of the user's models, if causes are tested in other threads. */
  readonly modelFiles?: ModelFiles;
  /** Which spans to trace in the run that the report shows. A failure has critical paths in any case. */
  readonly follow?: Follow | undefined;
}

export interface Experiment {
  readonly result: Result;
  readonly report: ReportData;
  /** The run shown in the report, with its history. */
  readonly record: RunRecord;
  /** The record that `result.phases` describes: that of this run, or of the trial that failed. */
  readonly timeSeries: RunRecord['timeSeries'];
  readonly traces?: Traced['exported'];
}

/** Aggregates the outcomes of runs; the caller may stop at any time. */
export interface Collector {
  /** Simulates a seed in this thread. The first seed's run is kept, because the report usually shows it. */
  simulate(seed: string): RunRecord;
  /** Adds the next outcome, in the order of seeds. */
  add(outcome: RunOutcome): void;
  readonly evaluator: Aggregate['evaluator'];
  /** Replaces the provisional verdict of these runs, which must be those that the decision shows. */
  adopt(decision: Decision): void;
  /** Number of outcomes, including lost runs. */
  readonly done: number;
  /** Number of runs that the stopping rule asks for. */
  readonly needed: number;
  /** Number of runs that were not lost. */
  readonly finished: number;
  /** Returns the verdict and the metrics of the runs so far, without repeating any run. */
  result(): Result;
  /**
   * Returns the result of the runs so far, without testing any cause. At least one run must have finished.
   *
   * @param mayRerun whether to compare a violation with the nearest run that passes
   */
  conclude(mayRerun?: boolean): Experiment;
  /**
   * Like `conclude`, but also reruns variants of the scenario to find the cause of a failure, unless the runner stops.
   *
   * @param runner executes the reruns; by default they take place in this thread
   * @param requested the number of runs that were planned, if the experiment was stopped before they were done
   * @param onFailure receives a failure before its cause is tested
   */
  concludeWithCause(
    runner?: Runner,
    requested?: number,
    onFailure?: (failed: Experiment) => void,
  ): Promise<Experiment>;
}

/** What is kept of each run, in case the report shows that run. */
interface Kept extends Pick<FinishedRun, 'span' | 'subject'> {
  readonly summary: Pick<RunSummary, 'evaluations' | 'informational' | 'digest'>;
  /** Whether a correctness check failed, so that the history is written. */
  readonly isIncorrect: boolean;
}

/** The run that the report shows, with what was recorded. */
interface Repeated<Run> {
  readonly again: Run;
  readonly shown: Span | undefined;
  readonly journal?: ChainJournal;
}

export function createExperiment(scenario: Scenario, models: Models, options: ExperimentOptions): Collector {
  const { seeds, version, file, queue = 'fast', shuffleTies = false, modelFiles = NO_MODEL_FILES } = options;
  const aggregate = createAggregate(scenario, version, theoryOf(scenario, models, CURVE_QUANTILES));
  const shown = createShownRun(scenario, models, options);
  let done = 0;
  let decision: Decision | undefined;
  /** Index at which the next seed is expected. */
  let next = 0;
  const explain = createCauseFinder();
  const uncontrolled = new Set<string>();
  let sqlErrors: string[] = [];
  const resultOf = (): Result => ({
    ...decided(aggregate.result(), decision),
    ...(options.settings?.length ? { settings: options.settings } : {}),
    ...(uncontrolled.size > 0 && { uncontrolled: [...uncontrolled].sort() }),
    ...(sqlErrors.length > 0 && { sqlErrors }),
  });
  /** Aggregates the runs so far, and repeats the run to show. */
  const replay = (requested?: number): Replayed => {
    const { seed, why } = shown.choose(aggregate.runToShow(), Boolean(requested));
    const all = resultOf();
    const aggregated = requested ? cutShort(all, done, requested) : all;
    if (!requested && aggregated.verdict === 'fail') shown.followSystem();
    return { ...shown.replay(seed), aggregated, why };
  };
  const present = (replayed: Replayed, explained?: Explained, mayRerun = false) =>
    experimentOf({ scenario, models, options, aggregate, decision, mayRerun }, replayed, explained);
  return {
    get done() {
      return done;
    },
    get needed() {
      return aggregate.wanted;
    },
    get finished() {
      return shown.count();
    },
    simulate: shown.simulate,
    evaluator: aggregate.evaluator,
    adopt(own) {
      decision = own;
    },
    add(outcome) {
      next = seeds.indexOf(outcome.seed, next) + 1;
      invariant(next > 0, `seed ${outcome.seed} was requested and arrives in order`);
      done += 1;
      if (outcome.kind === 'lost') return aggregate.lose(outcome);
      for (const name of outcome.summary.uncontrolled ?? []) uncontrolled.add(name);
      sqlErrors = withSqlErrors(
        sqlErrors,
        outcome.summary.sqlErrors?.map(({ text }) => text),
      );
      shown.keep(outcome);
      aggregate.add(outcome.summary);
    },
    result: () => withAllExpectations(resultOf(), decision),
    conclude: (mayRerun) => present(replay(), undefined, mayRerun),
    async concludeWithCause(
      runner = createLocalRunner(version, { engine: options.engine, queue, shuffleTies }),
      requested = undefined,
      onFailure = undefined,
    ) {
      const progress = runner.progress({ label: `${file}: replaying the reported run`, runs: 1 });
      const replayed = withClockListener(
        (clock) => progress.update(0, '', [clock]),
        () => replay(requested),
      );
      progress.end();
      const { again, summary, aggregated } = replayed;
      const setup = { name: file, scenario, models, modelFiles, seed: again.record.seed, runner };
      if (runner.stopped || replayed.notRepeated) return present(replayed);
      if (aggregated.verdict === 'fail') onFailure?.(present(replayed));
      const explained = await explain(setup, { ...again, evaluations: summary.evaluations }, aggregated);
      return runner.stopped ? present(replayed) : present(replayed, explained, true);
    },
  };
}

/** Keeps enough of each run to repeat it for the report, and avoids repeating a run that is still at hand. */
function createShownRun(scenario: Scenario, models: Models, options: ExperimentOptions) {
  const { seeds, queue = 'fast', shuffleTies = false, histories = 'all' } = options;
  const kept = new Map<string, Kept>();
  let following = options.follow === 'system' && !isSystem(scenario, models) ? undefined : options.follow;
  const common = { engine: options.engine, queue, shuffleTies, histories };
  const follow = (seed: string, recording: Partial<SimulateOptions>, execute = simulate) =>
    simulateAndFollow(scenario, models, { ...common, seed, ...recording }, following, execute);
  const repeat = (seed: string): Repeated<FollowedRun> => {
    const { span, subject, isIncorrect } = kept.get(seed)!;
    const recording = { histories: isIncorrect ? 'all' : histories } as const;
    if (subject === undefined)
      return traced(span, (trace) => follow(seed, { ...recording, ...(trace && { trace }) }));
    const journal = journalFor(subject);
    return { again: follow(seed, { histories: 'all', journal }), shown: undefined, journal };
  };
  /** The last run that was kept or repeated. The next call of `conclude` often shows the same run. */
  let repeated: Repeated<FollowedRun> | undefined;
  return {
    count: () => kept.size,
    simulate(seed: string): RunRecord {
      if (seed !== seeds[0])
        return simulateOrContinue(scenario, models, {
          ...common,
          seed,
          readsOutages: true,
          isShown: false,
        }).record;
      const at = firstFaultAt(scenario.faults);
      const trace = at !== undefined && { trace: aroundFault(at) };
      const again = follow(seed, { readsOutages: true, ...trace }, simulateOrContinue);
      repeated = { again, shown: undefined };
      return again.record;
    },
    keep({ seed, span, subject, summary }: FinishedRun): void {
      const { informational, digest } = summary;
      const evaluations = evaluationsOf(scenario, summary);
      const isIncorrect =
        summary.violations.length > 0 ||
        scenario.expect.some((each, i) => isCorrectness(each) && evaluations[i]!.verdict === 'fail');
      kept.set(seed, {
        summary: { evaluations, informational, digest },
        span,
        isIncorrect,
        ...(subject && { subject }),
      });
      if (repeated?.again.record.seed === seed) {
        const isTraced =
          span === undefined ||
          (!span.leadsUp && span.from === repeated.again.trace?.from && span.to <= repeated.again.trace.to);
        repeated =
          isTraced && !isIncorrect && subject === undefined ? { ...repeated, shown: span } : undefined;
      }
    },
    choose(best: Shown, isInterrupted: boolean): Shown {
      // After an interrupt, only a violation is worth the time of another run.
      const atHand =
        isInterrupted && !kept.get(best.seed)!.isIncorrect ? repeated?.again.record.seed : undefined;
      return atHand === undefined || atHand === best.seed ? best : { seed: atHand, why: 'the first' };
    },
    followSystem(): void {
      following ??= 'system';
    },
    replay(seed: string) {
      const { summary, subject } = kept.get(seed)!;
      if (repeated?.again.record.seed !== seed) repeated = repeat(seed);
      repeated = {
        ...repeated,
        again: withSpans(repeated.again, scenario, models, { ...common, seed }, following),
      };
      return { ...confirmed({ scenario, models, options }, repeated, summary), subject };
    },
  };
}

/**
 * Checks that a repeated run is the original one. Only a run with a real server may differ. Its evaluations are kept,
 * but without their references to operations and transactions, which the repeated run may not have.
 */
function confirmed(
  { scenario, models, options }: Omit<Setting, 'aggregate'>,
  repeated: Repeated<FollowedRun>,
  summary: Kept['summary'],
): Repeated<FollowedRun> & { readonly summary: Kept['summary']; readonly notRepeated?: NotRepeated } {
  const { again } = repeated;
  const isSame = again.record.digest === summary.digest;
  if (!hasRealServer(scenario, models)) {
    if (isSame) return { ...repeated, summary };
    throw unrepeatable(scenario, models, again.record.seed);
  }
  // The digest does not cover data that no program reads, so the failures are compared too.
  const failuresOf = ({ evaluations }: Kept['summary']) =>
    evaluations.flatMap(({ verdict, reason }, i) =>
      verdict === 'fail' && isCorrectness(scenario.expect[i]!) ? `${i} ${reason}` : [],
    );
  const [first, second] = [summary, evaluateRecord(scenario, models, again.record, options).summary].map(
    failuresOf,
  );
  if (isSame && first!.join() === second!.join()) return { ...repeated, summary };
  const bare = (each: Evaluation): Evaluation => ({ ...each, window: [], at: undefined });
  return {
    again,
    shown: undefined,
    summary: {
      ...summary,
      evaluations: summary.evaluations.map(bare),
      informational: summary.informational.map(bare),
    },
    notRepeated: first!.length > 0 && second!.length === 0 ? 'passes' : 'differs',
  };
}

interface Replayed extends ReturnType<ReturnType<typeof createShownRun>['replay']> {
  readonly aggregated: Result;
  readonly why: string;
}

interface Setting {
  readonly scenario: Scenario;
  readonly models: Models;
  readonly options: ExperimentOptions;
  readonly aggregate: Aggregate;
  readonly decision?: Decision | undefined;
  /** Whether there is time to compare a violation with a passing run. */
  readonly mayRerun?: boolean;
}

function experimentOf(
  { scenario, models, options, aggregate, decision, mayRerun }: Setting,
  replayed: Replayed,
  explained?: Explained,
): Experiment {
  const { file, shuffleTies = false, settings = [] } = options;
  const { again, shown, journal, aggregated, why, summary, subject, notRepeated } = replayed;
  const { record } = again;
  const { phases, timeSeries, dashboard } = viewsOf(scenario, replayed);
  const result = {
    ...aggregated,
    ...(explained && { cause: explained.cause }),
    phases,
    system: systemOf(scenario, again),
    ...(notRepeated && { notRepeated }),
  };
  const window = shown && again.trace && windowRows(shown, again.trace, again.nodes);
  const { evaluations, informational } = summary;
  const marked = explained?.record ?? record;
  const detail = detailOf(scenario, marked, {
    file,
    flags: { shuffleTies, settings },
    decision,
    why,
    evaluations,
    informational,
    result,
    window,
    chain: journal && {
      steps: journal.chain(marked, mayRerun ? { scenario, models, shuffleTies } : undefined),
      expectation: subject?.expectation,
    },
  });
  const metrics = metricsOfRun(scenario, record);
  const report = reportWithDatasets(
    aggregate.report(result, detail),
    aggregate,
    { scenario, record },
    metrics,
  );
  const diagram = diagramOf(scenario, models, {
    record: phases.trial ? { ...record, timeSeries, faults: [] } : record,
    expectations: result.expectations,
    columns: result.phases.columns,
    hasWindows: options.follow !== undefined,
    causes: result.cause?.faults,
    isOverloaded: result.verdict === 'fail' && result.steadiness.kind === 'growing',
  });
  const whole = withAllExpectations(result, decision);
  return {
    result: whole,
    report: {
      ...report,
      result: whole,
      diagram,
      ...(options.report !== false && { dashboard: dashboard() }),
    },
    record,
    timeSeries,
    traces: again.traced?.exported,
  };
}

/** Runs at other times may check fewer expectations than the file has. */
const withAllExpectations = (result: Result, decision: Decision | undefined): Result =>
  decision && (isElsewhere(decision) || decision.hasOtherResults)
    ? { ...result, expectations: decision.expectations }
    : result;

/** If only a trial failed, the scenario's own run is healthy, so the table and the dashboard show the trial. */
function viewsOf(
  scenario: Scenario,
  { again, summary, subject, aggregated: { expectations, steadiness } }: Replayed,
) {
  const failed = summary.evaluations.filter((_, i) => expectations[i]!.verdict === 'fail');
  const trial = failed.length === 1 ? failed[0]!.trial : undefined;
  const run = trial ?? again.record;
  const { timeSeries } = run;
  const shown = trial ? withSteadyLoad(scenario, timeSeries.end) : scenario;
  const phases = {
    ...phasesOf(shown, run, expectations, trial || failed.length === 0 ? undefined : subject?.to),
    ...(trial && { trial: trial.trigger }),
  };
  const backlog = failed.length === 0 && steadiness.kind === 'growing' ? steadiness.backlog : undefined;
  return { phases, timeSeries, dashboard: () => dashboardOf(shown, timeSeries, phases, backlog) };
}

/**
 * Maximum number of times that the traced window is halved. Eight halvings reduce two seconds to eight milliseconds.
 */
const NARROWINGS_MAX = 8;

/**
 * Repeats the run and traces the time window. While the trace exceeds its size limit, the run is repeated with only the
 * later half of the window.
 */
function traced<Run extends Simulated>(
  span: Span | undefined,
  run: (trace: Span | undefined) => Run,
): Repeated<Run> {
  let shown = span;
  let again = run(shown);
  for (let i = 0; i < NARROWINGS_MAX && shown?.leadsUp && (again.trace?.left ?? 0) > 0; i++) {
    shown = secondHalf(shown);
    again = run(shown);
  }
  return { again, shown };
}
