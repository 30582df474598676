/** Draws what clients see during a rare episode: their failures, and their longest latency. */

import { roughTime } from '../../src/analysis/format.js';
import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import { decidingEpisode } from '../../src/analysis/results/deciding-episode.js';
import type { TestedEpisode } from '../../src/analysis/results/follow-up.js';
import type { Result } from '../../src/analysis/results/result.js';
import { rareText } from '../follow-up-text.js';
import { highest, unitAxis } from './axes.js';
import { frame, stacked } from './frame.js';
import { capital } from './text.js';
import { INK, OKABE_ITO } from './theme.js';
import { plotWidth } from './width.js';

const PANEL_HEIGHT = 110;

const leadOf = ({ followUp }: Result): TestedEpisode | undefined =>
  [decidingEpisode(followUp), ...(followUp?.episodes ?? [])].find((each) => each?.windows.length);

export const rareEpisode: Chart = {
  name: 'rare-episode',
  title: 'Rare episode',
  question: 'What do clients see during a rare episode?',
  howToRead: () =>
    'The runs force the episode at the dashed line. Each step is a time window, and covers the operations of all clients that began in it.',
  needs: 'a rare episode that matters for an expectation',
  applies: ({ result }) => leadOf(result) !== undefined,
  spec({ result }) {
    const episode = leadOf(result)!;
    const { windows, name, lasts_s } = episode;
    const failed = windows.map(({ time_s, failed: share }) => ({ time_s, value: share }));
    const slowest = windows.map(({ time_s, slowest_ms }) => ({ time_s, value: slowest_ms }));
    const panels = [
      ...(failed.some(({ value }) => value > 0)
        ? [panel(failed, 'failed', 'ratio', OKABE_ITO.vermillion)]
        : []),
      panel(slowest, 'longest latency', 'ms', OKABE_ITO.blue),
    ];
    const followed = lasts_s === null && `The runs follow it for ${roughTime(windows.at(-1)!.time_s)}.`;
    const forced = name === 'collapse' && `A stall of ${episode.group} stands for that queue.`;
    return frame(
      result,
      { title: capital(rareText(episode)), subtitle: [forced, followed] },
      stacked(panels),
    );
  },
};

type Point = { readonly time_s: number; readonly value: number | null };

function panel(values: readonly Point[], name: string, unit: string, color: string): Spec {
  const domain = [values[0]!.time_s, values.at(-1)!.time_s];
  const top = 1.05 * highest(values.map(({ value }) => value ?? 0)) || 1;
  const x = {
    field: 'time_s',
    type: 'quantitative',
    scale: { domain, nice: false },
    title: 'time since the episode began (s)',
  };
  const y = { field: 'value', ...unitAxis([0, top], name, unit, PANEL_HEIGHT) };
  return {
    width: plotWidth(),
    height: PANEL_HEIGHT,
    layer: [
      { data: { values }, mark: { type: 'line', interpolate: 'step-after', color }, encoding: { x, y } },
      {
        data: { values: [{ time_s: 0 }] },
        mark: { type: 'rule', color: INK.text, strokeDash: [4, 3] },
        encoding: { x },
      },
    ],
  };
}
