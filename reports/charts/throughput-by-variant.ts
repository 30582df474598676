/** Charts the outcomes of operations over time, in one small panel per variant and client group. */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { SweepResult } from '../../src/analysis/results/sweep.js';
import { sumOf } from '../../src/kernel/collect.js';
import { highest, timeAxis } from './axes.js';
import { frame, notDrawn } from './frame.js';
import { group } from './marks.js';
import { bars, highestRate } from './outcome-bars.js';
import { limitsOf, measuredText, rangeText } from './sweep-values.js';
import { settingsInSentence, settingsText, varyingParameters } from './sweep-variants.js';
import { wrap } from './text.js';
import { isForPhone, plotWidth } from './width.js';
import { windowStep } from './windows.js';

const PANELS_MAX = 24;
const GAP = 16;

export const throughputByVariant: Chart<SweepResult> = {
  name: 'throughput-by-variant',
  title: 'Throughput by variant',
  question: 'Which design keeps serving requests, and which one recovers?',
  howToRead: () =>
    'Each panel is one design. The height is the number of operations that ended per second, stacked by the outcome of the last attempt.',
  needs:
    'outcomes over time, which a sweep records only if it expects a recovery or this chart is listed under report',
  applies: (result) => panelsOf(result).length > 0,
  finding,
  spec,
};

/** One panel per point and client group. The error rate covers the whole run, so a guard must not have stopped it. */
const panelsOf = ({ points }: SweepResult) =>
  points
    .filter(({ reasons }) => reasons.every(({ kind }) => kind !== 'guard'))
    .flatMap((point) =>
      [...Map.groupBy(point.throughputOverTime ?? [], ({ client }) => client)].map(([client, rows]) => {
        const failed = sumOf(rows, (row) => (row.outcome === 'ok' ? 0 : row.rate_per_s));
        return { point, client, rows, errors: failed / (sumOf(rows, (row) => row.rate_per_s) || 1) };
      }),
    );

/** Compares the error rates of the client group for which they differ most. */
function finding(result: SweepResult): string {
  const varying = varyingParameters(result);
  const spread = (all: readonly { errors: number }[]) =>
    highest(all.map(({ errors }) => errors)) + highest(all.map(({ errors }) => 1 - errors));
  const [client, own] = [...Map.groupBy(panelsOf(result), (panel) => panel.client)].sort(
    (a, b) => spread(b[1]) - spread(a[1]),
  )[0]!;
  const values = own.map(({ point, errors }) => ({
    name: settingsInSentence(result, varying, point.at),
    value: rounded(errors),
  }));
  return `The error rate of ${client} ${rangeText(values, 'ratio')}`;
}

const rounded = (share: number): number => Number(share.toPrecision(share < 0.99 ? 2 : 4));

function spec(result: SweepResult): Spec {
  const varying = varyingParameters(result);
  const all = panelsOf(result);
  const drawn = all.slice(0, PANELS_MAX);
  const byClient = Map.groupBy(drawn, ({ client }) => client);
  const isByClient = byClient.size > 1;
  const onPage = isByClient ? Math.min(4, byClient.size) : drawn.length > 9 ? 4 : drawn.length > 4 ? 3 : 2;
  const columns = isForPhone() ? 2 : onPage;
  // Client groups have their own scales, so each of their panels needs room for an axis.
  const gap = isByClient ? 50 : GAP;
  const width = Math.floor((plotWidth() + gap) / columns) - gap;
  const height = Math.max(52, Math.min(110, Math.floor(330 / Math.ceil(drawn.length / columns)) - 45));
  const concat = drawn.map(({ point, client, rows, errors }, i): Spec => {
    const step = windowStep(rows);
    const isLast = i >= drawn.length - columns;
    const axis = { title: isLast ? 'time (s)' : null, labels: isLast, tickCount: 4, grid: false };
    const x = { ...timeAxis([0, highest(rows.map(({ time_s }) => time_s)) + step], 'from_s'), axis };
    const limits = limitsOf([point], (at) =>
      at.rows.find((row) => row.metric === 'throughput' && row.of === client && row.operation === 'all'),
    );
    const top = highest([
      ...byClient.get(client)!.map((panel) => highestRate(panel.rows)),
      ...limits.map(({ y }) => y),
    ]);
    const own = bars(rows, step, x, '', top);
    const encoding = own.encoding as { readonly y: Spec };
    const labels = isByClient || i % columns === 0;
    const y = {
      ...encoding.y,
      axis: { title: i % columns === 0 ? 'per s' : null, labels, ticks: labels, tickCount: 3 },
    };
    const lines = wrap(settingsText(result, varying, point.at), Math.floor((width + gap - 8) / 7.4));
    return {
      title: {
        text: isByClient ? lines.join(' ') : lines.slice(0, 2),
        subtitle: `${isByClient ? `${client}: ` : ''}${measuredText(rounded(errors), 'ratio')} errors`,
        offset: 3,
        subtitlePadding: 2,
        limit: width + gap - 6,
      },
      width,
      height,
      layer: [
        { ...own, encoding: { ...encoding, y } },
        ...group(limits, { y: { field: 'y', type: 'quantitative' } }, [
          { mark: { type: 'rule', style: 'bound' } },
        ]),
      ],
    };
  });
  const bounded = limitsOf(result.points, (at) =>
    at.rows.find((row) => row.metric === 'throughput' && row.operation === 'all'),
  );
  const subtitle = [bounded.length > 0 && `The dashed line is the bound of ${bounded[0]!.label}.`];
  const notes = [notDrawn(all.length - drawn.length, 'more panel')];
  return frame(
    result,
    { title: finding(result), subtitle, notes },
    { columns, spacing: { column: isByClient ? 10 : GAP - 4, row: 10 }, concat },
  );
}
