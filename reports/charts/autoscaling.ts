/** Charts load, desired and ready nodes, and the service level over one time axis, for two designs. */

import type { Chart, Span, Spec } from '../../src/analysis/results/chart.js';
import type { GroupSize, SizeCourse } from '../../src/analysis/results/sizes.js';
import type { ComparisonResult } from '../../src/analysis/results/sweep.js';
import { greatest, joined, sumOf } from '../../src/kernel/collect.js';
import { highest, tidy, timeScale } from './axes.js';
import { frame } from './frame.js';
import { group } from './marks.js';
import { brief, counted, number, seconds, short } from './text.js';
import { FAILING, INK, LABEL_SIZE, OKABE_ITO, textWidth } from './theme.js';
import { lineOf, type Panel, windowPanels } from './windows.js';

const GROUPS_MAX = 3;
const GAP_LABEL_WIDTH = 56;

export const comparedAutoscaling: Chart<ComparisonResult> = {
  name: 'autoscaling',
  title: 'Autoscaling',
  question: 'Did the number of nodes keep up with the load?',
  howToRead: () =>
    'Each point is a mean over one time window and over the runs. The gap between the desired and the ready nodes is capacity that has not arrived yet. Red shading marks the windows in which a metric was above its dashed bound.',
  needs: 'groups that change size',
  applies: ({ a, b }) => a.sizeCourse !== undefined && b.sizeCourse !== undefined,
  spec(result) {
    const both = [result.a.sizeCourse!, result.b.sizeCourse!];
    const [inA, inB] = both.map((each) =>
      each.missed.length > 0 ? `for ${seconds(missedTime(each))}` : 'at no time',
    );
    const isBounded = both.every(({ metrics }) => metrics.some(({ bound }) => bound !== undefined));
    const sizes = [result.a, result.b].flatMap((side, i) =>
      (side.sizes ?? []).map((each) => `${'AB'[i]}: ${sizeText(each)}.`),
    );
    const panels = [
      ...loadIfAny(both),
      ...both.flatMap((each, i) => panelsOf(each, both, `${'AB'[i]}: `, 90)),
    ];
    const span: Span = [0, highest(both.map(({ duration_s }) => duration_s))];
    return frame(
      result,
      {
        title: isBounded
          ? `The SLO is missed ${inA} in A, and ${inB} in B`
          : 'Load and number of nodes in A and in B',
        subtitle: [sizes.join(' ')],
      },
      windowPanels(span, panels),
    );
  },
};

/** For example `api has 2 to 12 ready nodes, and 7.4 on average`. */
export function sizeText({ group: name, min, mean, peak, oscillation }: GroupSize): string {
  const average = number(Number(mean.toFixed(1)));
  if (oscillation !== undefined)
    return `${name} oscillates between ${oscillation.low} and ${oscillation.high} nodes with a period of ${seconds(oscillation.period_s, 0)}, and has ${average} ready on average`;
  return min === peak
    ? `${name} always has ${counted(peak, 'ready node')}`
    : `${name} has ${min} to ${peak} ready nodes, and ${average} on average`;
}

const missedTime = ({ missed }: SizeCourse): number => sumOf(missed, ({ from_s, to_s }) => to_s - from_s);

/** Labels the longest period in which a latency has no value, although requests were sent and answered. */
function gapLayers(
  { values, unanswered, step_s }: SizeCourse['metrics'][number],
  course: SizeCourse,
  width: number,
  height: number,
): Spec[] {
  const gaps = values.flatMap((value, i) =>
    value === null && !unanswered.includes(i) && course.load[Math.round((i * step_s) / course.step_s)]
      ? { from: i * step_s, to: (i + 1) * step_s }
      : [],
  );
  const longest = greatest(joined(gaps), ({ from, to }) => to - from);
  if (longest === undefined) return [];
  const margin = (course.duration_s * GAP_LABEL_WIDTH) / width / 2;
  const middle = Math.min(course.duration_s - margin, Math.max(margin, (longest.from + longest.to) / 2));
  return group([{ time_s: tidy(middle, 12) }], { x: timeScale([0, course.duration_s], 'time_s') }, [
    {
      mark: { type: 'text', text: ['too few', 'samples'], align: 'center', y: height - 24, color: INK.soft },
    },
  ]);
}

const shading = ({ missed, duration_s }: SizeCourse): Spec[] =>
  group(missed, { x: timeScale([0, duration_s], 'from_s'), x2: { field: 'to_s' } }, [
    { mark: { type: 'rect', color: FAILING, opacity: 0.1, stroke: null } },
  ]);

