/**
 * A chart that compares the variants of a sweep by the data that a membership change moves, its duration, and its
 * effect on requests.
 */

import {
  axisOf,
  dotPanel,
  frame,
  metricsIn,
  notDrawn,
  number,
  shareAxis,
  valueScale,
  variantsAlone,
  variantTitle,
} from '../../../reports/charts/toolkit.js';
import type { Chart, Row, Spec, SweepPoint, SweepResult } from '../../../src/plugin.js';

const VARIANTS_MAX = 30;
const MOVED = 'moved';

/** The store's measures in the order of the panels, with axis titles. */
const PANELS = [
  [MOVED, 'keys that moved'],
  ['change', 'duration (ms)'],
  ['sent', 'KiB sent'],
  ['forwarded', 'requests forwarded'],
] as const;

export const moves: Chart<SweepResult> = {
  name: 'moves',
  title: 'Cost of a membership change',
  question: 'How much data does a membership change move, and how long does it take?',
  howToRead: () =>
    'Each row is one design. Further left is better: fewer keys move, the change finishes sooner, and fewer requests must be forwarded by a key’s previous owner. Bars show 95 % confidence intervals if there are enough runs.',
  needs: 'named variants in which the membership changes',
  applies: (result) => movedOf(result).length > 1,
  finding,
  spec,
};

const rowOf = ({ rows }: SweepPoint, measure: string): Row | undefined =>
  rows.find((row) => row.measured === measure && row.quantile === undefined && row.value !== null);

/** The share of moved keys for each variant that measured it, in ascending order. */
const movedOf = (result: SweepResult) =>
  variantsAlone(result)
    .flatMap(({ fullName, points }) =>
      points.flatMap(({ point }) => {
        const value = rowOf(point, MOVED)?.value;
        return value == null ? [] : [{ fullName, value }];
      }),
    )
    .sort((a, b) => a.value - b.value || (a.fullName < b.fullName ? -1 : 1));

/** Summarises the extremes, as in `9.8 % of the keys move with partitioner rendezvous, 83 % with partitioner modulo`. */
function finding(result: SweepResult): string {
  const moved = movedOf(result);
  const [least, most] = [moved[0]!, moved.at(-1)!];
  return `${number(100 * least.value)} % of the keys move with ${least.fullName}, ${number(100 * most.value)} % with ${most.fullName}`;
}

function spec(result: SweepResult): Spec {
  const all = variantsAlone(result);
  const drawn = all.slice(0, VARIANTS_MAX);
  const panels = PANELS.flatMap(([metric, title], i): Spec[] => {
    const rows = drawn.flatMap(({ name, points }) =>
      points.flatMap(({ point }) => {
        const { value, ciLow, ciHigh, unit } = rowOf(point, metric) ?? {};
        return value == null ? [] : [{ series: name, value, low: ciLow!, high: ciHigh!, unit: unit! }];
      }),
    );
    const x = rows[0]?.unit === 'ratio' ? shareAxis(title) : valueScale(metricsIn(rows), title, false);
    const axis = i === 0 ? { title: variantTitle(result, axisOf(result)) } : { labels: false };
    const names = drawn.map(({ name }) => name);
    return rows.length === 0 ? [] : [dotPanel({ rows, names, x, axis, width: 150 })];
  });
  return frame(
    result,
    { title: finding(result), subtitle: [notDrawn(all.length - drawn.length, 'more variant')] },
    { hconcat: panels },
  );
}
