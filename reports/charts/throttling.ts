/** Charts how often a CPU limit stops the nodes of a group, beside the share of the limit that they use. */

import type { Chart, Span } from '../../src/analysis/results/chart.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { notDrawn, runFrame } from './frame.js';
import { wholePercent } from './system/labels.js';
import { short } from './text.js';
import { OKABE_ITO } from './theme.js';
import { lineOf, type Panel, windowPanels } from './windows.js';

const GROUPS_MAX = 3;

/** The throttled groups, the most affected first. */
const throttledIn = ({ diagram }: ReportData) =>
  (diagram?.groups ?? [])
    .flatMap(({ name, throttled }) => (throttled?.shares.length ? { name, ...throttled } : []))
    .sort((a, b) => b.share - a.share);

type Throttled = ReturnType<typeof throttledIn>[number];

export const throttling: Chart = {
  name: 'throttling',
  title: 'CPU throttling',
  question: 'How often does the CPU limit stop the nodes?',
  howToRead: () =>
    'A node that has used its quota is stopped until the next period of 100 ms. A short burst of work is enough for that, so a node can be throttled often although it uses little of its limit on average. Values include the warm-up.',
  needs: 'groups that reach their CPU limit',
  applies: (data) => throttledIn(data).length > 0,
  finding: (data) => findingOf(throttledIn(data)[0]!),
  spec(data) {
    const all = throttledIn(data);
    const span: Span = [0, data.detail.duration_s];
    const height = all.length === 1 ? 220 : 120;
    return runFrame(
      data,
      {
        title: findingOf(all[0]!),
        subtitle: ['Values are from one run. Only periods of 100 ms in which a node has work are counted.'],
        notes: [notDrawn(all.length - GROUPS_MAX, 'more group')],
        span,
      },
      windowPanels(
        data,
        span,
        all.slice(0, GROUPS_MAX).map((each) => panelOf(each, data.diagram!.step_s, height)),
      ),
    );
  },
};

const findingOf = ({ name, share, utilisation }: Throttled): string =>
  `${name} uses ${wholePercent(utilisation)} of its CPU limit, and is throttled in ${wholePercent(share)} of the periods`;

function panelOf({ name, shares, utilisations }: Throttled, step: number, height: number): Panel {
  return {
    title: short(name, 20),
    unit: 'ratio',
    height,
    lines: [
      lineOf('CPU limit used', OKABE_ITO.blue, step, utilisations),
      lineOf('periods throttled', OKABE_ITO.vermillion, step, shares),
    ],
  };
}
