/** Draws the chart of `foretell limit`: the capacity curve, and the goodput around a trigger. */

import { formatRatio } from '../../src/analysis/format.js';
import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { LimitResult, Resource } from '../../src/analysis/results/limit.js';
import type { TrialResult } from '../../src/analysis/results/stability.js';
import { isBottleneck } from '../advice-text.js';
import { highest, metricsUpTo, timeAxis } from './axes.js';
import { fitTitle, frame, sentences, stacked } from './frame.js';
import { busiestText, detailTexts, limitFinding, resourceName } from './limit-text.js';
import { group } from './marks.js';
import { atPixels, pixelOn, textsAt } from './pixels.js';
import { searchPanels } from './search-panel.js';
import { loadText } from './search-text.js';
import { bottleneckTexts, lastSteps, metricName, sizing, sizingHeadline, sloText } from './sizing.js';
import { collapseOf, outcomeText, stabilityFinding, triggerName } from './stability-text.js';
import { INK, OKABE_ITO } from './theme.js';
import { isForPhone, plotWidth } from './width.js';

const RESOURCES_MAX = 3;
const HEIGHT = 84;
const RESOURCES_WIDTH = 170;
const GAP = 18;
const ROW = 30;

export const limit: Chart<LimitResult> = {
  name: 'limit',
  title: 'Limit',
  question:
    'How much load does the design sustain, what is the bottleneck, and does it recover from a short trigger?',
  howToRead: (result) =>
    sentences(
      sizing.howToRead(result),
      shownTrials(result).length > 0 &&
        'Around a trigger, which is shaded, the dashed line is the offered load. The filled area is the goodput: the operations that succeeded, counted when they ended. The red line is the rate of failed operations. The time to recover also covers backlogs, which are not drawn.',
    ),
  needs: sizing.needs,
  applies: sizing.applies,
  finding: limitFinding,
  spec,
};

function spec(result: LimitResult): Spec {
  const lead = collapseOf(result)
    ? stabilityFinding(result)
    : (bottleneckTexts(result)[0] ?? busiestText(result, `Busiest${atAnswer(result)}`));
  const isBusiestLead = !collapseOf(result) && bottleneckTexts(result).length === 0;
  const below = [...trialPanels(result), ...(result.curve?.length ? [] : resourcePanel(result))];
  const search = searchPanels(
    result,
    lastSteps(result),
    metricName(result),
    below.length > 0 || result.curve ? 150 : 280,
  );
  return frame(
    result,
    {
      title: result.parameter.path === 'load' ? titleOf(result) : sizingHeadline(result),
      subtitle: [lead !== undefined && `${lead}.`],
      notes: [stabilityFinding(result) ?? [], ...detailTexts(result)]
        .flat()
        .flatMap((text) =>
          text === lead || (isBusiestLead && text === busiestText(result)) ? [] : [`${text}.`],
        ),
    },
    stacked([
      ...search,
      ...(below.length > 0 ? [{ [isForPhone() ? 'vconcat' : 'hconcat']: below, spacing: GAP }] : []),
    ]),
  );
}

/** Utilisations are those at the highest load that passes, which can be far below the estimate of the limit. */
const atAnswer = (result: LimitResult): string =>
  result.answer && result.parameter.path === 'load' ? ` at ${loadText(result, result.answer.number)}` : '';

/** The confirmed bottleneck comes first, because it need not be the busiest resource. */
function resourcePanel(result: LimitResult): Spec[] {
  const { resources, bottleneck = [], hasTimedFaults } = result;
  const isBeside = shownTrials(result).length > 0 && !isForPhone();
  const confirmed = (isBottleneck(bottleneck) ? bottleneck : []).flatMap(
    (factor) =>
      resources.find(
        ({ group, resource }) => group === factor.group && resource === (factor.resource ?? resource),
      ) ?? [],
  );
  const rows = [...new Set([...confirmed, ...resources])].slice(0, RESOURCES_MAX);
  const colorOf = (row: Resource) => (confirmed.includes(row) ? OKABE_ITO.vermillion : OKABE_ITO.blue);
  if (rows.length === 0) return [];
  const width = isBeside ? RESOURCES_WIDTH : plotWidth();
  const bar = (i: number, share: number) => ({
    x: 0,
    x2: Math.round(share * width),
    y: i * ROW + 16,
    y2: i * ROW + 24,
  });
  const layer = [
    ...atPixels(
      rows.map((_, i) => bar(i, 1)),
      { type: 'rect', color: INK.grid },
    ),
    ...atPixels(
      rows.map((row, i) => ({ ...bar(i, row.utilisation), color: colorOf(row) })),
      { type: 'rect' },
    ),
    ...textsAt(
      rows.map((each, i) => ({ text: resourceName(each), x: 0, y: i * ROW + 7 })),
      { limit: width - 48 },
    ),
    ...textsAt(
      rows.map((each, i) => ({ text: formatRatio(each.utilisation), x: width, y: i * ROW + 7 })),
      { align: 'right' },
    ),
  ];
  const title = {
    text: `Utilisation${atAnswer(result)}`,
    subtitle: `${hasTimedFaults ? 'peak' : 'mean'}${confirmed.length > 0 ? '; red: bottleneck' : ''}`,
    subtitlePadding: 3,
  };
  return [
    {
      title,
      width,
      height: isBeside ? HEIGHT : ROW * rows.length,
      view: { stroke: null },
      layer,
    },
  ];
}

