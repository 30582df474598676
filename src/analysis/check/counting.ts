/**
 * Checkers that count operations and results. They cover queues, sets, counters, unique ids and two anomalies of
 * multi-key reads. Each gives the same results as the Jepsen or Maelstrom checker of the same name.
 *
 * These checkers need no search. They run in linear time and check a million operations in seconds.
 */
import { byDeliveryName, COUNTING_FUNCTIONS, type CountingCheckerName } from '../history/counting-names.js';
import type { Json, Operation } from '../history/history.js';
import { validOf, worst } from '../verdict.js';
import { bank } from './counting/bank.js';
import { causalReverse } from './counting/causal-reverse.js';
import {
  type CountingChecker,
  type CountingMap,
  type CountingOptions,
  type CountingResult,
  FAILURES_MAX,
} from './counting/checker.js';
import { counter } from './counting/counter.js';
import { delivery } from './counting/delivery.js';
import { echo } from './counting/echo.js';
import { kafka } from './counting/kafka.js';
import { longFork } from './counting/long-fork.js';
import { pnCounter } from './counting/pn-counter.js';
import { queue } from './counting/queue.js';
import { set } from './counting/set.js';
import { setFull } from './counting/set-full.js';
import { totalQueue } from './counting/total-queue.js';
import { uniqueIds } from './counting/unique-ids.js';
import { jsonKey, nameOfJson } from './objects/value.js';
import { completed } from './witness.js';

export type { CountingChecker, CountingOptions, CountingResult };

const CHECKERS: { readonly [name in CountingCheckerName]: CountingChecker } = {
  queue,
  'total-queue': totalQueue,
  set,
  'set-full': setFull,
  counter,
  'pn-counter': pnCounter,
  'unique-ids': uniqueIds,
  'long-fork': longFork,
  'causal-reverse': causalReverse,
  comments: causalReverse,
  bank,
  kafka,
  echo,
  ...byDeliveryName(delivery),
  lag: delivery('lag'),
};

export const countingCheckerOf = (name: CountingCheckerName): CountingChecker => CHECKERS[name];

/** Checks each key separately. Operations must be sorted by invocation, and include failed ones. */
export function checkCounting(
  operations: readonly Operation[],
  name: CountingCheckerName,
  options: CountingOptions = {},
): CountingResult {
  const result = checkByKey(operations, name, options);
  const [first, ...others] = result.failures;
  if (first === undefined) return result;
  const failuresOf = (part: readonly Operation[]) => checkByKey(part, name, options).failures;
  return { ...result, failures: [completed(first, operations, failuresOf), ...others] };
}

function checkByKey(
  operations: readonly Operation[],
  name: CountingCheckerName,
  options: CountingOptions,
): CountingResult {
  const checker = countingCheckerOf(name);
  const refused = operations.find(({ f }) => checker.refuses?.[f] !== undefined);
  if (refused !== undefined) {
    const reason = `the history contains a ${refused.f} (event ${refused.start}): ${checker.refuses?.[refused.f]}`;
    return { verdict: 'inconclusive', reason, checked: 0, map: { error: reason }, failures: [] };
  }
  const known = operations.filter(({ f }) => COUNTING_FUNCTIONS[name].includes(f));
  const keyed = known.filter(({ key }) => key !== undefined);
  const byKey = Map.groupBy(keyed, ({ key }) => jsonKey(key!));
  if (byKey.size === 0 || checker.knowsKeys) return checker.check(known, options);
  const parts = [...byKey.values()].map((own) => ({
    key: own[0]!.key!,
    result: checker.check(own, options),
  }));
  return combineResults(parts);
}

interface Part {
  readonly key: Json;
  readonly result: CountingResult;
}

/**
 * Combines the per-key results as Jepsen's independent checker does: `results` maps each key to its result, and
 * `failures` lists the keys that failed.
 */
function combineResults(parts: readonly Part[]): CountingResult {
  const verdict = worst(parts.map(({ result }) => result.verdict));
  const open = parts.filter(({ result }) => result.verdict === 'inconclusive');
  const undecided = open.find(({ result }) => !result.isIdle) ?? open[0];
  const named = ({ key, result }: Part): [string, CountingMap] => [nameOfJson(key), mapWithVerdict(result)];
  return {
    verdict,
    ...(verdict === 'inconclusive' && {
      reason: `key ${JSON.stringify(undecided?.key)}: ${undecided?.result.reason}`,
      ...(undecided?.result.isIdle && { isIdle: true }),
    }),
    checked: parts.reduce((sum, { result }) => sum + result.checked, 0),
    map: {
      results: Object.fromEntries(parts.map(named)),
      failures: parts.filter(({ result }) => result.verdict !== 'pass').map(({ key }) => key),
    },
    failures: parts
      .flatMap(({ key, result }) =>
        result.failures.map((failure) => ({
          ...failure,
          explanation: `key ${JSON.stringify(key)}: ${failure.explanation}`,
        })),
      )
      .slice(0, FAILURES_MAX),
  };
}

/** The result in Jepsen's format. */
export const mapWithVerdict = ({
  verdict,
  map,
}: CountingResult): CountingMap & { 'valid?': boolean | 'unknown' } =>
  Object.assign({ 'valid?': validOf(verdict) }, map);
