/**
 * The mean time until a design collapses by chance. A pilot chooses the levels of the splitting, and independent replications
 * then give unbiased estimates of the rate. Each is one job; see `collapse/splitting.ts`.
 */

import { mean, meanInterval } from '../../../analysis/stats/interval.js';
import { type Duration, MILLISECOND, SECOND } from '../../../kernel/time.js';
import { feedbackFrom } from '../../run/feedback.js';
import { withoutRecurring, withTimes } from '../../run/other-times.js';
import type { PlannedScenario } from '../../run/run-plan.js';
import { seedsOf } from '../../run/simulate.js';
import type { Splitting, SplittingPlan } from '../../run/splitting.js';
import { CLEAR_FACTOR, COLLAPSE } from '../constants.js';
import { checking, type Procedure } from '../trials.js';

export interface MeanTime {
  /** In ns. `high` may be `Infinity`. Absent if the levels made no progress, or the work did not suffice. */
  readonly time?: { readonly mean: number; readonly low: number; readonly high: number };
  /** Set instead if the pilot has shown that the time is far beyond `against`. */
  readonly atLeast?: Duration;
  readonly levels: number;
  readonly events: number;
}

/** The operations per second of a design, and its longest response time. */
interface Pace {
  readonly rate: number;
  readonly response: Duration;
  readonly loadAt?: SplittingPlan['loadAt'];
}

interface Limits {
  readonly work: number;
  /** If it is set, it is enough to know on which side of this time the mean lies. */
  readonly against?: Duration;
  /** Set if the estimate of the pilot is enough. It has no interval. */
  readonly isRough?: boolean | undefined;
}

export function* meanTimeOf(
  design: PlannedScenario,
  pace: Pace,
  seed: string,
  limits: Limits,
): Procedure<MeanTime> {
  const { work, against } = limits;
  const plan = planOf(design, pace, limits);
  const brief = withTimes(checking(withoutRecurring(design), []), {
    warmUp: 0,
    duration: Number(MILLISECOND),
    open: [],
  });
  let events = 0;
  function* split(splitting: SplittingPlan, seeds: readonly string[]): Procedure<Splitting[]> {
    const all: Splitting[] = [];
    yield {
      scenario: { ...brief, plan: { splitting } },
      seeds,
      collector: {
        add(outcome) {
          if (outcome.kind !== 'finished') return;
          events += outcome.summary.events;
          all.push(outcome.summary.splitting!);
        },
      },
    };
    return all;
  }
  const [first, ...seeds] = seedsOf(seed, 1 + COLLAPSE.replications[against ? 'maxToDecide' : 'max']);
  const [pilot] = yield* split(plan, [first!]);
  const ladder = pilot?.ladder;
  const isBeyond = pilot !== undefined && pilot.rate < plan.rateMin;
  if (ladder === undefined) return { levels: 0, events, ...(isBeyond && { atLeast: against! }) };
  const levels = ladder.levels.length;
  const rough = 1 / pilot!.rate;
  if (limits.isRough) return { levels, events, time: { mean: rough, low: rough, high: rough } };
  const rates: number[] = [];
  const { min, step } = COLLAPSE.replications;
  for (let cost = 0; rates.length < seeds.length && !isKnown(rates, against) && events + cost <= work;) {
    const before = events;
    const next = seeds.slice(rates.length, rates.length + (rates.length === 0 ? min : step));
    const done = yield* split({ ...plan, ladder }, next);
    if (done.length < next.length) break;
    rates.push(...done.map(({ rate }) => rate));
    cost = ((events - before) * step) / next.length;
  }
  // An estimate that rests on one or two replications has no meaningful interval.
  if (rates.filter((rate) => rate > 0).length < min - 1) return { levels, events };
  const { low, high } = meanInterval(rates)!;
  return { levels, events, time: { mean: 1 / mean(rates), low: 1 / high, high: 1 / Math.max(0, low) } };
}

function planOf(
  design: PlannedScenario,
  { rate, response, loadAt }: Pace,
  { work, against }: Limits,
): SplittingPlan {
  const timeFor = (operations: number) => (operations * SECOND) / rate;
  const feedback = feedbackFrom(design);
  const slowest = Math.max(response, feedback < Infinity ? feedback : 0);
  return {
    loadAt,
    // Each trial replays this time, so it is only as long as the queues need to forget their start.
    start: Math.ceil(COLLAPSE.reach * response),
    sampled: Math.ceil(Math.max(timeFor(COLLAPSE.sampled), response)),
    horizon: Math.ceil(
      Math.max(timeFor(COLLAPSE.followed.operations), COLLAPSE.followed.responses * slowest),
    ),
    rateMin: against === undefined ? 0 : 1 / (COLLAPSE.beyond * against),
    work: work / COLLAPSE.replications.min,
  };
}

function isKnown(rates: readonly number[], against: Duration | undefined): boolean {
  const interval = rates.length >= COLLAPSE.replications.min ? meanInterval(rates) : undefined;
  if (interval === undefined) return false;
  if (against === undefined) return interval.high < (1 + COLLAPSE.precision) * mean(rates);
  return interval.high * against < 1 || mean(rates) * against > CLEAR_FACTOR;
}