const SEVERITY = ['recovers', 'drains', 'unknown', 'collapses'];

/** The two triggers with the worst outcomes. Beside a curve, only those from which the system does not recover. */
const shownTrials = ({ stability, curve }: LimitResult): readonly TrialResult[] =>
  (stability?.trials ?? [])
    .filter(({ outcome }) => !curve || outcome === 'collapses')
    .toSorted((a, b) => SEVERITY.indexOf(b.outcome) - SEVERITY.indexOf(a.outcome) || b.within_s - a.within_s)
    .slice(0, 2);

/** One panel for each trigger, with the offered load and the goodput over time. */
function trialPanels(result: LimitResult): Spec[] {
  const { resources } = result;
  const trials = shownTrials(result);
  const room = plotWidth() - (resources.length > 0 && !result.curve?.length ? RESOURCES_WIDTH + GAP : 0);
  const width = isForPhone() ? plotWidth() : Math.floor((room + GAP) / trials.length) - GAP;
  // The key needs room above the usual load.
  const top = highest(
    trials.flatMap(({ windows }) => [
      ...windows.map((each) => each.offered_per_s),
      2.2 * (windows.at(-1)?.offered_per_s ?? 0),
    ]),
  );
  const hasFailures = trials.some(({ windows }) => windows.some((each) => each.failed_per_s > 0));
  return trials.map((trial, i) => {
    const { windows, from_s, size_s } = trial;
    const hasAxis = i === 0 || isForPhone();
    const encoding = {
      x: timeAxis([windows[0]?.time_s ?? 0, windows.at(-1)?.time_s || 1], 'time_s', 'time', 4),
      y: {
        ...metricsUpTo(top, null),
        axis: { title: hasAxis ? 'per s' : null, labels: hasAxis, ticks: hasAxis, tickCount: 3 },
      },
    };
    const step = { interpolate: 'step-after' };
    const key = [
      { text: 'offered', x: width - 4, y: 9, color: INK.text },
      { text: 'goodput', x: width - 4, y: 23, color: OKABE_ITO.blue },
      ...(hasFailures ? [{ text: 'failed', x: width - 4, y: 37, color: OKABE_ITO.vermillion }] : []),
    ];
    const [from, to] = [from_s, from_s + size_s].map((time) => pixelOn(encoding.x, time, width));
    const layer = [
      ...atPixels([{ x: from!, x2: Math.max(to!, from! + 1), y: 0, y2: HEIGHT }], {
        type: 'rect',
        color: INK.band,
        opacity: 0.12,
      }),
      ...group(windows, encoding, [
        {
          mark: { type: 'area', ...step, color: OKABE_ITO.blue, opacity: 0.5 },
          encoding: { y: { field: 'good_per_s' } },
        },
        hasFailures && {
          mark: { type: 'line', ...step, color: OKABE_ITO.vermillion, strokeWidth: 1.5 },
          encoding: { y: { field: 'failed_per_s' } },
        },
        {
          mark: { type: 'line', ...step, color: INK.text, strokeDash: [3, 2], strokeWidth: 1.2 },
          encoding: { y: { field: 'offered_per_s' } },
        },
      ]),
      ...textsAt(i === 0 ? key : [], { align: 'right' }),
    ];
    const title = {
      text: triggerName(trial),
      subtitle: outcomeText(trial),
      limit: width,
      subtitlePadding: 3,
    };
    return { title, width, height: HEIGHT, layer };
  });
}

/** A title that does not fit would displace the bottleneck from the line below it. */
function titleOf(result: LimitResult): string {
  const finding = limitFinding(result, `with ${sloText(result)}`);
  return fitTitle(finding).rest || (result.requirements && !result.surviving)
    ? limitFinding(result, 'within its SLO')
    : finding;
}
