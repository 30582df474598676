/** Charts the latency percentiles of each design, for sweeps in which no numeric parameter varies. */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { SweepResult } from '../../src/analysis/results/sweep.js';
import { valueScale } from './axes.js';
import { dotPanel } from './dot-panel.js';
import { expectationGrid } from './expectation-grid.js';
import { byName, frame, notDrawn, sentences } from './frame.js';
import { latencyOf, raised, slower } from './lower-bounds.js';
import { marksLegend, metricsIn } from './marks.js';
import {
  isSaturated,
  type Level,
  levelName,
  mainLevel,
  meanAloneHasTheory,
  rowAt,
  subjectName,
  subjectsOf,
} from './sweep-times.js';
import { axisOf, variantsAlone, variantTitle } from './sweep-variants.js';
import { capital, counted, listed, quantity } from './text.js';
import { LEVELS } from './theme.js';

const VARIANTS_MAX = 30;
const REPORTED_MAX = 3;

export const latencyByVariant: Chart<SweepResult> = {
  name: 'latency-by-variant',
  title: 'Latency by variant',
  question: 'Which design is faster, for the typical operation and for the slowest?',
  howToRead: (result) =>
    sentences(
      'Each row is one design and each mark a percentile: at p99, one operation in a hundred is slower. Marks further left are faster.',
      ...marksLegend(rowsOf(result), 'Vertical strokes', 'The bar through a mark'),
    ),
  needs: 'latencies of variants at the same load',
  applies: (result) =>
    expectationGrid(result) === undefined && variantsAlone(result).length > 1 && rowsOf(result).length > 0,
  finding,
  spec,
};

function rowsOf(result: SweepResult) {
  const [subject] = subjectsOf(result);
  if (subject === undefined) return [];
  // The mean is shown only if it is the only statistic with a theoretical value.
  const levels: readonly Level[] = LEVELS.map(({ level }) => level).filter(
    (level) => level !== null || meanAloneHasTheory(result.points, subject),
  );
  const rows = variantsAlone(result)
    .slice(0, VARIANTS_MAX)
    .flatMap(({ name, points }) =>
      points.flatMap(({ point }) =>
        levels.flatMap((level) => {
          const row = rowAt(point, subject, level);
          const latency = latencyOf(row);
          if (row === undefined || latency === undefined) return [];
          const { ciLow: low, ciHigh: high, theory = null } = row;
          return [{ series: name, level: levelName(level), ...latency, low, high, theory }];
        }),
      ),
    );
  return raised(rows);
}

/**
 * States the main finding, for example `The p99 response time of server is 118 ms for service constant and 230 ms for
 * service exponential`.
 */
function finding(result: SweepResult): string {
  const subject = subjectsOf(result)[0]!;
  const level = mainLevel(result.points, subject);
  const all = variantsAlone(result);
  const metrics = all
    .flatMap(({ fullName, points }) => {
      const latency = points.flatMap(({ point }) => latencyOf(rowAt(point, subject, level)) ?? [])[0];
      return latency === undefined ? [] : [{ fullName, ...latency }];
    })
    .sort((a, b) => slower(b, a) || (a.fullName < b.fullName ? -1 : 1));
  const measured = metrics.filter(({ missing }) => missing === undefined);
  const withoutResponse = metrics.filter(({ missing }) => missing !== undefined);
  const times = measured.map(({ latency_ms, fullName }) => `${quantity(latency_ms, 'ms')} for ${fullName}`);
  const timesText =
    times.length > REPORTED_MAX ? `between ${listed([times[0]!, times.at(-1)!])}` : listed(times);
  const names =
    withoutResponse.length > REPORTED_MAX
      ? ''
      : ` (${withoutResponse.map(({ fullName }) => fullName).join('; ')})`;
  const texts = [
    measured.length > 0 && `the ${levelName(level)} ${subjectName(subject)} is ${timesText}`,
    withoutResponse.length > 0 &&
      level !== null &&
      `more than ${quantity(1 - level, 'ratio')} of operations fail for ${withoutResponse.length} of ${counted(all.length, 'variant')}${names}`,
  ];
  return capital(texts.filter((text) => text !== false).join('; '));
}

function spec(result: SweepResult): Spec {
  const rows = rowsOf(result);
  const subject = subjectsOf(result)[0]!;
  const all = variantsAlone(result);
  const drawn = LEVELS.filter(({ level }) => rows.some((row) => row.level === levelName(level)));
  const levels = drawn.map(({ level }) => levelName(level));
  const few = LEVELS.flatMap(({ level }) => {
    const count = result.points.filter((point) => rowAt(point, subject, level)?.missing === 'too few').length;
    return count === 0 ? [] : [`${levelName(level)} of ${counted(count, 'variant')}`];
  });
  const busy = all.filter(({ points }) => points.some(({ point }) => isSaturated(point)));
  const short = all.filter(({ points }) =>
    points.some(({ point }) => rowAt(point, subject, LEVELS[0]!.level)?.missing === 'too short'),
  );
  return frame(
    result,
    {
      title: finding(result),
      subtitle: [
        ...marksLegend(rows, 'Vertical strokes'),
        few.length > 0 && `There were too few operations to measure the ${listed(few)}.`,
        short.length > 0 &&
          `Runs are too short to measure latency with ${listed(short.slice(0, REPORTED_MAX).map(({ fullName }) => fullName))}.`,
        busy.length > 0 &&
          `Servers were saturated with ${listed(busy.slice(0, REPORTED_MAX).map(({ fullName }) => fullName))}.`,
        notDrawn(all.length - VARIANTS_MAX, 'more variant'),
      ],
    },
    dotPanel({
      rows,
      names: [...new Set(all.slice(0, VARIANTS_MAX).map(({ name }) => name))],
      statistic: 'latency_ms',
      x: valueScale(metricsIn(rows, 'latency_ms'), `${subjectName(subject)} (ms)`),
      axis: { title: variantTitle(result, axisOf(result)) },
      marks: {
        color: byName(
          'level',
          levels,
          null,
          drawn.map(({ color }) => color),
        ),
        shape: byName(
          'level',
          levels,
          null,
          drawn.map(({ shape }) => shape),
        ),
      },
    }),
  );
}
