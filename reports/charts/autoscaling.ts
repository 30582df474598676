/** Charts load, desired and ready nodes, and the service level over one time axis, for one design or for two. */

import type { Chart, Span, Spec } from '../../src/analysis/results/chart.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import type { GroupSize, SizeCourse } from '../../src/analysis/results/sizes.js';
import type { ComparisonResult } from '../../src/analysis/results/sweep.js';
import { greatest, joined, sumOf } from '../../src/kernel/collect.js';
import { highest, tidy, timeScale } from './axes.js';
import { frame, notDrawn, runFrame } from './frame.js';
import { unansweredLayers } from './latency-over-time.js';
import { group } from './marks.js';
import { brief, counted, number, seconds, short } from './text.js';
import { FAILING, INK, OKABE_ITO } from './theme.js';
import { boundsOf, verdictTitle } from './verdicts.js';
import { lineOf, type Panel, windowPanels } from './windows.js';

const GROUPS_MAX = 3;
const GAP_LABEL_WIDTH = 56;

const COMMON = {
  name: 'autoscaling',
  title: 'Autoscaling',
  question: 'Did the number of nodes keep up with the load?',
  howToRead: () =>
    'Each point is a mean over one time window and over the runs. The gap between the desired and the ready nodes is capacity that has not arrived yet. Red shading marks the windows in which a metric was above its dashed bound.',
  needs: 'groups that change size',
};

export const autoscaling: Chart = {
  ...COMMON,
  applies: ({ sizeCourse }) => sizeCourse !== undefined,
  spec(data) {
    const { sizeCourse: course, result } = data;
    const span: Span = [0, course!.duration_s];
    const [lead] = boundsOf(data);
    const sizes = result.sizes!.map(sizeText);
    const isAboutLead = lead !== undefined && (lead.verdict === 'fail' || isDrawnIn(data, lead.text));
    return runFrame(
      data,
      {
        title: isAboutLead ? verdictTitle(lead) : sizes[0]!,
        subtitle: [missedText(course!), ...sizes.slice(isAboutLead ? 0 : 1).map((text) => `${text}.`)],
        notes: [notDrawn(course!.groups.length - GROUPS_MAX, 'more group')],
        span,
      },
      windowPanels(data, span, [...loadIfAny([course!]), ...panelsOf(course!, [course!], '', 110)]),
    );
  },
};

export const comparedAutoscaling: Chart<ComparisonResult> = {
  ...COMMON,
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
      windowPanels({ result, detail: { faults: [] } }, span, panels),
    );
  },
};

/** Whether the chart draws the bound of this expectation. */
export const isDrawnIn = ({ sizeCourse }: ReportData, text: string | undefined): boolean =>
  sizeCourse?.metrics.some(({ expectation }) => expectation !== undefined && expectation === text) === true;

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

function missedText(course: SizeCourse): string | false {
  const [first, second] = course.missed;
  if (first === undefined) return false;
  return second === undefined
    ? `The SLO is missed in the shaded period, from ${seconds(first.from_s)} to ${seconds(first.to_s)}.`
    : `The SLO is missed in the shaded periods, for ${seconds(missedTime(course))} in total.`;
}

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

export function loadPanel(all: readonly SizeCourse[]): Panel {
  const isSame = all.every(({ load }) => load.join() === all[0]!.load.join());
  const lines = (isSame ? all.slice(0, 1) : all).map(({ step_s, load }, i) =>
    lineOf('AB'[i]!, i === 0 ? INK.soft : OKABE_ITO.sky, step_s, load),
  );
  return {
    title: 'requests/s',
    unit: '1/s',
    height: 70,
    lines,
    behind: () => (all.length > 1 ? [] : shading(all[0]!)),
  };
}

/** The panels of one design. They have the same scales as those of the other designs in `all`. */
export function panelsOf(
  course: SizeCourse,
  all: readonly SizeCourse[],
  prefix: string,
  height: number,
): Panel[] {
  const upTo = (values: readonly (number | null | undefined)[], most = Infinity): Span => [
    0,
    Math.min(most, tidy(1.15 * highest(values.map((each) => each ?? 0)), 3) || 1),
  ];
  const sizes = course.groups.slice(0, GROUPS_MAX).map(({ name, desired, ready }, i): Panel => {
    const alike = all.flatMap(({ groups }) => groups.filter((each) => each.name === name));
    return {
      title: prefix || i > 0 ? `${prefix}${short(name, 10)}` : `nodes of ${short(name, 9)}`,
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
      title: `${prefix}${isErrors ? 'errors' : prefix ? name.replace(/\(.*| of .*/, '') : short(name, 18)}`,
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
      bounds:
        bound === undefined
          ? []
          : [
              {
                metric: { bound, unit, better: 'lower' },
                series: { span, during: 'always' },
                label: `SLO ${brief(tidy(bound), unit)}`,
              },
            ],
      behind: (width) => [
        ...shading(course),
        ...unansweredLayers(failed, step_s, span, width),
        ...(unit === 'ms' ? gapLayers(metric, course, width, height) : []),
      ],
    };
  });
  return [...sizes, ...metrics];
}
