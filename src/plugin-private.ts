/**
 * What the plugins of the built-in families use besides `foretell/plugin`: helpers, checkers, metrics and parts of charts.
 *
 * The package does not publish this file. Every worker loads it with the families, so it must not import Vega or the
 * list of charts.
 */

export { highest, inTimeUnit, metricsUpTo, tidy, timeAxis } from '../reports/charts/axes.js';
export { boundLine } from '../reports/charts/bound.js';
export { type Counterexample, counterexampleChart } from '../reports/charts/counterexample.js';
export { faultBands, timePanel } from '../reports/charts/fault-bands.js';
export { byName, notDrawn, runFrame } from '../reports/charts/frame.js';
export { group } from '../reports/charts/marks.js';
export { outlinedTextsAt } from '../reports/charts/pixels.js';
export { isReported } from '../reports/charts/sweep-times.js';
export { boundOn } from '../reports/charts/sweep-values.js';
export { variantsOf } from '../reports/charts/sweep-variants.js';
export { counted, number, percent, quantity, seconds, wrap } from '../reports/charts/text.js';
export { FAILING, OKABE_ITO, SERIES } from '../reports/charts/theme.js';
export { plotWidth } from '../reports/charts/width.js';
export { windowStep } from '../reports/charts/windows.js';
export { bank } from './analysis/check/counting/bank.js';
export { messageName, type Setting as DeliverySetting } from './analysis/check/delivery/checker.js';
export { describeWait } from './analysis/check/delivery/lag.js';
export { DELIVERY_CHECKERS, summaryOf } from './analysis/check/delivery.js';
export { calmAt, overAt } from './analysis/check/healing.js';
export { jsonKey } from './analysis/check/objects/value.js';
export {
  evaluateSent,
  refOf,
  type Sent,
  type Steps as TransactionSteps,
  stepsOf as transactionStepsOf,
  type TransactionEvidence,
} from './analysis/check/transactions/of-run.js';
export { WHOLE_SYSTEM } from './analysis/cost.js';
export { csvOf } from './analysis/csv.js';
export { formatBeside, formatCount, formatInstant } from './analysis/format.js';
export {
  changesOf,
  type Drop,
  type Fate,
  fateOf,
  firstOk,
  isGivenUp,
  type MessageHistory,
  type Moment,
  type Onward,
  type Transfer,
  type Wait,
  waitsOf,
} from './analysis/history/deliveries.js';
export type { HistoryEvent } from './analysis/history/history.js';
export { writeJsonlHistory } from './analysis/history/jsonl.js';
export { isOwnKeys } from './analysis/history/own-keys.js';
export { countOf, finiteCountOf, maxOf } from './analysis/metrics/histogram.js';
export { measureQuantile } from './analysis/metrics/measure.js';
export { measureWindows } from './analysis/metrics/measure-windows.js';
export { windowsOf } from './analysis/metrics/metrics.js';
export { wholeWindows } from './analysis/metrics/windows.js';
export type { Span } from './analysis/results/chart.js';
export {
  list,
  number as numberDefinition,
  numberOrNull,
  record,
  type TypeOf,
  text,
} from './analysis/results/definition.js';
export { warningText } from './analysis/warnings.js';
export { rateOf } from './experiment/run/load.js';
export { queuesBefore } from './experiment/verdict/hazards/messages.js';
export { afterName } from './experiment/verdict/statistics/measures.js';
export { cached } from './kernel/cached.js';
export { greatest, put, sumOf } from './kernel/collect.js';
export { drawFrom, hashOf, mix } from './kernel/hash.js';
export { createStreams } from './kernel/random.js';
export { listed } from './kernel/text.js';
export { Waiting } from './kernel/waiting.js';
export { openLoop } from './language/arrivals/index.js';
export { mean } from './language/distributions/index.js';
export { describe, isSign } from './language/expression.js';
export { classifier } from './language/keys/classes.js';
export { keyBands } from './language/keys/index.js';
export { type Body, DEFINITE_ERRORS, type Envelope, maelstromService } from './model/maelstrom.js';
export { OperationKinds } from './model/operations.js';
export { groupsCalledBy, groupsNamed, reachedFrom } from './scenario/called-groups.js';
export { assumesKeysAt } from './scenario/defaults/unstated.js';
export { transactionsAt, unseenWrites } from './scenario/expectations/client-keywords.js';
export { withoutWindow } from './scenario/expectations/index.js';
export { readWithin } from './scenario/expectations/within.js';
export { mayMatch } from './scenario/never.js';
export { stepsOf } from './scenario/node-group.js';
export { ANY_OPERATION, actionsOf, hasOwnCode, reachOf } from './scenario/reach.js';
export { namesOf } from './sim/declared-groups.js';
export { allSteps, groupsCalled } from './sim/steps/parts.js';
export { readStepArguments, stepsIn } from './sim/steps/shared-syntax.js';
