/**
 * Handles a request from the page. The first reply has the parse errors or the scenario's outline. Further replies contain either a short
 * preview, or the results of the file's runs, of the search for a remedy, and of additional or longer runs.
 *
 * The choice of runs does not depend on wall-clock time, so the command shown with a result reproduces it exactly.
 */

import { builtinFamilies } from '../../../../models/index.js';
import { chartNames } from '../../../../reports/charts/index.js';
import { formatCount } from '../../../analysis/format.js';
import type { ReportData } from '../../../analysis/results/result.js';
import { addsRuns, BUDGET } from '../../../experiment/evaluate/stopping.js';
import { createExperiment } from '../../../experiment/experiment.js';
import { isRepairable } from '../../../experiment/explain/interventions/advise.js';
import type { Editable } from '../../../experiment/explain/interventions/candidate.js';
import { createLocalRunner } from '../../../experiment/local-runner.js';
import { isSystem } from '../../../experiment/run/is-system.js';
import type { Point } from '../../../experiment/run/job.js';
import { settingText } from '../../../experiment/run/seeds.js';
import { seedsOf, simulate } from '../../../experiment/run/simulate.js';
import { runVariants } from '../../../experiment/run/variants.js';
import { needsPilots, PILOTS } from '../../../experiment/run/warm-up.js';
import { UsageError } from '../../../kernel/thrown.js';
import type { Problem } from '../../../language/problem.js';
import { modelsOf } from '../../../scenario/family.js';
import { parseVariant } from '../../../scenario/parse.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { copiesAfter, type Setting, valuesIn } from '../../../scenario/settings.js';
import { NO_MODEL_FILES } from '../../../scenario/source.js';
import { RENAMES } from '../../renames.js';
import type { Reply, Request } from '../messages.js';
import { searchInSteps, withEarlierAdvice } from './advice.js';
import { earlyAnswerOf, metricsOf } from './metrics.js';
import { outlineOf } from './outline.js';

type PendingRequest = Request & { readonly version: string };

const MODELS = modelsOf(builtinFamilies);
const RUN_OPTIONS = { histories: 'needed' } as const;
const PREVIEW_EVENTS = 5000;
/** Provisional charts delay the final verdict, so they are prepared only if at least this many runs remain. */
const RUNS_LEFT_MIN = 8;
/** If runs are too short for reliable results, their duration is multiplied by at most this factor in each step. */
const LONGER_MAX = 8;
/**
 * Limits for work that starts automatically, which means scenarios from links and extended runs. The number of events
 * is estimated from the preview.
 */
const NODES_MAX = 2000;
const EVENTS_MAX = 5_000_000;

/** The replies to a request. Every run yields at least one, so that the caller can stop after any run. */
type Replies = AsyncGenerator<Reply, void, void>;

export async function* replies(request: PendingRequest): Replies {
  const parsed = parse(request, []);
  if (!parsed.ok) return yield { kind: 'invalid', problems: parsed.problems.map(withFileHint) };
  if (parsed.missing.length > 0) return yield { kind: 'invalid', problems: parsed.missing };
  const { scenario } = parsed;
  yield { kind: 'read', outline: outlineOf(scenario, request.text, MODELS) };
  if (scenario.plugins.length > 0)
    return yield ended(`The plugins ${scenario.plugins.join(', ')} cannot be loaded. ${NO_FILES}.`);
  const nodes = [...scenario.nodes, ...scenario.clients].reduce((sum, { count }) => sum + count, 0);
  if (request.fromLink && nodes > NODES_MAX) return yield tooLarge(formatCount(nodes, 'node'));
  let start: Scenario | undefined;
  const longest = () => {
    start ??= startOf(scenario);
    return (start.duration * EVENTS_MAX) / PREVIEW_EVENTS;
  };
  if (request.fromLink && scenario.duration > longest())
    return yield tooLarge(`more than ${formatCount(EVENTS_MAX, 'event')} in a run`);
  if (request.task === 'runs') return yield* runs(request, scenario, longest);
  start ??= startOf(scenario);
  const plan = planOf(request, start, [start.seed], []);
  for await (const { collector } of runVariants(plan, createLocalRunner(request.version, RUN_OPTIONS)))
    yield metricsOf('preview', start, collector.conclude().report);
}

/** Shortens the scenario to its first events and removes its expectations, for the preview. */
function startOf(scenario: Scenario): Scenario {
  const plain: Scenario = { ...scenario, warmUp: 0, warmUpBy: { kind: 'time' }, expect: [], observe: [] };
  const { endedAt } = simulate({ ...plain, maxEvents: PREVIEW_EVENTS }, MODELS, { seed: plain.seed }).record;
  const duration = Math.min(Math.max(1e6, endedAt), scenario.duration);
  return { ...plain, duration, faults: plain.faults.filter(({ at }) => at < duration) };
}

