/** Compares stampede protections by fetches, waiting reads, and the load on the store. */

import {
  frame,
  highest,
  metricsUpTo,
  nameAxis,
  notDrawn,
  number,
  OKABE_ITO,
  seconds,
  windowStep,
} from '../../../reports/charts/toolkit.js';
import type { FamilyChart, Spec, SweepResult } from '../../../src/plugin.js';
import { sumOf } from '../../../src/plugin.js';
import { cacheData } from './cache-data.js';
import { cachesOf, measuredOf, type Variant } from './cache-over-time.js';

const VARIANTS_MAX = 30;
const HOW_TO_READ =
  'Each row is one design, and shorter bars are better. A read counts as waiting if it fetches the value itself or waits for another fetch. Values are means over the runs and exclude the warm-up.';

export const stampedes: FamilyChart<SweepResult> = {
  name: 'stampedes',
  dataset: cacheData,
  title: 'Stampedes',
  question:
    'How many fetches does each design cause, how many reads wait, and how high is the load on the store?',
  howToRead: () => HOW_TO_READ,
  needs: 'cache metrics over time (list this chart under "report" in the scenario to record them)',
  applies: (result) => cachesOf(result).length > 1,
  spec,
};

function metricsOf(variant: Variant) {
  const windows = measuredOf(variant);
  const waits = sumOf(windows, ({ reads, hits }) => reads - hits);
  return {
    fetches: sumOf(windows, ({ fetches }) => fetches),
    waits,
    wait: waits === 0 ? 0 : sumOf(windows, ({ waited_ms }) => waited_ms) / waits,
    load: variant.storePeak ?? highest(windows.map(({ fetches }) => fetches)),
  };
}

function spec(result: SweepResult): Spec {
  const all = cachesOf(result);
  const drawn = all.slice(0, VARIANTS_MAX);
  const { store, windows } = drawn[0]!;
  const panels = [
    ['fetches', 'Fetches', 'in a run'],
    ['waits', 'Reads that waited', 'in a run'],
    ['wait', 'Mean waiting time', 'ms'],
    [
      'load',
      `Peak load on ${store ?? 'the store'}`,
      `${store === undefined ? 'fetches' : 'concurrent requests'}, worst ${seconds(windowStep(windows))}`,
    ],
  ] as const;
  const names = drawn.map(({ name }) => name);
  const hconcat = panels.map(([metric, text, subtitle], i): Spec => {
    const values = drawn.map((variant) => metricsOf(variant)[metric]);
    return {
      title: { text, subtitle, frame: 'group' },
      width: 160,
      height: 30 * names.length,
      data: { values: values.map((value, j) => ({ name: names[j]!, value, label: number(value) })) },
      encoding: {
        x: { ...metricsUpTo(highest(values), null, 1.45), field: 'value', axis: null },
        y: nameAxis('name', names, { title: null, labels: i === 0, grid: false }),
      },
      layer: [
        { mark: { type: 'bar', color: OKABE_ITO.blue, height: 16 } },
        { mark: { type: 'text', align: 'left', dx: 4 }, encoding: { text: { field: 'label' } } },
      ],
    };
  });
  const subtitle = [HOW_TO_READ, notDrawn(all.length - drawn.length, 'more design')];
  return frame(result, { title: result.question ?? stampedes.question, subtitle }, { hconcat });
}
