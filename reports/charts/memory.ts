/** Charts the memory of node groups over time, with their limits and the kills. */

import { formatBytes, MEBIBYTE } from '../../src/analysis/format.js';
import { killsText, leakText } from '../../src/analysis/pod-text.js';
import type { Chart, Span, Spec } from '../../src/analysis/results/chart.js';
import type { PodUse } from '../../src/analysis/results/pods.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { tidy, timeScale } from './axes.js';
import { notDrawn, runFrame } from './frame.js';
import { group } from './marks.js';
import { counted, seconds, short } from './text.js';
import { FAILING, OKABE_ITO } from './theme.js';
import { lineOf, type Panel, windowPanels } from './windows.js';

const GROUPS_MAX = 3;

type Use = PodUse & Required<Pick<PodUse, 'memory'>>;

/** The groups with kills come first. */
const usesIn = ({ result: { pods = [] } }: ReportData): readonly Use[] =>
  pods.filter((use): use is Use => use.memory !== undefined).toSorted((a, b) => b.killCount - a.killCount);

export const memory: Chart = {
  name: 'memory',
  title: 'Memory',
  question: 'Do the nodes stay within their memory limit?',
  howToRead: (data) =>
    `The lines show the most memory that one node used in each time window, and the mean of the running nodes. They have gaps while no node runs.${usesIn(data)[0]!.killCount > 0 ? ' Each red line marks a process that was killed or crashed.' : ''}`,
  needs: 'groups with runtime.memory',
  applies: (data) => usesIn(data).length > 0,
  finding: (data) => findingOf(usesIn(data)[0]!),
  spec(data) {
    const uses = usesIn(data);
    const first = uses[0]!;
    const span: Span = [0, data.detail.duration_s];
    const { length } = data.result.seeds;
    const seeds = [...new Set(uses.slice(0, GROUPS_MAX).map(({ seed }) => seed))].join(', ');
    return runFrame(
      data,
      {
        title: findingOf(first),
        subtitle: [
          first.killCount > 0 && killsText(first),
          first.memory.leak !== undefined && `${leakText(first.memory.leak)}.`,
        ],
        notes: [
          notDrawn(uses.length - GROUPS_MAX, 'more group'),
          length > 1 && `Each panel shows one of ${length} runs (seed ${seeds}).`,
        ],
        span,
      },
      windowPanels(
        data,
        span,
        uses.slice(0, GROUPS_MAX).map((use) => panelOf(use, span, uses.length === 1 ? 220 : 120)),
      ),
    );
  },
};

function findingOf({ group: name, kills, memory: { peak_bytes, limit_bytes } }: Use): string {
  const [first] = kills.filter(({ cause }) => cause !== 'defect');
  if (first !== undefined) {
    const nodes = new Set(kills.flatMap(({ node, cause }) => (cause === 'defect' ? [] : node))).size;
    return `${counted(nodes, 'node')} of ${name} run${nodes === 1 ? 's' : ''} out of memory, from ${seconds(first.time_s, 1)} on`;
  }
  const limit = limit_bytes === null ? '' : ` of its ${formatBytes(limit_bytes)}`;
  return `A node of ${name} uses at most ${formatBytes(peak_bytes)}${limit}`;
}

function panelOf({ group: name, kills, memory: own }: Use, span: Span, height: number): Panel {
  const { step_s: step, peaks, means, limit_bytes } = own;
  const inMebibytes = (label: string, color: string, values: typeof peaks) =>
    lineOf(
      label,
      color,
      step,
      values.map((bytes) => bytes && tidy(bytes / MEBIBYTE, 5)),
    );
  const marks = (): Spec[] =>
    group(
      kills.map(({ time_s }) => ({ time_s })),
      { x: timeScale(span, 'time_s') },
      [{ mark: { type: 'rule', color: FAILING, opacity: 0.5 } }],
    );
  return {
    title: `${short(name, 12)} (MiB)`,
    unit: 'count',
    height,
    lines: [inMebibytes('fullest node', OKABE_ITO.blue, peaks), inMebibytes('mean', OKABE_ITO.sky, means)],
    bounds:
      limit_bytes === null
        ? []
        : [
            {
              metric: { bound: limit_bytes / MEBIBYTE, unit: 'MiB', better: 'lower' },
              series: { span, during: 'always' },
              label: `limit ${formatBytes(limit_bytes)}`,
            },
          ],
    behind: marks,
  };
}
