/**
 * The API for families and words, published as `foretell/plugin`. It is unstable: a minor version may change it.
 *
 *     import { defineFamily } from 'foretell/plugin';
 *
 *     export const locks = defineFamily({ name: 'locks', models: [lease], expectations: [exclusive] });
 *
 * Parts for charts are in `foretell/plugin/charts`, and parts for checkers and metrics in `foretell/plugin/analysis`.
 */
export type { Explainer } from './analysis/check/explainer.js';
export { type Judgement, judgedNothing, judgement } from './analysis/check/judgement.js';
export { type Emitted, eventsOf, resultOf } from './analysis/observed.js';
export type { Chart, Span, Spec } from './analysis/results/chart.js';
export type { ReportData, Row } from './analysis/results/result.js';
export type { SweepPoint, SweepResult } from './analysis/results/sweep.js';
export type { FaultRecord, RunRecord } from './analysis/run-record.js';
export { groupsAskedBy } from './experiment/hunt/asks.js';
export { afterName } from './experiment/theory/row-key.js';
export { oneOf as pickOne } from './kernel/choose.js';
export { countHolding, greatest, groupedBy, put, sumOf } from './kernel/collect.js';
export { andThen, numberOf, quantityOf, wholeOf } from './language/arguments.js';
export type { ArrivalProcess } from './language/arrivals/process.js';
export { mean } from './language/distributions/index.js';
export type { Distribution, DistributionWord } from './language/distributions/types.js';
export { plainWord } from './language/distributions/word.js';
export { type Cursor, describe, fail, isSign, ok, readExpression } from './language/expression.js';
export { byDefault, field } from './language/field.js';
export type { KeyChoice } from './language/keys/key-choice.js';
export type { Read } from './language/problem.js';
export type { QuantityProblem } from './language/quantity.js';
export { durationNotation } from './language/quantity-format.js';
export { didYouMean, oneOf } from './language/suggest.js';
export type { MeasuresSpec } from './model/params.js';
export {
  type BoundedMetric,
  type ClaimData,
  type ClaimWord,
  type Evidence,
  type Misuse,
  wholeGroup,
  withoutBound,
} from './scenario/expectations/claim.js';
export { transactionsAt, unseenWrites } from './scenario/expectations/client-claims.js';
export { readWithin } from './scenario/expectations/within.js';
export { defineDataset, defineFamily, defineWord, type FamilyDefinition } from './scenario/family.js';
export type {
  Dataset,
  DatasetRun,
  Family,
  FamilyChart,
  NodeGroup,
  ParamSetting,
  Predictor,
  Scenario,
} from './scenario/scenario.js';
export { type Group, type Groups, namesOf } from './sim/declared-groups.js';
export type { Active } from './sim/faults/action.js';
export { drawTargets } from './sim/faults/drawing/nodes.js';
export type { FaultWord } from './sim/faults/fault.js';
export { applyEffect, hitsNodes, ids, type OnNodes } from './sim/faults/hits-nodes.js';
export { callFor, readCallee } from './sim/steps/callee.js';
export { nothing } from './sim/steps/execution.js';
export { allSteps, groupsAsked } from './sim/steps/parts.js';
export { stepsIn } from './sim/steps/shared-syntax.js';
export type { Step, StepWord } from './sim/steps/step.js';
export type { ClientGroup } from './sim/workload/client-group.js';
export {
  defineObserver,
  type Observation,
  type ObservedGroup,
  type ObservedNode,
  type ObservedRun,
} from './sim/world/observed-run.js';
