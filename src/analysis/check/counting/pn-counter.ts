/**
 * `pn-counter`: a counter with increments and decrements that is eventually correct. Every final read must be the sum
 * of all acknowledged changes and any subset of those with an unknown outcome. As in Maelstrom, which marks such reads
 * as `final?`.
 */
import { byStart } from '../../../kernel/collect.js';
import type { Operation } from '../../history/history.js';
import { amountOf } from '../objects/counter.js';
import {
  type CountingChecker,
  type CountingResult,
  eventOf,
  explainSome,
  sampleFailures,
} from './checker.js';
import { malformedAmount } from './counter.js';
import { holds, sumsOf } from './sums.js';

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
          const explanation = `process ${read.process} read ${read.output} in a final read (event ${read.end}), but the counter can only be ${some.join(', ')}${unsure}`;
          return { explanation, window: [...open, read].sort(byStart) };
        }),
      ),
    };
  },
};
