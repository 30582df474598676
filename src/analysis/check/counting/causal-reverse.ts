/**
 * `causal-reverse` (originally `comments`), as in Jepsen: a read that sees a write must also see all writes that were
 * acknowledged before that write began. Each value is written once, and a read returns all values. Strictly
 * serializable histories have no violations.
 *
 * For each read, it is enough to check the write that began last among the writes that the read saw. The check takes
 * linear time. Listing the missing values could take longer, so that list has a size limit.
 */
import { byStart } from '../../../kernel/collect.js';
import { type Json, type Operation, processName } from '../../history/history.js';
import { jsonKey, listOf, showJson } from '../objects/value.js';
import {
  type CountingChecker,
  type CountingResult,
  eventOf,
  inOrder,
  reportOnce,
  sorted,
} from './checker.js';
import { createNumbering } from './numbering.js';
import { malformedRead } from './set.js';

/** Maximum number of missing values listed over all reads. Further missing values are only counted. */
const LISTED_MAX = 100_000;

interface Wrong {
  readonly read: Operation;
  /** The latest write that the read saw, and the number of values acknowledged before that write began. */
  readonly latest: Operation;
  readonly before: number;
  readonly missing: readonly Json[];
}

export const causalReverse: CountingChecker = {
  malformed: malformedRead,
  check(operations): CountingResult {
    const { values, writes, acknowledged, before, rank } = orderOf(operations);
    const reads = operations.filter(({ f, outcome }) => f === 'read' && outcome === 'ok');
    const seenBy: number[] = [];
    const wrong: Wrong[] = [];
    let count = 0;
    let left = LISTED_MAX;
    for (const [at, read] of reads.entries()) {
      const seen: number[] = [];
      let latest = -1;
      for (const value of listOf(read.output)) {
        const number = values.find(value);
        if (number === -1 || seenBy[number] === at) continue;
        seenBy[number] = at;
        seen.push(number);
        if (latest === -1 || before[number]! > before[latest]!) latest = number;
      }
      const wanted = before[latest] ?? 0;
      if (seen.filter((number) => (rank[number] ?? Infinity) < wanted).length === wanted) continue;
      count++;
      if (left <= 0) continue;
      left -= wanted;
      const missing = acknowledged.slice(0, wanted).filter((number) => seenBy[number] !== at);
      const latestWrite = writes[latest]!;
      const descriptions = missing.map((number) => values.values[number]!);
      wrong.push({ read, latest: latestWrite, before: wanted, missing: descriptions });
    }
    return {
      verdict: count === 0 ? 'pass' : 'fail',
      checked: reads.length,
      map: { errors: wrong.map(errorOf), 'error-count': count },
      failures: reportOnce(
        wrong,
        ({ missing: [first = null] }) => jsonKey(first),
        (one) => explainWrong(one, operations),
      ),
    };
  },
};

/**
 * Indexes the writes by value. For each value, `before` counts the values that were acknowledged before its write
 * began, and `rank` is the position of its acknowledgement among all acknowledgements.
 */
function orderOf(operations: readonly Operation[]) {
  const values = createNumbering();
  const writes: Operation[] = [];
  const before: number[] = [];
  const rank: (number | undefined)[] = [];
  const acknowledged: number[] = [];
  inOrder(operations, {
    started(operation) {
      if (operation.f !== 'write') return;
      const number = values.of(operation.input);
      writes[number] = operation;
      before[number] = acknowledged.length;
    },
    ended({ f, outcome, input }) {
      if (f !== 'write' || outcome !== 'ok') return;
      const number = values.of(input);
      rank[number] ??= acknowledged.push(number) - 1;
    },
  });
  return { values, writes, before, rank, acknowledged };
}

function errorOf({ read, before, missing }: Wrong) {
  const { value: _value, ...event } = eventOf(read);
  return { ...event, missing: sorted(missing), 'expected-count': before };
}

function explainWrong({ read, latest, missing }: Wrong, operations: readonly Operation[]) {
  const [first = null] = missing;
  const key = jsonKey(first);
  const earlier = operations
    .filter(({ f, outcome, input }) => f === 'write' && outcome === 'ok' && jsonKey(input) === key)
    .reduce((a, b) => (b.end < a.end ? b : a));
  const later = showJson(latest.input);
  const lacking = showJson(first);
  const more = missing.length > 1 ? ` (and ${missing.length - 1} more missing)` : '';
  const explanation = `${processName(read)} read ${later} (event ${read.end}) but not ${lacking}${more}, although ${lacking} had been acknowledged (event ${earlier.end}) before the write of ${later} began (event ${latest.start})`;
  return { explanation, window: [earlier, latest, read].sort(byStart) };
}
