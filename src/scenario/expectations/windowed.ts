/**
 * Bounds that apply to every time window of a given length: `p99(users) < 300ms in every 1min`.
 *
 * The metric of a run is its worst window. Runs are not merged, because that would dilute an outage that happens at
 * another time in each run.
 */

import { formatDuration, trimZeros } from '../../analysis/format.js';
import { WINDOWS_MAX } from '../../analysis/record/slices.js';
import type { WindowStatistic } from '../../analysis/stats/sliding-windows.js';
import type { Duration } from '../../kernel/time.js';
import { andThen, quantityOf } from '../../language/arguments.js';
import { cursorOver, describe, fail, ok, readExpression, type Token } from '../../language/expression.js';
import type { Read } from '../../language/problem.js';
import { durationNotation } from '../../language/quantity-format.js';
import type { Bound } from './bound.js';
import type { Misuse } from './keyword.js';
import type { Measured } from './measured.js';
import { isOfMeasure } from './metrics.js';
import { SERIES_WINDOWS_MAX, type SeriesBound } from './series-value.js';

export interface Windowed {
  readonly kind: 'in every';
  readonly text: string;
  /** The bound that each window must meet. */
  readonly inner: Bound | Measured;
  readonly window: Duration;
}

export const WINDOW_EXAMPLE = 'p99(app) < 300ms in every 10s';

/** The tokens of an expectation without the clause `in every 1min`, and that clause if there is one. */
interface Split {
  readonly tokens: readonly Token[];
  readonly clause: { readonly window: Duration; readonly offset: number; readonly end: number } | undefined;
}

/** Takes the clause out of an expectation. It may stand before or after other clauses. */
export function splitWindow(tokens: readonly Token[]): Read<Split> {
  const close = tokens.findIndex(({ text }) => text === ')');
  const at = tokens.findIndex(({ text }, i) => i > close && ['in', 'every', 'per', 'over'].includes(text));
  const [first, second, length] = at < 0 ? [] : tokens.slice(at);
  if (
    first === undefined ||
    (first.text !== 'every' && !['every', 'each', 'any'].includes(second!.text) && !/^\d/.test(second!.text))
  )
    return ok({ tokens, clause: undefined });
  const hint = `write the clause as in ${WINDOW_EXAMPLE}`;
  if (first.text !== 'in' || second!.text !== 'every')
    return fail(first, '"in every" and the length of a window', `"${first.text} ${second!.text}"`, hint);
  if (length!.kind !== 'word') return fail(length!, 'the length of a window', describe(length!), hint);
  return andThen(readExpression(cursorOver([length!, tokens.at(-1)!]), 0), (expression) =>
    andThen(quantityOf(expression, 'duration', { positive: true }), (window) =>
      ok({
        tokens: tokens.toSpliced(at, 3),
        clause: { window, offset: first.offset, end: length!.offset + length!.text.length },
      }),
    ),
  );
}

/** Checks the length of the window against the measured period, which is the duration without the warm-up. */
export function misfitOf(
  { kind, window, text }: Windowed | SeriesBound,
  measured: Duration,
): Misuse | undefined {
  if (window === undefined) return undefined;
  const windowsMax = kind === 'series' ? SERIES_WINDOWS_MAX : WINDOWS_MAX;
  const keyword = /in\s+every\s+\S+/.exec(text)![0];
  const period = `the measured period of ${trimZeros(formatDuration(measured))}`;
  if (window > measured)
    return {
      keyword,
      expected: `a window no longer than ${period}`,
      hint: `shorten the window, or let the run last at least ${durationNotation(window)} after the warm-up`,
    };
  if (measured / window <= windowsMax) return undefined;
  return {
    keyword,
    expected: `a window that fits at most ${windowsMax} times into ${period}`,
    hint: `use a window of at least ${formatDuration(measured / windowsMax, 2)}, or a shorter run`,
  };
}

export function statisticOf(inner: Bound | Measured): WindowStatistic {
  const { metric } = inner;
  if (inner.kind === 'measured' && inner.unit === 'ratio') return { kind: 'share' };
  if (isOfMeasure(metric)) return metric;
  if (metric.kind === 'throughput') return { kind: 'rate' };
  return { kind: metric.kind === 'utilisation' || metric.kind === 'queue' ? 'level' : 'share' };
}
