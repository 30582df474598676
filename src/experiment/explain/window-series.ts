/** The chart data of the bounds that apply to every time window. */

import type { WindowSeries } from '../../analysis/results/worst-window.js';
import { SECOND } from '../../kernel/time.js';
import { boundedBy } from '../../scenario/expectations/bounded.js';
import { withoutBound } from '../../scenario/expectations/keyword.js';
import { UNITS, unitOf } from '../../scenario/expectations/units.js';
import type { Scenario } from '../../scenario/scenario.js';
import { dailyIn } from '../../scenario/time-of-day.js';
import type { SeedEvaluation } from '../evaluate/bounds/finding.js';
import { typicalRun } from '../evaluate/bounds/per-run.js';

/** For each per-window bound, the metric over time in a typical run. */
export function windowSeriesOf(
  { expect, warmUp, duration, clients }: Scenario,
  evaluationsOf: (index: number) => readonly SeedEvaluation[],
): readonly WindowSeries[] {
  const [daily] = dailyIn(clients);
  return expect.flatMap((each, i) => {
    const run = each.kind === 'in every' && typicalRun(boundedBy(each)!, evaluationsOf(i));
    if (!run || run.evaluation.worst === undefined) return [];
    const { from, to, course } = run.evaluation.worst;
    const { scale } = UNITS[unitOf(each.inner)];
    return {
      text: each.text,
      name: withoutBound(each.inner.text),
      seed: run.seed,
      window_s: each.window / SECOND,
      span: [warmUp / SECOND, duration / SECOND],
      worst: [from / SECOND, to / SECOND],
      points: course.map(({ at, value }) => ({
        time_s: at / SECOND,
        value: value === Infinity ? null : value / scale,
      })),
      ...(daily && { clock: { day_s: daily.day! / SECOND, start_h: daily.start! / SECOND / 3600 } }),
    };
  });
}
