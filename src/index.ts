/**
 * The public API for programs that run scenarios or check histories.
 *
 * Models use `foretell/model` instead. `foretell/partitioning` and `foretell/theory` are separate libraries.
 * Anything that these entry points do not export may change without notice.
 */

export { builtinFamilies, builtinModels } from '../models/index.js';
export { comparisonSummary, sizingSummary } from '../reports/pages/decision-pages.js';
export {
  type Report,
  type ReportOptions,
  renderComparison,
  renderSizing,
} from '../reports/pages/index.js';
export { summary } from '../reports/pages/run-page.js';
export { reasonText } from '../reports/reason-text.js';
export { steadinessText } from '../reports/steadiness-text.js';
export { type CheckedCountingHistory, checkCountingHistory } from './analysis/check/counting/from-text.js';
export {
  type CountingOptions,
  type CountingResult,
  checkCounting,
  mapWithVerdict,
} from './analysis/check/counting.js';
export { checkLinearizable, type LinearizabilityResult } from './analysis/check/linearizability.js';
export { specificationOf } from './analysis/check/objects/index.js';
export { ILLEGAL, type Specification } from './analysis/check/objects/specification.js';
export { COUNTING_CHECKER_NAMES, type CountingCheckerName } from './analysis/history/counting-names.js';
export { readEdnHistory, writeEdnHistory } from './analysis/history/edn.js';
export type { HistoryEvent, Operation } from './analysis/history/history.js';
export { readJsonlHistory, writeJsonlHistory } from './analysis/history/jsonl.js';
export { isObjectName, OBJECT_NAMES } from './analysis/history/object-names.js';
export { pairOperations } from './analysis/history/pair.js';
export { historyEdn, historyJsonl, recordEvents } from './analysis/history/record-history.js';
export type { ReportData, Result } from './analysis/results/result.js';
export type { ComparisonResult, SizingResult, SweepResult } from './analysis/results/sweep.js';
export type { RunRecord } from './analysis/run-record.js';
export type { Verdict } from './analysis/verdict.js';
export {
  type Collector,
  createExperiment,
  type Experiment,
  type ExperimentOptions,
} from './experiment/experiment.js';
export type { FinishedRun, LostRun, RunOptions, RunOutcome } from './experiment/run/job.js';
export {
  type Models,
  type Simulated,
  type SimulateOptions,
  seedsOf,
  simulate,
} from './experiment/run/simulate.js';
export { withWarmUp } from './experiment/run/warm-up.js';
export { runOne } from './experiment/run-one.js';
export { type ParseOptions, parseScenario, renderReport, renderSweep, sweepSummary } from './host/builtin.js';
export { formatProblems } from './scenario/format-problems.js';
export { scenarioJsonSchema } from './scenario/json-schema.js';
export type { ParseResult } from './scenario/parse.js';
export { printScenario } from './scenario/print.js';
export type { Scenario } from './scenario/scenario.js';
