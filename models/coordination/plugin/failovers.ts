/** Charts the failover time and the false failovers of an election against a swept parameter, such as the lease. */
import {
  axisOf,
  curveOf,
  curvePanel,
  frame,
  meanOfMeasure,
  measuredText,
  notDrawn,
  parameterTitle,
  SERIES,
  stacked,
  valuesAt,
  variantsOf,
  variantTitle,
} from '../../../reports/charts/toolkit.js';
import type { Chart, Spec, SweepResult } from '../../../src/plugin.js';

const failover = meanOfMeasure('failover');
const falseFailovers = meanOfMeasure('false-failovers');

export const failovers: Chart<SweepResult> = {
  name: 'failovers',
  title: 'Failovers',
  question: 'How long does a failover take, and how often is a live leader replaced?',
  howToRead: () =>
    'Lower is better in both panels. A failover is false if the old leader had not crashed or shut down.',
  needs: 'a swept number, and a leader election with failovers',
  applies: (result) =>
    (axisOf(result)?.values.length ?? 0) > 1 &&
    result.points.some((point) => failover(point) && falseFailovers(point)),
  finding,
  spec,
};

function finding(result: SweepResult): string {
  const axis = axisOf(result)!;
  const variants = variantsOf(result, axis).slice(0, 1);
  const course = (at: typeof failover, text: (value: number) => string) => {
    const values = axis.values.flatMap((x) => valuesAt(variants, at, x)).map(({ value }) => text(value));
    const [first = 'not measured', last = first] = [values[0], values.at(-1)];
    return first === last ? `is ${first}` : `goes from ${first} to ${last}`;
  };
  const times = course(failover, (ms) => measuredText(ms / 1000, 's'));
  const counts = course(falseFailovers, (count) => measuredText(count, 'count'));
  const variant = variants[0]!.fullName && ` with ${variants[0]!.fullName}`;
  return `As ${axis.parameter.label} grows${variant}, the mean failover time ${times}, and the number of false failovers ${counts}`;
}

function spec(result: SweepResult): Spec {
  const axis = axisOf(result)!;
  const all = variantsOf(result, axis);
  const variants = all.slice(0, SERIES.length);
  const panel = (at: typeof failover, heading: string, title: string, xTitle: string | null) =>
    curvePanel({
      rows: variants.flatMap((variant) => curveOf(variant, at)),
      names: variants.map(({ name }) => name),
      legend: variantTitle(result, axis),
      heading,
      title,
      xTitle,
      height: 140,
      xs: axis.values,
      xUnit: axis.parameter.unit,
    });
  const panels = [
    panel(failover, 'Mean failover time', 'ms', null),
    panel(falseFailovers, 'False failovers', 'per run', parameterTitle(axis.parameter)),
  ];
  const notes = [notDrawn(all.length - variants.length, 'more variant')];
  return frame(result, { title: finding(result), subtitle: [], notes }, stacked(panels, 'shared'));
}
