/** Charts a cache's hit ratio against a swept number, with one curve per eviction policy and one panel per variant. */

import {
  axisOf,
  curvePanel,
  frame,
  listed,
  marksLegend,
  notDrawn,
  parameterTitle,
  SERIES,
  settingsText,
  stacked,
  variantsOf,
  varyingParameters,
} from '../../../reports/charts/toolkit.js';
import type { Chart, SweepResult } from '../../../src/plugin.js';

const PANELS_MAX = 6;

export const hitRatio: Chart<SweepResult> = {
  name: 'hit-ratio',
  title: 'Hit ratio by policy',
  question: 'Which eviction policy serves the most reads from the cache?',
  howToRead: () =>
    'Each line is one policy, and higher is better. Where a line is flat, the parameter on the x axis has no effect.',
  needs: 'hit ratios of a cache for several policies and sizes',
  applies: (result) => rowsOf(result).length > 0,
  finding: findingOf,
  spec(result) {
    const rows = rowsOf(result);
    const { parameter, values: xs } = axisOf(result)!;
    const [panels, policies] = [namesIn(rows, 'panel'), namesIn(rows, 'series')];
    const names = policies.slice(0, SERIES.length);
    const subtitle = [
      ...marksLegend(rows, 'Dashed', 'Shaded'),
      notDrawn(panels.length - PANELS_MAX, 'more panel'),
      notDrawn(policies.length - names.length, 'more curve'),
    ];
    const drawn = panels.slice(0, PANELS_MAX).map((heading) =>
      curvePanel({
        rows: rows.filter(({ panel, series }) => panel === heading && names.includes(series)),
        ...{ names, legend: 'policy', title: 'hit ratio (%)', log: false, height: 200 },
        ...(panels.length > 1 && { heading }),
        ...{ xs, xTitle: parameterTitle(parameter), xUnit: parameter.unit },
      }),
    );
    return frame(result, { title: findingOf(result), subtitle }, stacked(drawn, 'shared'));
  },
};

/** Hit ratios in percent, for the cache whose eviction policy is swept. */
function rowsOf(result: SweepResult) {
  const axis = axisOf(result);
  const others = varyingParameters(result).filter((i) => i !== axis?.index);
  const policy = others.find((i) => result.parameters[i]!.path.endsWith('.params.eviction'));
  if (axis === undefined || policy === undefined) return [];
  const cache = result.parameters[policy]!.path.split('.')[1];
  const rest = others.filter((i) => i !== policy);
  return variantsOf(result, axis)
    .flatMap(({ points }) => points)
    .flatMap(({ x, point: { at, rows } }) => {
      const hit = rows.find(({ measured, of }) => measured === 'hit' && of === cache);
      if (hit?.value == null) return [];
      const [low, high] = [hit.ciLow && 100 * hit.ciLow, hit.ciHigh && 100 * hit.ciHigh];
      const [panel, series] = [settingsText(result, rest, at), settingsText(result, [policy], at)];
      return [{ panel, series, x, value: 100 * hit.value, low, high }];
    });
}

const namesIn = (rows: ReturnType<typeof rowsOf>, column: 'panel' | 'series'): string[] => [
  ...new Set(rows.map((row) => row[column])),
];

function findingOf(result: SweepResult): string {
  const rows = rowsOf(result);
  const best = namesIn(rows, 'panel')
    .slice(0, PANELS_MAX)
    .map((panel) => {
      const sum = (policy: string) =>
        rows.reduce(
          (total, row) => total + (row.panel === panel && row.series === policy ? row.value : 0),
          0,
        );
      const [first] = namesIn(rows, 'series').sort((a, b) => sum(b) - sum(a));
      return panel === '' ? first! : `${first} for ${panel}`;
    });
  return `Highest mean hit ratio: ${listed(best)}`;
}
