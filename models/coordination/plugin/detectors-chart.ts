/** A chart that compares failure detectors over a swept parameter, by their speed, their mistakes and their cost. */
import {
  axisOf,
  curveOf,
  curvePanel,
  frame,
  limitsOf,
  meanOfMeasure,
  measuredText,
  notDrawn,
  parameterTitle,
  quantity,
  SERIES,
  stacked,
  variantsOf,
  variantTitle,
} from '../../../reports/charts/toolkit.js';
import type { Chart, Spec, SweepResult } from '../../../src/plugin.js';

/** The measure, the heading and the axis title of each panel. */
const PANELS = [
  ['false-positives', 'False positives', 'per run'],
  ['detection', 'Detection time: from the failure to the first verdict', 'ms'],
  ['dissemination', 'Dissemination time: from the first verdict to the last', 'ms'],
  ['message-rate', 'Messages per node', 'per second'],
] as const;

export const detectorsChart: Chart<SweepResult> = {
  name: 'failure-detectors',
  title: 'Failure detectors',
  question: 'How fast is each failure detector, how often is it wrong, and what does it cost?',
  howToRead: () =>
    'Each line is one variant, and lower is better in every panel. A short detection time is useful only if there are few false positives.',
  needs: 'a membership model with a failure, and a swept number such as the packet loss',
  applies: (result) => (axisOf(result)?.values.length ?? 0) > 1 && endsOf(result).length > 0,
  finding,
  spec,
};

/** The variants at the last value of the axis, with the fewest false positives first. */
function endsOf(result: SweepResult) {
  const axis = axisOf(result)!;
  return variantsOf(result, axis)
    .flatMap(({ name, points }) => {
      const point = points.find(({ x }) => x === axis.values.at(-1))?.point;
      const [mistakes, time] = PANELS.map(([measure]) => point && meanOfMeasure(measure)(point)?.value);
      return mistakes == null || time == null ? [] : [{ name, mistakes, time }];
    })
    .sort((a, b) => a.mistakes - b.mistakes || a.time - b.time);
}

function finding(result: SweepResult): string {
  const { parameter, values } = axisOf(result)!;
  const [best, ...others] = endsOf(result);
  const at = `At ${parameter.label} = ${quantity(values.at(-1)!, parameter.unit ?? 'count')}`;
  const subject = others.length === 0 ? 'the detector' : best!.name;
  const own = `${subject} has ${measuredText(best!.mistakes, 'count')} false positives per run and a detection time of ${measuredText(best!.time, 'ms')}`;
  const worst = others.at(-1);
  return worst === undefined || worst.mistakes === best!.mistakes
    ? `${at}, ${own}`
    : `${at}, ${own}; ${worst.name} has ${measuredText(worst.mistakes, 'count')} false positives`;
}

function spec(result: SweepResult): Spec {
  const axis = axisOf(result)!;
  const all = variantsOf(result, axis);
  const variants = all.slice(0, SERIES.length);
  const drawn = PANELS.map(([measure, heading, title]) => ({
    heading,
    title,
    limits: limitsOf(result.points, meanOfMeasure(measure)),
    rows: variants.flatMap((variant) => curveOf(variant, meanOfMeasure(measure))),
  })).filter(({ rows }) => rows.some(({ value }) => value));
  const panels = drawn.map((panel, i) =>
    curvePanel({
      ...panel,
      names: variants.map(({ name }) => name),
      legend: variantTitle(result, axis),
      height: 80,
      log: false,
      xs: axis.values,
      xUnit: axis.parameter.unit,
      xTitle: i === drawn.length - 1 ? parameterTitle(axis.parameter) : null,
    }),
  );
  const notes = [notDrawn(all.length - variants.length, 'more variant')];
  return frame(result, { title: finding(result), subtitle: [], notes }, stacked(panels, 'shared'));
}
