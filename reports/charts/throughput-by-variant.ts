/** Charts the outcomes of operations over time, in one small panel per variant and client group. */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { SweepResult } from '../../src/analysis/results/sweep.js';
import { groupedBy, sumOf } from '../../src/kernel/collect.js';
import { highest, timeAxis } from './axes.js';
import { frame, notDrawn } from './frame.js';
import { bars, highestRate } from './outcome-bars.js';
import { settingsText, varyingParameters } from './sweep-variants.js';
import { WIDTH } from './theme.js';
import { windowStep } from './windows.js';

const PANELS_MAX = 24;
/** The width of an axis and a gap. */
const MARGIN = 60;
const HOW_TO_READ =
  'Each panel is one design. The height is the number of operations that ended per second, stacked by the outcome of the last attempt.';

export const throughputByVariant: Chart<SweepResult> = {
  name: 'throughput-by-variant',
  title: 'Throughput by variant',
  question: 'Which design keeps serving requests, and which one recovers?',
  howToRead: () => HOW_TO_READ,
  needs: 'outcomes over time, which a sweep records only if this chart is listed under report',
  applies: ({ points }) => points.some(({ throughputOverTime = [] }) => throughputOverTime.length > 0),
  spec,
};

function spec(result: SweepResult): Spec {
  const varying = varyingParameters(result);
  const all = result.points.flatMap(({ at, throughputOverTime = [] }) =>
    [...groupedBy(throughputOverTime, ({ client }) => client)].map(([client, rows]) => ({
      at,
      client,
      rows,
    })),
  );
  const drawn = all.slice(0, PANELS_MAX);
  const byClient = groupedBy(drawn, ({ client }) => client);
  const columns = byClient.size > 1 ? Math.min(4, byClient.size) : drawn.length > 4 ? 3 : 2;
  const width = Math.floor((WIDTH + MARGIN) / columns) - MARGIN;
  const concat = drawn.map(({ at, client, rows }, i): Spec => {
    const step = windowStep(rows);
    const end = highest(rows.map(({ time_s }) => time_s)) + step;
    const axis = { title: i >= drawn.length - columns ? 'time (s)' : null, tickCount: 6, grid: false };
    const top = highest(byClient.get(client)!.map((panel) => highestRate(panel.rows)));
    const ended = sumOf(rows, (row) => row.rate_per_s);
    const succeeded = sumOf(rows, (row) => (row.outcome === 'ok' ? row.rate_per_s : 0));
    return {
      ...bars(
        rows,
        step,
        { ...timeAxis([0, end], 'from_s'), axis },
        i % columns === 0 ? 'per second' : '',
        top,
      ),
      title: {
        text: settingsText(result, varying, at),
        subtitle: `${client}: ${Math.floor(100 * (succeeded / (ended || 1)))} % succeeded`,
        offset: 4,
        limit: width + MARGIN / 2,
      },
      width,
      height: 100,
    };
  });
  const subtitle = [HOW_TO_READ, notDrawn(all.length - drawn.length, 'more panel')];
  return frame(result, { title: result.question ?? result.scenario, subtitle }, { columns, concat });
}
