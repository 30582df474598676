/**
 * The API for custom families and keywords, published as `foretell/plugin`. It is unstable: a minor version may change it.
 *
 *     import { defineFamily } from 'foretell/plugin';
 *
 *     export const locks = defineFamily({ name: 'locks', models: [lease], expectations: [exclusive] });
 *
 * Chart helpers are in `foretell/plugin/charts`.
 */

export {
  type BlamedTransaction,
  type Evaluation,
  type EvaluationStep,
  evaluation,
  nothingChecked,
} from './analysis/check/evaluation.js';
export type { ExplainedRecord, Explainer, StoreDuring } from './analysis/check/explainer.js';
export type { StaleRead } from './analysis/check/staleness.js';
export type { Operation } from './analysis/history/history.js';
export type { Metrics, OperationStats } from './analysis/metrics/metrics.js';
export { type Emitted, eventsOf, resultOf } from './analysis/observed.js';
export type { InexactStart, PreparedStart } from './analysis/record/prepared-start.js';
export type { Spec } from './analysis/results/chart.js';
export type { ExpectationResult, ReportData, Row } from './analysis/results/result.js';
export type { SweepPoint, SweepResult } from './analysis/results/sweep.js';
export type { FaultRecord, MeasureRecord, RunRecord, SeriesPoint } from './analysis/run-record.js';
export type { Warning } from './analysis/warnings.js';
export { oneOf as pickOne } from './kernel/choose.js';
export type { Stream } from './kernel/random.js';
export { andThen, quantityOf } from './language/arguments.js';
export { plainKeyword } from './language/distributions/keyword.js';
export type { Distribution } from './language/distributions/types.js';
export { type Cursor, fail, ok, readExpression } from './language/expression.js';
export type { Keys } from './language/keys/index.js';
export type { KeyBand } from './language/keys/key-choice.js';
export type { Read } from './language/problem.js';
export { durationNotation } from './language/quantity-format.js';
export { didYouMean, oneOf } from './language/suggest.js';
export type { Expectation } from './scenario/expectations/index.js';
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
export { defineDataset, defineFamily, defineKeyword } from './scenario/family.js';
export type { ParamSetting } from './scenario/node-group.js';
export type {
  DatasetRun,
  EffectCheck,
  Family,
  FamilyChart,
  IneffectiveSetting,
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
export type { Group, Groups } from './sim/declared-groups.js';
export { generateTargets } from './sim/faults/generate/nodes.js';
export { applyEffect, hitsNodes, type OnNodes } from './sim/faults/hits-nodes.js';
export { readCallee } from './sim/steps/callee.js';
export type { Execution, RunStep } from './sim/steps/execution.js';
export type { OnNode, Step, StepKeyword } from './sim/steps/step.js';
export type { ClientGroup } from './sim/workload/client-group.js';
export {
  defineObserver,
  type Observation,
  type ObservedGroup,
  type ObservedNode,
  type ObservedRun,
} from './sim/world/observed-run.js';
