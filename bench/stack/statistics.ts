/** Summarises the repetitions of a measurement by the same definitions that Foretell uses. */
import { mean, sectionedInterval } from '../../src/analysis/stats/interval.js';
import { P99_MS_MAX, WARM_UP } from './experiments.js';
import type { Sample } from './load.js';
import type { Answer, Estimate } from './results.js';

/** A collapse is judged by this many seconds at the end of a repetition. */
export const FINAL_PERIOD = 3;
const COLLAPSED_SHARE = 0.1;
/** A backlog that falls below this share of itself in the final period is draining. */
const DRAINING = 0.9;
const RECOVERY_STEP = 0.25;
const RECOVERY_WINDOW = 10;

export interface Repetition {
  readonly samples: readonly Sample[];
  /** The queries that waited for a connection at the start and at the end of the final period. */
  readonly backlog: readonly [number, number];
}

export function p99Of(values: readonly number[]): number {
  return Float64Array.from(values).sort()[Math.ceil(0.99 * values.length) - 1] ?? Number.NaN;
}

const latenciesOf = ({ samples }: Repetition, from = WARM_UP, to = Infinity) =>
  samples.filter(({ at }) => at >= from && at < to).map(({ latencyMs }) => latencyMs);

const failedShareOf = (latencies: readonly number[]) =>
  mean(latencies.map((each) => Number(each === Infinity)));

function estimateOf(pooled: number, each: readonly number[]): Estimate | undefined {
  if (!Number.isFinite(pooled)) return undefined;
  const interval = each.every(Number.isFinite) ? sectionedInterval(pooled, each) : undefined;
  return { value: pooled, low: interval && Math.max(0, interval.low), high: interval?.high };
}

/** @param stalled the duration of a repetition, if the question is whether it ends in a collapse */
export function answerOf(repetitions: readonly Repetition[], stalled?: number): Answer {
  const all = repetitions.map((each) => latenciesOf(each));
  const of = (statistic: (latencies: readonly number[]) => number) =>
    estimateOf(statistic(all.flat()), all.map(statistic));
  const p99Ms = of(p99Of);
  const latencyVerdict = (p99Ms?.value ?? Infinity) < P99_MS_MAX ? 'pass' : 'fail';
  return {
    meanMs: of((latencies) => mean(latencies.filter(Number.isFinite))),
    p99Ms,
    failedShare: failedShareOf(all.flat()),
    slo: stalled === undefined ? latencyVerdict : collapseVerdict(repetitions, stalled),
  };
}

/** A system that still fails while its backlog drains has neither recovered nor collapsed. */
function collapseVerdict(repetitions: readonly Repetition[], duration: number): NonNullable<Answer['slo']> {
  const failing = repetitions.filter(
    (each) => failedShareOf(latenciesOf(each, duration - FINAL_PERIOD)) >= COLLAPSED_SHARE,
  );
  if (failing.length === 0) return 'pass';
  return failing.some(({ backlog: [before, after] }) => after >= DRAINING * before) ? 'fail' : 'inconclusive';
}

/** The effect of a fault that begins at `at` and lasts `for` seconds. */
export function outageOf(repetitions: readonly Repetition[], fault: { at: number; for: number }): Answer {
  const during = repetitions.map((each) => latenciesOf(each, fault.at, fault.at + fault.for));
  const holds = p99Of(during.flat()) < P99_MS_MAX;
  const recoveries = repetitions.map((each) => recoveryOf(each, fault.at));
  return {
    slo: holds ? 'pass' : 'fail',
    p99Ms: estimateOf(p99Of(during.flat()), during.map(p99Of)),
    errors: estimateOf(failedShareOf(during.flat()), during.map(failedShareOf)),
    recoveryS: holds ? { value: 0 } : estimateOf(mean(recoveries), recoveries),
  };
}

/** The time from `start` until the SLO holds in the next step, in the next window, and over the rest of the repetition. */
function recoveryOf(repetition: Repetition, start: number): number {
  const holdsFrom = (at: number) =>
    [RECOVERY_STEP, RECOVERY_WINDOW, Infinity].every(
      (length) => p99Of(latenciesOf(repetition, at, at + length)) < P99_MS_MAX,
    );
  for (let at = start; latenciesOf(repetition, at).length > 0; at += RECOVERY_STEP)
    if (holdsFrom(at)) return at - start;
  return Infinity;
}

export interface Level {
  readonly ratePerS: number;
  readonly repetitions: readonly Repetition[];
}

/** The rate at which the p99 of all repetitions reaches the SLO. Its interval comes from the same rate of each repetition. */
export function capacityOf(levels: readonly Level[]): { all: Estimate; each: readonly number[] } {
  const sorted = levels.toSorted((a, b) => a.ratePerS - b.ratePerS);
  const crossing = (select: (repetitions: readonly Repetition[]) => readonly Repetition[]) => {
    const p99s = sorted.map(({ repetitions }) =>
      p99Of(select(repetitions).flatMap((each) => latenciesOf(each))),
    );
    const first = p99s.findIndex((p99) => p99 >= P99_MS_MAX);
    if (first <= 0) return sorted.at(first)!.ratePerS;
    const below = sorted[first - 1]!.ratePerS;
    const above = sorted[first]!.ratePerS;
    const share = Math.log(P99_MS_MAX / p99s[first - 1]!) / Math.log(p99s[first]! / p99s[first - 1]!);
    return below + share * (above - below);
  };
  const each = sorted[0]!.repetitions.map((_, i) => crossing((repetitions) => [repetitions[i]!]));
  const pooled = crossing((repetitions) => repetitions);
  return { all: estimateOf(pooled, each)!, each };
}
