/** The two charts that compare the options of a file: latency against load, and latency by percentile. */

import type { Chart, Span, Spec } from '../../src/analysis/results/chart.js';
import type { Latency, Limit, OptionsResult } from '../../src/analysis/results/options.js';
import { log } from '../../src/kernel/math.js';
import { capacityFinding, isChecked, latencyName, loadText, tailFinding } from '../option-text.js';
import { highest, inTimeUnit, tidy, valueScale } from './axes.js';
import { frame, notDrawn, sentences } from './frame.js';
import { nines, oneIn } from './latency-percentiles.js';
import { lineLabels, widthBefore } from './line-labels.js';
import { group, type Row } from './marks.js';
import { brief, quantileName, shortNames } from './text.js';
import { INK, SERIES } from './theme.js';

const HEIGHT = 270;
const NAME_MAX = 26;
/** Further options repeat the colours, with dashes. */
const DASH = [6, 3];

interface Line {
  readonly name: string;
  readonly color: string;
  readonly isDashed: boolean;
  readonly latency: Latency;
  readonly limit: Limit | undefined;
}

/** The options whose latency is that of the same operations as the first one's. Each has the same colour in both charts. */
function linesOf({ variants }: OptionsResult): Line[] {
  const names = shortNames(
    variants.map(({ text }) => text),
    NAME_MAX,
  );
  const all = variants.flatMap(({ latency, limit }, i) =>
    isChecked(latency)
      ? {
          name: names[i]!,
          color: SERIES[i % SERIES.length]!,
          isDashed: i >= SERIES.length,
          latency,
          limit: isChecked(limit) ? limit : undefined,
        }
      : [],
  );
  return all.filter(({ latency }) => latencyName(latency) === latencyName(all[0]!.latency));
}

const loadRows = ({ limit }: Line): Row[] =>
  (limit?.curve ?? []).flatMap(({ load, latency_ms }) => (latency_ms === null ? [] : { load, latency_ms }));

const tailRows = ({ latency }: Line): Row[] =>
  latency.places[0]!.percentiles.flatMap(({ quantile, value }) =>
    value === null || quantile < 0.5 ? [] : { one_in: oneIn(quantile), latency_ms: value },
  );

const drawnOf = (result: OptionsResult, rowsOf: (line: Line) => Row[]) =>
  linesOf(result)
    .map((line) => ({ ...line, rows: rowsOf(line) }))
    .filter(({ rows }) => rows.length > 1);

type Drawn = ReturnType<typeof drawnOf>;

const capacity: Chart<OptionsResult> = {
  name: 'options-capacity',
  title: 'Capacity of the options',
  question: 'How much load does each option sustain?',
  howToRead: () =>
    'Each line is an option without faults. It ends where requests fail or a backlog grows. A triangle on the axis marks its load limit.',
  needs: 'options with a load limit',
  applies: (result) => drawnOf(result, loadRows).length > 0,
  spec(result) {
    const lines = drawnOf(result, loadRows);
    const { latency, limit } = lines[0]!;
    const { stated, unit } = limit!;
    const limits = lines.flatMap(({ limit, color }) =>
      limit!.held === null ? [] : { load: limit!.held, color },
    );
    const loads = [...lines.flatMap(({ rows }) => rows), ...limits].map(({ load }) => load as number);
    const x = {
      field: 'load',
      type: 'quantitative',
      scale: { domain: [0, tidy(1.04 * highest([stated, ...loads]))], nice: false },
      axis: { title: unit === 'count' ? 'clients' : 'load (per s)', tickCount: 7 },
    };
    const { y, width, layer } = panelOf(lines, x, `${quantileName(latency.quantile)} latency`);
    const planned = {
      type: 'text',
      text: `planned: ${loadText(limit!, stated)}`,
      y: 8,
      dx: 4,
      align: 'left',
    };
    const triangle = { type: 'point', shape: 'triangle-up', size: 130, filled: true, opacity: 1 };
    const marks = [
      ...group([{ load: stated }], { x }, [
        { mark: { type: 'rule', color: INK.line, strokeDash: [2, 3] } },
        { mark: { ...planned, color: INK.soft } },
      ]),
      ...boundLayers(latency, y),
      // Each triangle stands a little higher, because limits are often equal.
      ...limits.flatMap(({ load, color }, i) =>
        group([{ load }], { x }, [{ mark: { ...triangle, color, y: HEIGHT - 6 - 5 * i } }]),
      ),
    ];
    return frame(
      result,
      {
        title: capacityFinding(result) ?? 'No tested load meets the bounds with any option',
        subtitle: [`${latencyName(latency)}, without faults. Triangles mark the limits.`],
        notes: [
          hasPlaces(lines) && 'The places of an elected leader take turns over the runs of a load.',
          notDrawn(result.variants.length - lines.length, 'option'),
        ],
      },
      { width, height: HEIGHT, layer: [...marks, ...layer] },
    );
  },
};