/** The load is that of the clients, so workers that only schedules feed have none. */
const loadIfAny = (all: readonly SizeCourse[]): Panel[] =>
  all.some(({ load }) => load.some(Boolean)) ? [loadPanel(all)] : [];

function loadPanel(all: readonly SizeCourse[]): Panel {
  const isSame = all.every(({ load }) => load.join() === all[0]!.load.join());
  const lines = (isSame ? all.slice(0, 1) : all).map(({ step_s, load }, i) =>
    lineOf('AB'[i]!, i === 0 ? INK.soft : OKABE_ITO.sky, step_s, load),
  );
  return {
    title: 'requests/s',
    unit: '1/s',
    height: 70,
    lines,
  };
}

/** The panels of one design. They have the same scales as those of the other designs in `all`. */
function panelsOf(course: SizeCourse, all: readonly SizeCourse[], prefix: string, height: number): Panel[] {
  const upTo = (values: readonly (number | null | undefined)[], most = Infinity): Span => [
    0,
    Math.min(most, tidy(1.15 * highest(values.map((each) => each ?? 0)), 3) || 1),
  ];
  const sizes = course.groups.slice(0, GROUPS_MAX).map(({ name, desired, ready }, i): Panel => {
    const alike = all.flatMap(({ groups }) => groups.filter((each) => each.name === name));
    return {
      title: `${prefix}${short(name, 10)}`,
      unit: 'count',
      height: i === 0 ? height : 60,
      lines: [
        { ...lineOf('ready', OKABE_ITO.green, course.step_s, ready), isFilled: true },
        lineOf('desired', OKABE_ITO.orange, course.step_s, desired),
      ],
      domain: upTo(alike.flatMap((each) => [...each.desired, ...each.ready])),
      behind: () => shading(course),
    };
  });
  const metrics = course.metrics.map((metric): Panel => {
    const { name, of, unit, step_s, values, unanswered, bound } = metric;
    const alike = all.flatMap((each) => each.metrics.filter((other) => other.name === name));
    const isErrors = unit === 'ratio';
    const failed = unanswered.map((i) => tidy(i * step_s, 12));
    const span: Span = [0, course.duration_s];
    return {
      title: `${prefix}${isErrors ? 'errors' : name.replace(/\(.*| of .*/, '')}`,
      unit,
      height: isErrors ? 60 : height,
      lines: [
        { ...lineOf(of ?? name, isErrors ? FAILING : OKABE_ITO.blue, step_s, values), isFilled: isErrors },
      ],
      isNamed: of !== undefined,
      domain: upTo(
        alike.flatMap((each) => [...each.values, 1.2 * (each.bound ?? 0)]),
        isErrors ? 1 : Infinity,
      ),
      bounds: bound === undefined ? [] : [{ value: bound, label: `SLO ${brief(tidy(bound), unit)}` }],
      behind: (width) => [
        ...shading(course),
        ...unansweredLayers(failed, step_s, span, width),
        ...(unit === 'ms' ? gapLayers(metric, course, width, height) : []),
      ],
    };
  });
  return [...sizes, ...metrics];
}

/** Marks the windows without a latency by a red bar along the top of the panel, and labels the longest stretch. */
function unansweredLayers(times: readonly number[], step: number, span: Span, width: number): Spec[] {
  const windows = times
    .toSorted((a, b) => a - b)
    .map((from) => ({ from, to: tidy(Math.min(span[1], from + step), 12) }));
  const rows = joined(windows).map(({ from, to }) => ({ from_s: from, to_s: to, label: 'requests fail' }));
  const longest = rows.toSorted((a, b) => b.to_s - b.from_s - (a.to_s - a.from_s)).slice(0, 1);
  const x = timeScale(span, 'from_s');
  const room = (width * (span[1] - (longest[0]?.from_s ?? 0))) / (span[1] - span[0]);
  const dx = Math.min(3, Math.floor(room - textWidth('requests fail', LABEL_SIZE)));
  const text = { type: 'text', align: 'left', baseline: 'top', y: 8, dx };
  return [
    ...group(rows, { x, x2: { field: 'to_s' } }, [
      { mark: { type: 'rect', color: FAILING, stroke: null, y: 0, y2: 5 } },
    ]),
    ...group(longest, { x, text: { field: 'label' } }, [{ mark: { ...text, color: FAILING } }]),
  ];
}