/**
 * Executes runs, and replies after 1, 2, 4, … runs and after the number of runs that `foretell run` would use.
 *
 * @param longest returns the duration up to which runs may be made longer, ns
 * @param settings the overrides for extended runs; `undefined` while the file's own runs are executed
 * @param advised the report of the file's runs, after the search for a remedy
 */
async function* runs(
  request: PendingRequest,
  requested: Scenario,
  longest: () => number,
  settings?: readonly Setting[],
  advised?: ReportData,
): Replies {
  const seeds = seedsOf(requested.seed, Math.max(requested.runs ?? 1, BUDGET.runsMax));
  const isOpenEnded = settings === undefined && addsRuns(requested);
  let least = settings ? PILOTS : (requested.runs ?? 1);
  const hasOnePilot = needsPilots(requested) && least === 1 && !isOpenEnded;
  const plan = planOf(request, requested, hasOnePilot ? seeds.slice(0, 1) : seeds, settings ?? []);
  const runner = createLocalRunner(request.version, RUN_OPTIONS);
  for await (const { variant, collector, runs: done } of runVariants(plan, runner)) {
    if (isOpenEnded && done <= least) least = collector.needed;
    const isOfFile = settings === undefined && done <= least;
    yield { kind: 'progress', done, total: isOfFile ? least : seeds.length, isOfFile };
    const isDue = done === least || done === seeds.length || Number.isInteger(Math.log2(done));
    if (!isDue || (settings && done < least)) continue;
    if (isOfFile) yield earlyAnswerOf(done < least ? 'partial' : 'complete', collector.result());
    if (done < least && least - done < RUNS_LEFT_MIN) continue;
    const { report } = done < least ? collector.conclude() : await collector.concludeWithCause(runner);
    const stage = settings || done > least ? 'refined' : done < least ? 'partial' : 'complete';
    yield metricsOf(stage, variant.scenario, withEarlierAdvice(report, advised));
    if (stage === 'complete' && request.advice && isRepairable(report.result)) {
      const design = { source: sourceOf(request), settings: [], shown: variant.scenario };
      advised = yield* searchInSteps(report, design, runner);
      yield metricsOf(stage, variant.scenario, advised);
    }
    if (done < least) continue;
    const { steadiness } = report.result;
    const needs_s = steadiness.kind === 'too short' ? steadiness.needs_s : 0;
    const duration_s = Math.floor(
      Math.min(needs_s, Math.min(LONGER_MAX * requested.duration, longest()) / 1e9),
    );
    if (duration_s * 1e9 > requested.duration) {
      const longer = [{ path: 'duration', value: `${duration_s}s` }];
      const parsed = parse(request, longer);
      if (parsed.ok) return yield* runs(request, parsed.scenario, longest, longer, advised);
    }
    // Start again with the full number of pilot runs, because they may detect a different warm-up period.
    if (hasOnePilot) return yield* runs(request, requested, longest, [], advised);
  }
  yield ended(`Done after ${formatCount(seeds.length, 'run')}.`);
}

function planOf(
  { file, version }: PendingRequest,
  scenario: Scenario,
  seeds: readonly string[],
  settings: readonly Setting[],
) {
  const follow = scenario.clients.length === 0 || isSystem(scenario, MODELS) ? 'system' : 'spans';
  const options = {
    ...RUN_OPTIONS,
    file,
    seeds,
    version,
    settings: settings.map(settingText),
    follow,
  } as const;
  return {
    variants: [{ name: file, scenario, models: MODELS, modelFiles: NO_MODEL_FILES }],
    seeds,
    collect: (variant: Point) => createExperiment(variant.scenario, MODELS, options),
  };
}

function parse({ file, text, data, varied }: PendingRequest, settings: readonly Setting[]) {
  const files = new Map(data);
  return parseVariant(text, {
    file,
    models: MODELS,
    readFile: (path) => files.get(path),
    families: builtinFamilies,
    renames: RENAMES,
    charts: chartNames(builtinFamilies),
    settings,
    varied,
  });
}

const sourceOf = (request: PendingRequest): Editable['source'] => ({
  file: request.file,
  values: (settings) => valuesIn(request.text, settings),
  copies: (settings) => copiesAfter(request.text, settings),
  loadAgain(settings) {
    const parsed = parse(request, settings);
    if (!parsed.ok) throw new UsageError(`${request.file}: the settings are invalid`);
    return { ...parsed, models: MODELS, modelFiles: NO_MODEL_FILES, hunting: parsed.hunt };
  },
});

const NO_FILES =
  'The page cannot load custom code, and can read only the data files that foretell open embedded in it';

const withFileHint = (problem: Problem): Problem =>
  /\.([cm]?[jt]s|txt|csv)\b|^"?\.\.?\//.test(problem.received) ? { ...problem, hint: NO_FILES } : problem;

const ended = (why: string): Reply => ({ kind: 'ended', why });
const tooLarge = (what: string) =>
  ended(`Not started: the scenario in the link has ${what}. Press Run to start it.`);