const tail: Chart<OptionsResult> = {
  name: 'options-tail',
  title: 'Tail latency of the options',
  question: 'How slow are the slowest operations of each option?',
  howToRead: () =>
    'At p99, one operation in a hundred is slower than the plotted latency. A line ends where its runs have too few operations, or where they fail.',
  needs: 'options with successful operations',
  applies: (result) => drawnOf(result, tailRows).length > 0,
  spec(result) {
    const lines = drawnOf(result, tailRows);
    const { latency } = lines[0]!;
    const x = nines(lines.flatMap(({ rows }) => rows.map(({ one_in }) => one_in as number)));
    const { y, width, layer } = panelOf(lines, x, 'latency');
    return frame(
      result,
      {
        title: tailFinding(result) ?? `Latency of ${latency.subject}`,
        subtitle: [
          sentences(
            'At the planned load, without faults.',
            hasPlaces(lines) && 'An elected leader is in its slowest place.',
          ),
        ],
        notes: [notDrawn(result.variants.length - lines.length, 'option')],
      },
      { width, height: HEIGHT, layer: [...boundLayers(latency, y), ...layer] },
    );
  },
};

export const optionCharts: readonly Chart<OptionsResult>[] = [capacity, tail];

const hasPlaces = (lines: Drawn): boolean => lines.some(({ latency }) => latency.places.length > 1);

/** The lines with their names, on a logarithmic axis of latency that includes the bound. */
function panelOf(lines: Drawn, x: Spec, title: string) {
  const values = lines.flatMap(({ rows }) => rows.map(({ latency_ms }) => latency_ms as number));
  const { bound_ms } = lines[0]!.latency;
  const y = inTimeUnit(valueScale([...values, ...(bound_ms ? [1.15 * bound_ms] : [])], title, true));
  const [low, high] = ((y.scale as Spec).domain as unknown as Span).map((end) => log(Math.max(end, 1e-9)));
  const top = (value: number) => (HEIGHT * (high! - log(Math.max(value, 1e-9)))) / (high! - low!);
  const width = widthBefore(lines.map(({ name }) => name));
  const layer = [
    ...lines.flatMap(({ rows, color, isDashed }, i) =>
      group(rows, { x, y: { ...y, field: 'latency_ms' } }, [
        // Options often have the same values, so each line is thinner than those below it.
        {
          mark: {
            type: 'line',
            color,
            strokeWidth: 4 - (2.5 * i) / lines.length,
            ...(isDashed && { strokeDash: DASH }),
          },
        },
      ]),
    ),
    ...lineLabels(
      lines.map(({ name, color, rows }) => ({ name, color, y: top(rows.at(-1)!.latency_ms as number) })),
      width,
      HEIGHT,
    ),
  ];
  return { y, width, layer };
}

function boundLayers({ bound_ms, quantile }: Latency, y: Spec): Spec[] {
  if (bound_ms === undefined) return [];
  const text = `bound on ${quantileName(quantile)}: ${brief(bound_ms, 'ms')}`;
  return group([{ bound_ms }], { y: { ...y, field: 'bound_ms' } }, [
    { mark: { type: 'rule', color: INK.text, strokeDash: [5, 3] } },
    { mark: { type: 'text', text, x: 4, dy: -8, align: 'left', color: INK.text } },
  ]);
}
