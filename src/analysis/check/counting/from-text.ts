/**
 * Applies a counting checker to a recorded history, for `foretell check --expect`. Rejects a text with invalid events,
 * or without operations that the checker supports.
 */

import { COUNTING_FUNCTIONS, type CountingCheckerName } from '../../history/counting-names.js';
import type { HistoryText } from '../../history/event-fields.js';
import type { Operation } from '../../history/history.js';
import { pairOperations } from '../../history/pair.js';
import { type Pair, pairEvents } from '../../history/pair-events.js';
import { type HistoryProblem, PROBLEMS_MAX } from '../../history/problem.js';
import type { CountingSummary } from '../../results/check-result.js';
import { isKeyed, overlookedKeys } from '../check-history/keyed.js';
import { malformed, oneOfEach } from '../check-history/misfits.js';
import { accessesOf, withMixedTypes } from '../check-history/mixed-types.js';
import type { Rejected } from '../check-history.js';
import { type CountingOptions, type CountingResult, checkCounting, countingCheckerOf } from '../counting.js';
import { recordedFaults } from '../recorded-faults.js';

export interface CountingHistoryOptions extends CountingOptions {
  /** Whether values are `[key, value]` pairs, so that each key is checked separately. `auto` detects this. */
  readonly keyed?: boolean | 'auto';
}

export type CheckedCountingHistory =
  | Rejected
  | {
      readonly kind: 'checked';
      readonly result: CountingResult;
      readonly summary: CountingSummary;
      /** Notes on ambiguous events and how they were interpreted. */
      readonly notes: readonly string[];
    };

const OF_ONE_OBJECT: readonly CountingCheckerName[] = [
  'queue',
  'total-queue',
  'set',
  'set-full',
  'counter',
  'pn-counter',
];

export function checkCountingHistory(
  history: HistoryText,
  name: CountingCheckerName,
  options: CountingHistoryOptions = {},
): CheckedCountingHistory {
  const keyed = isKeyed(name, history, options.keyed ?? 'auto');
  const { operations, problems, counts, notes } = pairOperations(history.events, {
    keyed,
    failed: 'observed',
  });
  // Transactions name their own keys, and the messages of a broker need not have one.
  const mayHaveKeys = !keyed && options.keyed !== false && OF_ONE_OBJECT.includes(name);
  const all = [
    ...history.problems,
    ...oneOfEach([...problems, ...misfits(name, operations)]),
    ...(mayHaveKeys ? overlookedKeys(history) : []),
  ];
  if (all.length > 0) return { kind: 'rejected', problems: all.slice(0, PROBLEMS_MAX) };
  const functions = COUNTING_FUNCTIONS[name];
  const known = operations.filter(({ f }) => functions.includes(f));
  const summary = {
    ...counts,
    operations: operations.length,
    keyed,
    others: operations.length - known.length,
  };
  const result = checkCounting(operations, name, {
    ...options,
    faults: recordedFaults(history.events),
    fieldOf: fieldsIn(history),
  });
  return {
    kind: 'checked',
    // A log has offsets beside its values, and its polls name every key as a string.
    result: name === 'kafka' ? result : withMixedTypes(result, accessesOf(known)),
    summary,
    notes: [...history.notes, ...notes],
  };
}

/** Creates a lookup for additional event fields. It pairs the events lazily, because few checkers need such fields. */
function fieldsIn({ events }: HistoryText): NonNullable<CountingOptions['fieldOf']> {
  let pairs: readonly Pair[] | undefined;
  return ({ id }, name) => {
    pairs ??= pairEvents(events).pairs;
    const { invocation, completion } = pairs[id]!;
    if (name === 'value') return completion?.value;
    return completion?.extra?.[name] ?? invocation?.extra?.[name];
  };
}

function misfits(name: CountingCheckerName, operations: readonly Operation[]): HistoryProblem[] {
  const checker = countingCheckerOf(name);
  const known = operations.filter(({ f }) => COUNTING_FUNCTIONS[name].includes(f));
  const rejected = operations.find(({ f }) => checker.rejects?.[f] !== undefined);
  if (rejected !== undefined) return [{ ...noneKnown(name, rejected), hint: checker.rejects![rejected.f]! }];
  const [first] = operations;
  if (known.length === 0 && first !== undefined) return [noneKnown(name, first)];
  return malformed(known, (each) => checker.malformed?.(each), 'checker');
}

function noneKnown(name: CountingCheckerName, { f, start }: Operation): HistoryProblem {
  const expected = `operations of ${name}: ${COUNTING_FUNCTIONS[name].join(', ')}`;
  return {
    index: start,
    expected,
    received: f,
    hint: countingCheckerOf(name).hint ?? 'choose a checker that supports the operations of this history',
  };
}
