/**
 * The API for custom families and keywords, published as `foretell/plugin`. It is unstable: a minor version may change it.
 *
 *     import { defineFamily } from 'foretell/plugin';
 *
 *     export const locks = defineFamily({ name: 'locks', models: [lease], expectations: [exclusive] });
 *
 * Chart helpers are in `foretell/plugin/charts`. Helpers for checkers and metrics are in `foretell/plugin/analysis`.
 */

export {
  type BlamedTransaction,
  type Evaluation,
  type EvaluationStep,
  evaluation,
  nothingChecked,
} from './analysis/check/evaluation.js';
export type { ExplainedRecord, Explainer, StoreDuring } from './analysis/check/explainer.js';
export { WHOLE_SYSTEM } from './analysis/cost.js';
export { isOwnKeys } from './analysis/history/own-keys.js';
export { type Emitted, eventsOf, resultOf } from './analysis/observed.js';
export type { Span, Spec } from './analysis/results/chart.js';
export type { ExpectationResult, MetricResult, ReportData, Row } from './analysis/results/result.js';
export type { SweepPoint, SweepResult } from './analysis/results/sweep.js';
export type { FaultRecord, MeasureRecord, RunRecord, SeriesPoint } from './analysis/run-record.js';
export type { Warning } from './analysis/warnings.js';
export { afterName } from './experiment/evaluate/statistics/measures.js';
export { changeOf } from './experiment/run/constant-load.js';
export { queuesBefore } from './experiment/run/hazards/messages.js';
export { cached } from './kernel/cached.js';
export { oneOf as pickOne } from './kernel/choose.js';
export { greatest, put, sumOf } from './kernel/collect.js';
export { drawFrom, hashOf, mix } from './kernel/hash.js';
export { createStreams, type Stream } from './kernel/random.js';
export { Waiting } from './kernel/waiting.js';
export { andThen, quantityOf } from './language/arguments.js';
export { openLoop } from './language/arrivals/index.js';
export { mean } from './language/distributions/index.js';
export { plainKeyword } from './language/distributions/keyword.js';
export type { Distribution } from './language/distributions/types.js';
export { type Cursor, describe, fail, isSign, ok, readExpression } from './language/expression.js';
export { classifier } from './language/keys/classes.js';
export { type Keys, keyBands } from './language/keys/index.js';
export type { KeyBand } from './language/keys/key-choice.js';
export type { Read } from './language/problem.js';
export { durationNotation } from './language/quantity-format.js';
export { didYouMean, oneOf } from './language/suggest.js';
export { groupsCalledBy, groupsNamed, reachedFrom } from './scenario/called-groups.js';
export { transactionsAt, unseenWrites } from './scenario/expectations/client-keywords.js';
export { type Expectation, withoutWindow } from './scenario/expectations/index.js';
export {
  type Doubt,
  type Evidence,
  type EvidenceRecord,
  type EvidenceScenario,
  type ExpectationData,
  type ExpectationKeyword,
  type Passed,
  type Subject,
  wholeGroup,
  withoutBound,
} from './scenario/expectations/keyword.js';
export { readWithin } from './scenario/expectations/within.js';
export { defineDataset, defineFamily, defineKeyword } from './scenario/family.js';
export { type ParamSetting, stepsOf } from './scenario/node-group.js';
export type {
  DatasetRun,
  Family,
  FamilyChart,
  InitialState,
  NodeGroup,
  Pilot,
  Predictor,
  Preparer,
  Product,
  Proposer,
  Scenario,
  WarningCheck,
} from './scenario/scenario.js';
export { type Group, type Groups, namesOf } from './sim/declared-groups.js';
export { generateTargets } from './sim/faults/generate/nodes.js';
export { applyEffect, hitsNodes, ids, type OnNodes } from './sim/faults/hits-nodes.js';
export { readCallee } from './sim/steps/callee.js';
export type { Execution, RunStep } from './sim/steps/execution.js';
export { allSteps, groupsCalled } from './sim/steps/parts.js';
export { readStepArguments, stepsIn } from './sim/steps/shared-syntax.js';
export type { OnNode, Step, StepKeyword } from './sim/steps/step.js';
export type { ClientGroup } from './sim/workload/client-group.js';
export {
  defineObserver,
  type Observation,
  type ObservedGroup,
  type ObservedNode,
  type ObservedRun,
} from './sim/world/observed-run.js';
