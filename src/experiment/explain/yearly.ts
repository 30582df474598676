/**
 * Minutes lost per year to faults that state how often they happen (`every: 90d`).
 *
 * The same seeds are run without these faults, and then with each fault alone. A fault's loss is the missing share of
 * goodput multiplied by the measured time. For example, losing a third of the goodput for one minute counts as 20 s.
 * The loss therefore includes the recovery time, and excludes errors that occur without the fault.
 */

import type { Loss, Yearly } from '../../analysis/results/yearly.js';
import { mean, meanInterval } from '../../analysis/stats/interval.js';
import { SECOND } from '../../kernel/time.js';
import type { Fault } from '../../sim/faults/index.js';
import { type Goodput, goodputOf, totalOf } from '../evaluate/goodput.js';
import type { Point } from '../run/job.js';
import type { Runner } from '../run/runs.js';
import { collectFinished, runVariant } from '../verdict/variants.js';

const MINUTE = 60 * SECOND;
const YEAR = 365 * 24 * 60 * MINUTE;
/** A loss has not ended if the last windows of the runs have less than this share of their usual goodput. */
const RECOVERED = 0.9;
const LAST_WINDOWS = 3;

/** The goodput in each time window of each run. */
type Runs = readonly (readonly Goodput[])[];

/**
 * Estimates the minutes lost per year. Returns `undefined` if there is no goodput even without the faults, or if a run
 * is lost or interrupted.
 */
export async function lossPerYear(
  point: Point,
  seeds: readonly string[],
  runner: Runner,
): Promise<Yearly | undefined> {
  const { scenario } = point;
  const { duration, warmUp } = scenario;
  const runWith = async (rare?: Fault): Promise<Runs> => {
    const faults = scenario.faults.filter((fault) => fault === rare || fault.every === undefined);
    const alone = { ...point, scenario: { ...scenario, faults, expect: [], observe: [] } };
    const collect = () => collectFinished(({ summary }) => goodputOf(summary.metrics, scenario.expect));
    return (await runVariant(alone, { seeds, isPart: true, collect }, runner))?.values ?? [];
  };
  const calm = await runWith();
  if (calm.length < seeds.length || totalOf(calm.flat(), 'good') === 0) return undefined;
  const each: (ByRun & { readonly text: string; readonly perYear: number })[] = [];
  for (const fault of scenario.faults) {
    if (fault.every === undefined) continue;
    const runs = await runWith(fault);
    if (runs.length < seeds.length) return undefined;
    const perYear = YEAR / fault.every;
    const minutes = (what: keyof Goodput) => {
      const perMinute = mean(calm.map((run) => totalOf(run, what))) / ((duration - warmUp) / MINUTE);
      return runs.map((run, i) => (perYear * (totalOf(calm[i]!, what) - totalOf(run, what))) / perMinute);
    };
    const outside = fault.at < warmUp || fault.at + (fault.duration ?? 0) > duration;
    const atLeast = outside || goodAtEnd(runs) < RECOVERED * goodAtEnd(calm);
    each.push({ text: fault.text, perYear, good: minutes('good'), succeeded: minutes('succeeded'), atLeast });
  }
  const sum = (what: 'good' | 'succeeded') =>
    seeds.map((_, i) => each.reduce((all, one) => all + one[what][i]!, 0));
  return {
    faults: each.map(({ text, perYear, ...runs }) => {
      const loss = lossOf(runs);
      return { text, perYear, each_s: (60 * loss.minutes) / perYear, ...loss };
    }),
    total: lossOf({
      good: sum('good'),
      succeeded: sum('succeeded'),
      atLeast: each.some(({ atLeast }) => atLeast),
    }),
  };
}

/** The minutes lost per year in each run, measured by goodput (`good`) and by successful operations (`succeeded`). */
interface ByRun {
  readonly good: readonly number[];
  readonly succeeded: readonly number[];
  readonly atLeast: boolean;
}

const goodAtEnd = (runs: Runs): number =>
  totalOf(
    runs.flatMap((run) => run.slice(-LAST_WINDOWS)),
    'good',
  );

/** Averages the loss over the runs. A negative loss can arise by chance, and is reported as 0. */
function lossOf({ good, succeeded, atLeast }: ByRun): Loss {
  const interval = meanInterval(good);
  return {
    minutes: Math.max(0, mean(good)),
    ciLow: interval === undefined ? null : Math.max(0, interval.low),
    ciHigh: interval === undefined ? null : Math.max(0, interval.high),
    failed_minutes: Math.max(0, mean(succeeded)),
    atLeast,
  };
}
