/** Charts a cache's hit ratio against a swept number, with one curve per eviction policy and one panel per variant. */

import {
  axisOf,
  curvePanel,
  frame,
  has,
  limitsOf,
  notDrawn,
  parameterTitle,
  SERIES,
  settingsText,
  variantsOf,
  varyingParameters,
  WIDTH,
} from '../../../reports/charts/toolkit.js';
import type { Chart, SweepResult } from '../../../src/plugin.js';

const PANELS_MAX = 6;
/** The width of a vertical axis and the gap beside it. */
const AXIS = 52;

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
    const drawn = panels.slice(0, PANELS_MAX);
    const columns = drawn.length === 4 ? 2 : Math.min(3, drawn.length);
    const hitAt = ({ rows }: SweepResult['points'][number]) =>
      rows.find(({ measured }) => measured === 'hit');
    const concat = drawn.map((heading, i) =>
      curvePanel({
        rows: rows.filter(({ panel, series }) => panel === heading && names.includes(series)),
        limits: limitsOf(result.points, hitAt),
        names,
        legend: null,
        title: i % columns === 0 ? 'hit ratio (%)' : '',
        log: false,
        xs,
        xTitle: i >= drawn.length - columns ? parameterTitle(parameter) : null,
        xUnit: parameter.unit,
        height: drawn.length > 3 ? 115 : 230,
        ...(drawn.length > 1 && {
          heading,
          width: Math.floor((WIDTH + AXIS) / columns) - AXIS,
          hasLegend: true,
        }),
      }),
    );
    const notes = [
      has(rows, 'low') && 'The bands are 95 % confidence intervals.',
      notDrawn(panels.length - PANELS_MAX, 'more panel'),
      notDrawn(policies.length - names.length, 'more curve'),
    ];
    const body = { columns, concat, spacing: 12 };
    return frame(result, { title: findingOf(result), subtitle: [], notes }, body);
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
      return namesIn(rows, 'series').sort((a, b) => sum(b) - sum(a))[0]!;
    });
  const wins = (policy: string) => best.filter((each) => each === policy).length;
  const [first] = best.toSorted((a, b) => wins(b) - wins(a));
  if (wins(first!) === 1 && best.length > 1)
    return `Each of the ${best.length} variants has a different best policy`;
  return `${first} has the highest mean hit ratio${best.length > 1 ? ` in ${wins(first!)} of ${best.length} variants` : ''}`;
}
