/**
 * Handles a request from the page. The first reply has the parse errors or the scenario's outline. Further replies contain either a short
 * preview, or the results of the file's runs, of the search for a remedy, and of additional runs.
 *
 * The choice of runs does not depend on wall-clock time, so the command shown with a result reproduces it exactly.
 */

import { builtinFamilies } from '../../../../models/index.js';
import { chartNames } from '../../../../reports/charts/index.js';
import { formatCount } from '../../../analysis/format.js';
import { createExperiment } from '../../../experiment/experiment.js';
import { createLocalRunner } from '../../../experiment/local-runner.js';
import { asSimulated } from '../../../experiment/run/other-times.js';
import { simulate } from '../../../experiment/run/simulate.js';
import { isSystem } from '../../../experiment/run/traced-scenarios.js';
import { evaluateRecord } from '../../../experiment/run-one.js';
import type { Source } from '../../../experiment/run-scenario.js';
import { UsageError } from '../../../kernel/thrown.js';
import type { Problem } from '../../../language/problem.js';
import { modelsOf } from '../../../scenario/family.js';
import { parseVariant } from '../../../scenario/parse.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { copiesAfter, type Override, valuesIn } from '../../../scenario/settings.js';
import { NO_MODEL_FILES } from '../../../scenario/source.js';
import type { Reply, Request } from '../messages.js';
import { metricsOf } from './metrics.js';
import { outlineOf } from './outline.js';
import { sendRuns } from './runs.js';
import { inSteps } from './steps.js';

type PendingRequest = Request & { readonly version: string };

const MODELS = modelsOf(builtinFamilies);
const RUN_OPTIONS = { histories: 'needed' } as const;
const PREVIEW_EVENTS = 5000;
/** Limits for scenarios from links, which start automatically. The number of events is estimated from the preview. */
const NODES_MAX = 2000;
const EVENTS_MAX = 5_000_000;

/** The replies to a request. Every run yields at least one, so that the caller can stop after any run. */
type Replies = AsyncGenerator<Reply, void, void>;

export async function* replies(request: PendingRequest): Replies {
  const parsed = parse(request, []);
  if (!parsed.ok) return yield { kind: 'invalid', problems: parsed.problems.map(withFileHint) };
  if (parsed.missing.length > 0) return yield { kind: 'invalid', problems: parsed.missing };
  const { scenario } = parsed;
  yield { kind: 'read', outline: outlineOf(scenario, request.text, MODELS, parsed.ignored) };
  if (scenario.plugins.length > 0)
    return yield ended(`The plugins ${scenario.plugins.join(', ')} cannot be loaded. ${NO_FILES}.`);
  const nodes = [...scenario.nodes, ...scenario.clients].reduce((sum, { count }) => sum + count, 0);
  if (request.fromLink && nodes > NODES_MAX) return yield tooLarge(formatCount(nodes, 'node'));
  if (request.fromLink && scenario.duration * PREVIEW_EVENTS > startOf(scenario).duration * EVENTS_MAX)
    return yield tooLarge(`more than ${formatCount(EVENTS_MAX, 'event')} in a run`);
  const { file, version, advice = false } = request;
  const follow = scenario.clients.length === 0 || isSystem(scenario, MODELS) ? 'system' : 'spans';
  const runner = createLocalRunner(version, RUN_OPTIONS);
  if (request.task === 'runs')
    return yield* inSteps((send) => sendRuns(sourceOf(request), { follow, advice }, runner, send));
  const start = startOf(scenario);
  const preview = createExperiment(start, MODELS, {
    ...RUN_OPTIONS,
    file,
    version,
    follow,
    seeds: [start.seed],
  });
  preview.add(evaluateRecord(start, MODELS, preview.simulate(start.seed), RUN_OPTIONS));
  yield metricsOf('preview', start, preview.conclude().report);
}

/** Shortens the scenario to its first events and removes its expectations, for the preview. */
function startOf(scenario: Scenario): Scenario {
  const plain: Scenario = { ...scenario, warmUp: 0, warmUpBy: { kind: 'time' }, expect: [], observe: [] };
  const { endedAt } = simulate({ ...plain, maxEvents: PREVIEW_EVENTS }, MODELS, { seed: plain.seed }).record;
  const duration = Math.min(Math.max(1e6, endedAt), scenario.duration);
  // Daily traffic depends on the duration. If it stays the same, the caches need not be prepared again.
  const { clients } = asSimulated(plain, plain.seed);
  return { ...plain, clients, duration, faults: plain.faults.filter(({ at }) => at < duration) };
}

function parse({ file, text, data, varied }: PendingRequest, settings: readonly Override[]) {
  const files = new Map(data);
  return parseVariant(text, {
    file,
    models: MODELS,
    readFile: (path) => files.get(path),
    families: builtinFamilies,
    charts: chartNames(builtinFamilies),
    settings,
    varied,
  });
}

function sourceOf(request: PendingRequest): Source {
  const loadAgain: Source['loadAgain'] = (settings) => {
    const parsed = parse(request, settings);
    if (!parsed.ok) throw new UsageError(`${request.file}: the settings are invalid`);
    return { ...parsed, models: MODELS, modelFiles: NO_MODEL_FILES, hunting: parsed.hunt };
  };
  return {
    file: request.file,
    values: (settings) => valuesIn(request.text, settings),
    copies: (settings) => copiesAfter(request.text, settings),
    load: async (settings = []) => loadAgain(settings),
    loadAgain,
  };
}

const NO_FILES =
  'The page cannot load custom code, and can read only the data files that foretell open embedded in it';

const withFileHint = (problem: Problem): Problem =>
  /\.([cm]?[jt]s|txt|csv)\b|^"?\.\.?\//.test(problem.received) ? { ...problem, hint: NO_FILES } : problem;

const ended = (why: string): Reply => ({ kind: 'ended', why });
const tooLarge = (what: string) =>
  ended(`Not started: the scenario in the link has ${what}. Press Run to start it.`);
