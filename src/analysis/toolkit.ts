/** Checkers, histories, metrics and theory for families, published as `foretell/plugin/analysis`. Unstable. */

export { listed } from '../kernel/text.js';
export { bank } from './check/counting/bank.js';
export { messageName, type Setting as DeliverySetting } from './check/delivery/checker.js';
export { describeWait } from './check/delivery/lag.js';
export { DELIVERY_CHECKERS, summaryOf } from './check/delivery.js';
export { calmAt, overAt } from './check/healing.js';
export { jsonKey } from './check/objects/value.js';
export type { StaleRead } from './check/staleness.js';
export {
  evaluateSent,
  refOf,
  type Sent,
  type Steps as TransactionSteps,
  stepsOf,
  type TransactionEvidence,
} from './check/transactions/of-run.js';
export { csvOf } from './csv.js';
export { formatBeside, formatCount, formatInstant, formatRate } from './format.js';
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
} from './history/deliveries.js';
export type { HistoryEvent, Operation } from './history/history.js';
export { writeJsonlHistory } from './history/jsonl.js';
export { countOf, finiteCountOf, maxOf } from './metrics/histogram.js';
export { measureQuantile } from './metrics/measure.js';
export { measureWindows } from './metrics/measure-windows.js';
export { type Metrics, type OperationStats, windowsOf } from './metrics/metrics.js';
export { wholeWindows, windowStep } from './metrics/windows.js';
export { list, number, numberOrNull, record, type TypeOf, text } from './results/definition.js';
export { warningText } from './warnings.js';
