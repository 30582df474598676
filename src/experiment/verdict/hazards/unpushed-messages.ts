/** Finds the work that never reached its push, if it could break a bound on pushed messages. */
import { formatCount } from '../../../analysis/format.js';
import { finishedQuantile, type Sample, sizeOf, sorted } from '../../../analysis/metrics/sample.js';
import type { ExpectationReason } from '../../../analysis/results/expectation-reason.js';
import { greatest, sumOf } from '../../../kernel/collect.js';
import type { Duration } from '../../../kernel/time.js';
import { END_TO_END } from '../../../model/end-to-end.js';
import { holds } from '../../../scenario/expectations/holds.js';
import { type Expectation, withoutWindow } from '../../../scenario/expectations/index.js';
import { evaluateMeasured, type Measured, metricsIn } from '../../../scenario/expectations/measured.js';
import type { RunSummary } from '../../run/summary.js';
import { STALLED_FACTOR } from '../constants.js';

type Run = Pick<RunSummary, 'measures' | 'unpushed'>;

const DELIVERY = 'delivery';
const MISSED = 'missed';

export function unpushedFor(
  expectation: Expectation,
  observed: string,
  runs: readonly Run[],
): ExpectationReason | undefined {
  const bound = withoutWindow(expectation);
  if (bound.kind !== 'measured' || holds(bound, Infinity)) return undefined;
  if (bound.measure !== DELIVERY && bound.measure !== MISSED) return undefined;
  const losses = runs.flatMap((run) => lossesOf(bound, run));
  if (losses.length === 0) return undefined;
  const measures = runs.flatMap((run) => run.measures);
  const receivers = Math.ceil(sumOf(losses, (each) => each.receivers));
  const worstCase = withMissed(bound, metricsIn(bound, measures), receivers);
  // A time window may consist of lost work alone, however little of it there is.
  if (expectation === bound && evaluateMeasured(bound, worstCase).verdict === 'pass') return undefined;
  const [stage, own] = greatest([...Map.groupBy(losses, (each) => each.stage)], ([, all]) =>
    sumOf(all, (each) => each.receivers),
  )!;
  const count = sumOf(own, ({ messages }) => messages);
  const explanation =
    `observed ${observed}, but this leaves out ${formatCount(count, 'message')} that ${stage} lost or did not ` +
    `finish before the push to ${bound.group}. To count such messages, bound ${stage}.${END_TO_END}`;
  return { kind: 'check', explanation };
}

/** The messages that count against the bound, by stage. Each is taken to have as many receivers as the average push. */
function lossesOf(bound: Measured, { measures, unpushed = [] }: Run) {
  const own = unpushed.filter(({ sessions }) => sessions === bound.group);
  if (own.length === 0) return [];
  const deliveries = metricsIn({ ...bound, measure: DELIVERY }, measures);
  const ageMax = bound.measure === DELIVERY ? bound.bound : STALLED_FACTOR * slowOf(deliveries);
  return own.flatMap(({ stage, weight, messages }) => {
    const { length } = messages.filter(({ age }) => age > ageMax);
    return length === 0 ? [] : { stage, messages: length, receivers: length * weight * sizeOf(deliveries) };
  });
}

/** The p99 of the finished deliveries, or their maximum if they are few. */
function slowOf(deliveries: Sample): Duration {
  const ascending = sorted(deliveries);
  return finishedQuantile(ascending, 0.99) ?? finishedQuantile(ascending, 1) ?? 0;
}

/** The sample that results if this many more receivers miss a message. */
const withMissed = ({ measure }: Measured, sample: Sample, count: number): Sample =>
  measure === DELIVERY
    ? { ...sample, unfinished: (sample.unfinished ?? 0) + count }
    : { ...sample, bins: [...(sample.bins ?? []), { count, sum: count, max: 1 }] };
