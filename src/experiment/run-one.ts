/** One run of an experiment as a pure function of scenario, models and seed. Every executor calls it. */

import { linearizableIn } from '../analysis/check/linearizable-object.js';
import { seriesOf } from '../analysis/record/series.js';
import type { RunRecord } from '../analysis/run-record.js';
import { invariant } from '../kernel/invariant.js';
import { isStatistical } from '../scenario/expectations/bounded.js';
import { withoutWindow } from '../scenario/expectations/index.js';
import type { Models } from '../scenario/source.js';
import { withSplitting } from './collapse/excursions.js';
import { runTrials } from './collapse/stable.js';
import { withEpisodes } from './episodes/episodes.js';
import { subjectOf } from './explain/chain/subject.js';
import { spanToShow } from './explain/detail/window.js';
import { diagramOf } from './explain/diagram.js';
import { boundedSeries, quantilesOf } from './explain/phases/subjects.js';
import { phasesOf } from './explain/phases.js';
import { type CaseOutcome, runCase } from './hunt/case.js';
import { generateScenario } from './hunt/generate.js';
import { disturbanceOf } from './run/disturbance.js';
import { faultSharesOf } from './run/fault-shares.js';
import { impactOf, restoredAt } from './run/impact.js';
import type { FinishedRun, PilotRun, Point, RunOptions } from './run/job.js';
import { simulateOrContinue } from './run/open-runs.js';
import { outagesOf } from './run/outage.js';
import type { PlannedScenario } from './run/run-plan.js';
import { simulateAndFollow, systemOf, withSpans } from './run/span-tracing.js';
import { type RunSummary, summarise } from './run/summary.js';
import { isSystem } from './run/traced-scenarios.js';
import { needsPilots, pilot } from './run/warm-up.js';
import { withMonthlyCosts } from './scheduled-cost.js';
import type { Procedure } from './verdict/trials.js';

/** Runs what the point needs next: a case of a hunt, a pilot run if the warm-up is not known yet, or a measured run. */
export function runJob(
  point: Omit<Point, 'name' | 'modelFiles'>,
  seed: string,
  options: RunOptions = {},
): FinishedRun | PilotRun | CaseOutcome {
  const { scenario, models, cases, followed, simulateHere } = point;
  if (cases !== undefined) return portable(runCase(generateScenario(cases, models, seed), models, options));
  if (needsPilots(scenario)) return { kind: 'pilot', seed, pilot: pilot(scenario, models, seed, options) };
  if (simulateHere !== undefined) return evaluateRecord(scenario, models, simulateHere(seed), options);
  return runOne(scenario, models, seed, options, seed === followed ? 'system' : undefined);
}

/**
 * Removes expectations from an outcome, because they may contain functions, which cannot be sent between threads.
 * Shrinking finds them by their signature. Those of invariants are plain data, and need not be in the scenario.
 */
const portable = (outcome: CaseOutcome): CaseOutcome =>
  outcome.failures.length === 0
    ? outcome
    : {
        ...outcome,
        failures: outcome.failures.map((failure) => ({
          ...failure,
          expect: failure.expect.filter(({ kind }) => kind === 'invariant'),
        })),
      };

/** Runs the scenario once, and evaluates it. */
export function runOne(
  scenario: PlannedScenario,
  models: Models,
  seed: string,
  options: RunOptions = {},
  follow?: 'system',
): FinishedRun {
  invariant(!needsPilots(scenario), 'the warm-up is known before a measured run');
  const settings = { ...options, seed, readsOutages: true, isShown: false };
  const inputs = [
    scenario,
    models,
    settings,
    follow && isSystem(scenario, models) ? follow : undefined,
  ] as const;
  const { record, traced } = withSpans(simulateAndFollow(...inputs, simulateOrContinue), ...inputs);
  const run = evaluateRecord(scenario, models, record, options);
  if (traced === undefined) return run;
  const { evaluations: expectations } = run.summary;
  const { columns } = phasesOf(scenario, record, expectations);
  const diagram = diagramOf(scenario, models, { record, expectations, columns, hasWindows: false });
  return { ...run, system: { ...systemOf(scenario, { record, traced }), diagram } };
}

/** Measures a run, and checks its expectations. */
export function evaluateRecord(
  scenario: PlannedScenario,
  models: Models,
  record: RunRecord,
  options: RunOptions,
): FinishedRun {
  const summary = summarise(
    scenario,
    withMonthlyCosts(record, scenario, models, options),
    linearizableIn(models),
    disturbanceOf(scenario, record, models, options),
    (metrics) => runTrials({ scenario, models }, metrics, { ...options, seed: record.seed }),
  );
  const evaluations = [...summary.evaluations, ...summary.informational];
  const subject = subjectOf([...scenario.expect, ...scenario.observe], evaluations, record);
  const shown =
    subject === undefined ? { span: spanToShow(record, evaluations) } : { span: undefined, subject };
  return {
    kind: 'finished',
    seed: record.seed,
    summary: {
      ...withEpisodes(
        withImpact(withSplitting(summary, scenario, models), scenario, record),
        scenario,
        models,
        record,
        options,
      ),
      ...(scenario.plan?.hasFaultShares &&
        record.stopped === undefined && { faultShares: faultSharesOf(scenario, record) }),
      ...(record.duringOutages && {
        duringOutages: record.duringOutages.map((each, i) =>
          summarise(outagesOf(scenario)[i]!.scenario, each, linearizableIn(models)),
        ),
      }),
    },
    ...shown,
  };
}

function withImpact(summary: RunSummary, scenario: PlannedScenario, { timeSeries }: RunRecord): RunSummary {
  const { hasImpact, isChosen } = scenario.plan ?? {};
  const hasFaults = scenario.faults.length > 0;
  if (!hasImpact && !(isChosen && hasFaults)) return summary;
  const all = seriesOf(timeSeries, quantilesOf(scenario));
  const bounded = scenario.expect.map((each) =>
    isStatistical(each) ? boundedSeries(withoutWindow(each), all) : undefined,
  );
  return {
    ...summary,
    ...(hasFaults && { restoredAt: restoredAt(scenario, timeSeries, bounded) }),
    ...(hasImpact && { impact: impactOf(scenario, timeSeries, bounded) }),
  };
}

/** Executes the runs of a procedure in this thread. `runProcedure` does the same with a runner. */
export function runProcedureHere<T>(
  procedure: Procedure<T>,
  models: Models,
  options: RunOptions = { histories: 'needed' },
): T {
  return runProcedureWith(procedure, (scenario, seed) => runOne(scenario, models, seed, options));
}

/** The same with any source of runs. */
export function runProcedureWith<T>(
  procedure: Procedure<T>,
  run: (scenario: PlannedScenario, seed: string) => FinishedRun,
): T {
  for (let step = procedure.next(); ; step = procedure.next()) {
    if (step.done === true) return step.value;
    const { scenario, seeds, collector } = step.value;
    for (let i = 0; i < Math.min(seeds.length, collector.wanted ?? Infinity); i++)
      collector.add(run(scenario, seeds[i]!));
  }
}
