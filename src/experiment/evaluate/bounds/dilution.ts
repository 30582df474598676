/** Finds a bound that holds over the whole run, but is clearly violated during a fault or a burst. */

import type { Dilution } from '../../../analysis/results/expectation-reason.js';
import { SECOND } from '../../../kernel/time.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import { holds } from '../../../scenario/expectations/holds.js';
import { UNITS } from '../../../scenario/expectations/units.js';
import type { Windowed } from '../../../scenario/expectations/windowed.js';
import type { SeedEvaluation } from './finding.js';
import { scaleOf } from './finding.js';
import { meanOverRuns, typicalRun } from './per-run.js';

/** The worst of several windows is somewhat worse than the whole run by chance, so it must miss the bound by this share. */
const EXCESS_MIN = 0.2;
/** The share of the runs in which the violation must be significant. A fault may hit a vital node in only some runs. */
const RUNS_MIN = 0.2;

/** @param bySeed the runs' evaluations of `watched`, which is the `in every` form of the bound */
export function dilutionOf(watched: Windowed, bySeed: readonly SeedEvaluation[]): Dilution | undefined {
  const metric = boundedBy(watched)!;
  const measured = bySeed.filter(({ evaluation }) => evaluation.worst !== undefined);
  const value = meanOverRuns(
    metric,
    measured.map(({ evaluation }) => evaluation),
  );
  const failed = measured.filter(({ evaluation }) => evaluation.verdict === 'fail');
  if (value === undefined || failed.length < RUNS_MIN * bySeed.length) return undefined;
  if (holds(metric, value) || Math.abs(value - metric.bound) < EXCESS_MIN * scaleOf(metric)) return undefined;
  const {
    seed,
    evaluation: { observed, worst: window },
  } = typicalRun(metric, measured)!;
  const { from, to } = window!;
  const overlapping = watched.periods!.filter((each) => each.from < to && from < each.to);
  return {
    expectation: watched.text,
    value: value === Infinity ? null : value / UNITS[metric.unit].scale,
    observed: bySeed.length > 1 ? `${observed} (seed ${seed})` : observed,
    from_s: from / SECOND,
    to_s: to / SECOND,
    faults: [...new Set(overlapping.flatMap(({ fault }) => fault ?? []))],
    isBurst: overlapping.some(({ fault }) => fault === undefined),
  };
}
