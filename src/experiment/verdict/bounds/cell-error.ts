/** Widens the interval of a metric by the difference between a cell and the whole system. */

import { withSuccessRate } from '../../../analysis/metrics/measure.js';
import type { ExpectationResult } from '../../../analysis/results/result.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import { type Expectation, withoutWindow } from '../../../scenario/expectations/index.js';
import { formatResult } from '../../../scenario/expectations/units.js';
import type { CellError } from '../../run/run-plan.js';

/** The verdict becomes inconclusive if the whole system may lie on the other side of the bound. */
export function withCellError(
  result: ExpectationResult,
  expectation: Expectation,
  error: CellError | undefined,
): ExpectationResult {
  const { metric } = result;
  if (error === undefined || metric?.value == null) return result;
  const { name, unit } = boundedBy(withoutWindow(expectation))!;
  const { value, ciLow, ciHigh, bound, better } = metric;
  const moves = error.shifts.flatMap(({ metric: own, from, to }) =>
    own === name ? (unit === 'ratio' || from === 0 ? to - from : value * (to / from - 1)) : [],
  );
  const [down, up] = [Math.min(0, ...moves), Math.max(0, ...moves)];
  if (down === up) return result;
  const low = Math.max(0, (ciLow ?? value) + down);
  const high = Math.min(unit === 'ratio' ? 1 : Infinity, (ciHigh ?? value) + up);
  const text = (number: number) => formatResult(number, unit);
  const widened =
    ciLow === null
      ? result
      : {
          ...result,
          observed: withSuccessRate(`${text(value)} (${text(low)} to ${text(high)})`, metric.succeeded),
          metric: { ...metric, ciLow: low, ciHigh: high },
        };
  const isMet = better === 'lower' ? value <= bound : value >= bound;
  // The interval of the seeds alone may contain the bound, because a verdict is one-sided.
  const isOpen = value > bound ? low <= bound && down < 0 : high >= bound && up > 0;
  if (result.verdict !== (isMet ? 'pass' : 'fail') || !isOpen) return widened;
  const explanation = `${text(value)} is within the error of the cell (${text(low)} to ${text(high)}). To simulate the full size, use --set scaleDown=1`;
  return { ...widened, verdict: 'inconclusive', reason: { kind: 'check', explanation } };
}
