/**
 * `pn-counter`: a counter with increments and decrements that is eventually correct. Every final read must be the sum
 * of all acknowledged changes and any subset of those with an unknown outcome. As in Maelstrom, which marks such reads
 * as `final?`.
 */
import { byStart, countHolding } from '../../../kernel/collect.js';
import { type Operation, processName } from '../../history/history.js';
import { amountOf } from '../objects/counter.js';
import {
  type CountingChecker,
  type CountingResult,
  eventOf,
  explainSome,
  sampleFailures,
} from './checker.js';
import { malformedAmount } from './counter.js';

export const pnCounter: CountingChecker = {
  malformed: malformedAmount,
  check(operations): CountingResult {
    const changes = operations.filter(({ f }) => f !== 'read');
    const reads = operations
      .filter(({ f, outcome, final }) => f === 'read' && outcome === 'ok' && final === true)
      .sort((a, b) => a.end - b.end);
    const checked = reads.length;
    const values = reads.map(({ output }) => output);
    let definite = 0;
    for (const change of changes) if (change.outcome === 'ok') definite += amountOf(change);
    const open = changes.filter(({ outcome }) => outcome === 'info');
    const acceptable = sumsOf(definite, open.map(amountOf));
    if (acceptable === undefined) {
      const reason = `${open.length} unfinished changes have too many possible sums to check`;
      return { verdict: 'inconclusive', reason, checked, map: { 'final-reads': values }, failures: [] };
    }
    const errors = reads.filter(({ output }) => !holds(acceptable, output as number));
    return {
      verdict: errors.length === 0 ? 'pass' : 'fail',
      checked,
      map: { errors: errors.map(eventOf), 'final-reads': values, acceptable },
      failures: sampleFailures(
        explainSome(errors, (read: Operation) => {
          const sums = acceptable.map(([from, to]) => (from === to ? `${from}` : `${from} to ${to}`));
          const some = sums.length > 8 ? [...sums.slice(0, 8), '…'] : sums;
          const unsure = open.length === 0 ? '' : ` (${open.length} of its changes have an unknown outcome)`;
          const explanation = `${processName(read)} read ${read.output} in a final read (event ${read.end}), but the counter can only be ${some.join(', ')}${unsure}`;
          return { explanation, window: [...open, read].sort(byStart) };
        }),
      ),
    };
  },
};

// Computes all subset sums of a list of amounts, as ranges of integers. Adjacent ranges are merged, so many small
// amounts give a single range.

/** A range of integers that includes both ends. */
type Range = readonly [number, number];

const STEPS_MAX = 4_000_000;

/** Returns all subset sums as sorted ranges, or `undefined` if there are too many ranges. */
function sumsOf(base: number, amounts: readonly number[]): readonly Range[] | undefined {
  let ranges: readonly Range[] = [[base, base]];
  let steps = 0;
  // Process small amounts first: they merge into ranges, which large amounts then only shift and copy.
  const bySize = amounts.filter((amount) => amount !== 0).sort((a, b) => Math.abs(a) - Math.abs(b) || a - b);
  for (const amount of bySize) {
    steps += 2 * ranges.length;
    if (steps > STEPS_MAX) return undefined;
    const moved = ranges.map(([from, to]): Range => [from + amount, to + amount]);
    ranges = united(ranges, moved);
  }
  return ranges;
}

/** Merges two sorted lists. */
function united(a: readonly Range[], b: readonly Range[]): readonly Range[] {
  const result: [number, number][] = [];
  for (let i = 0, j = 0; i < a.length || j < b.length;) {
    const takesFirst = j === b.length || (i < a.length && a[i]![0] <= b[j]![0]);
    const [from, to] = takesFirst ? a[i++]! : b[j++]!;
    const last = result.at(-1);
    if (last !== undefined && from <= last[1] + 1) last[1] = Math.max(last[1], to);
    else result.push([from, to]);
  }
  return result;
}

function holds(ranges: readonly Range[], value: number): boolean {
  const range = ranges[countHolding(ranges.length, (i) => ranges[i]![1] < value)];
  return range !== undefined && range[0] <= value;
}
