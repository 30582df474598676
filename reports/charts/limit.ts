/** Draws the chart of `foretell limit`: the search, the utilisation at the limit, and the goodput under overload. */
import { formatRatio } from '../../src/analysis/format.js';
import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { LimitResult } from '../../src/analysis/results/limit.js';
import { highest, metricsUpTo, nameAxis, shareAxis, timeAxis } from './axes.js';
import { byName, frame, sentences, stacked } from './frame.js';
import { afterText, detailTexts, limitFinding, loadText, resourceName } from './limit-text.js';
import { group } from './marks.js';
import { GROWING_REPORTED, isGrowing, searchPanel, sizing } from './sizing.js';
import { INK, OKABE_ITO, WIDTH } from './theme.js';

const RESOURCES_MAX = 5;

export const limit: Chart<LimitResult> = {
  name: 'limit',
  title: 'Limit',
  question:
    'How much load does the design sustain, what is the bottleneck, and does it recover from an overload?',
  howToRead: (result) =>
    sentences(
      sizing.howToRead(result),
      result.resources.length > 0 && 'The bars show the utilisation of each resource at the chosen value.',
      result.overloads.length > 0 &&
        'At the bottom, the gap between a dashed and a solid line is the operations that failed or exceeded the latency bound.',
    ),
  needs: sizing.needs,
  applies: sizing.applies,
  finding: limitFinding,
  spec: (result) =>
    frame(
      result,
      {
        title: limitFinding(result),
        subtitle: [],
        notes: [
          ...detailTexts(result).map((text) => `${text}.`),
          ...(result.steps.some(isGrowing) ? [GROWING_REPORTED] : []),
        ],
      },
      stacked([searchPanel(result, 220), ...resourcePanel(result), ...overloadPanel(result)]),
    ),
};

function resourcePanel({ resources }: LimitResult): Spec[] {
  const rows = resources.slice(0, RESOURCES_MAX).map((each) => ({
    name: `${resourceName(each)}: ${formatRatio(each.utilisation)}`,
    utilisation: each.utilisation,
  }));
  if (rows.length === 0) return [];
  const y = {
    ...nameAxis(
      'name',
      rows.map(({ name }) => name),
    ),
    axis: null,
  };
  const layer = group(rows, { y }, [
    {
      mark: { type: 'bar', color: OKABE_ITO.blue, opacity: 0.3 },
      encoding: { x: { ...shareAxis('utilisation'), field: 'utilisation' } },
    },
    {
      mark: { type: 'text', align: 'left', fontSize: 12, color: INK.text },
      encoding: { x: { value: 6 }, text: { field: 'name' } },
    },
  ]);
  return [{ title: 'Resources at the limit', width: WIDTH, height: 26 * rows.length, layer }];
}

function overloadPanel(result: LimitResult): Spec[] {
  const { overloads } = result;
  if (overloads.length === 0) return [];
  const names = overloads.map(
    (each) => `${each.factor} × (${loadText(result, each.load)}): ${afterText(each)}`,
  );
  const rows = overloads.flatMap(({ windows }, i) =>
    windows.map((window) => ({ ...window, peak: names[i]! })),
  );
  const encoding = {
    x: timeAxis([0, rows.at(-1)!.time_s], 'time_s'),
    y: metricsUpTo(highest(rows.map((row) => row.offered_per_s)), 'operations (per s)'),
    color: byName('peak', names, null, [OKABE_ITO.blue, OKABE_ITO.vermillion]),
  };
  const line = { type: 'line', interpolate: 'step-after' };
  const layer = group(rows, encoding, [
    { mark: { ...line, strokeDash: [4, 3], strokeWidth: 1.2 }, encoding: { y: { field: 'offered_per_s' } } },
    { mark: line, encoding: { y: { field: 'good_per_s' } } },
  ]);
  return [{ title: 'Overload: offered load (dashed) and goodput (solid)', width: WIDTH, height: 190, layer }];
}
