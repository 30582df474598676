/** Charts an expectation's metric against its bound over the points of a sweep. */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { ExpectationResult } from '../../src/analysis/results/result.js';
import { counterpart } from '../../src/analysis/results/subject.js';
import type { SweepPoint, SweepResult } from '../../src/analysis/results/sweep.js';
import { type BarColumn, barChart, COLUMNS_MAX } from './bar-table.js';
import { sweptBound } from './expectation.js';
import { frame, notDrawn, stacked } from './frame.js';
import { whereText } from './load-text.js';
import { comparedExpectations, failsAt, hasVariantsOnly, outcomeText } from './sweep-outcomes.js';
import { populationName, subjectsOf } from './sweep-times.js';
import { cellsOf, curveOf, errorsOf, failureText, limitsOf, type RowAt } from './sweep-values.js';
import { axisOf, parameterTitle, type Variant, variantsOf, variantTitle } from './sweep-variants.js';
import { curvePanel } from './swept-panel.js';
import { capital, counted, listed, MAXIMUM_REPORTED, withUnit } from './text.js';
import { OKABE_ITO, SERIES } from './theme.js';
import { isFailure } from './unmeasured.js';

const ROWS_MAX = 30;

export const expectationByValue: Chart<SweepResult> = {
  name: 'expectation',
  title: 'Expectation',
  question: 'For which values does the expectation hold?',
  howToRead: () => 'The metric is drawn with its 95 % confidence interval. The dashed line is the bound.',
  needs: 'values of a bounded metric',
  applies: (result) =>
    violatedOf(result) !== undefined ||
    (sweptBound(result) !== undefined &&
      viewOf(result).metrics.some(({ at }) => result.points.some((point) => at(point)?.value != null))),
  finding,
  spec: (result) => ((axisOf(result)?.values.length ?? 0) > 1 ? curvesSpec(result) : tableSpec(result)),
};

/** Returns the main expectation of a sweep over variants, but only if that expectation has no metric. */
function violatedOf(result: SweepResult): ExpectationResult | undefined {
  const [subject] = hasVariantsOnly(result) ? comparedExpectations(result) : [];
  return subject?.metric === undefined ? subject : undefined;
}

function viewOf(result: SweepResult, subject = sweptBound(result)!) {
  const { name, unit, row } = subject.metric!;
  const own: RowAt = ({ expectations }) => {
    const { metric } = counterpart(subject, expectations) ?? {};
    return metric && { ...metric, ...metric.row, runs: 0 };
  };
  const { keyClass } = subjectsOf(result).find((each) => each.keyClass === row.operation) ?? {};
  const errors = {
    name: `error rate of ${populationName({ of: row.of, keyClass })}`,
    unit: 'ratio',
    at: errorsOf(row.of, keyClass),
  };
  const hasErrors = result.points.some((point) => errors.at(point) !== undefined);
  // Availability is shown as the error rate, because values near 100 % cannot be told apart.
  const metrics =
    hasErrors && row.metric === 'availability' && row.operation === 'all'
      ? [errors]
      : [
          { name, unit, at: own },
          ...(hasErrors && result.points.some((point) => isFailure(own(point)?.missing)) ? [errors] : []),
        ];
  const axis = axisOf(result);
  return {
    subject,
    own,
    metrics,
    variants: variantsOf(result, axis),
    axis: axis && axis.values.length > 1 ? axis : undefined,
  };
}

/** States where the bound fails, for example `lag(worker) < 2s fails at count ≤ 3`. */
function finding(result: SweepResult): string {
  const violated = violatedOf(result);
  if (violated !== undefined) {
    const all = variantsOf(result, axisOf(result));
    const names = all.flatMap(({ fullName, points }) =>
      failsAt(violated, points[0]!.point) ? fullName : [],
    );
    return `${violated.text} fails ${names.length <= 2 ? `with ${listed(names)}` : `in ${names.length} of ${all.length} variants`}`;
  }
  const { subject, own, variants, axis } = viewOf(result);
  const { points } = result;
  const verdictAt = ({ expectations }: SweepPoint) => counterpart(subject, expectations)?.verdict;
  const holding = points.filter((point) => verdictAt(point) === 'pass').length;
  const places = variants[0]!.points.map(({ x, point }) => ({ x, is: verdictAt(point) === 'fail' }));
  if (axis !== undefined && variants.length === 1 && places.some(({ is }) => is))
    return `${subject.text} fails ${whereText(axis.parameter, places)}`;
  const noun = axis === undefined ? 'variant' : 'point';
  const all = counted(points.length, noun);
  const every = holding === 2 ? `both ${noun}s` : `all ${all}`;
  const share = holding === points.length && holding > 1 ? every : `${holding} of ${all}`;
  const failure = axis === undefined ? failureText(variants, own) : undefined;
  return failure ?? `${subject.text} holds ${axis === undefined ? 'in' : 'at'} ${share}`;
}

function columnsOf(
  result: SweepResult,
  expectation: ExpectationResult,
  variants: readonly Variant[],
): BarColumn[] {
  if (expectation.metric !== undefined)
    return viewOf(result, expectation).metrics.map(({ name, at }) => ({
      heading: name.includes('(') ? name : capital(name),
      cells: cellsOf(variants, at),
    }));
  const cells = variants.map(({ points: [first] }) => ({
    value: null,
    text: outcomeText(expectation, first!.point),
    isViolation: failsAt(expectation, first!.point),
  }));
  return [{ heading: expectation.text, cells }];
}

/** One row per variant, and one column per expectation, so that the table shows the trade-off. */
function tableSpec(result: SweepResult): Spec {
  const all = variantsOf(result, axisOf(result));
  const variants = all.slice(0, ROWS_MAX);
  const compared = comparedExpectations(result);
  const columns = compared
    .flatMap((each) => columnsOf(result, each, variants))
    .filter(({ heading }, i, others) => others.findIndex((each) => each.heading === heading) === i)
    .slice(0, COLUMNS_MAX);
  const notes = [
    compared[0]?.metric?.maximum === true && MAXIMUM_REPORTED,
    notDrawn(all.length - variants.length, 'more variant'),
  ];
  return barChart(result, { title: finding(result), notes }, variants, columns);
}

function curvesSpec(result: SweepResult): Spec {
  const { subject, metrics, variants: all } = viewOf(result);
  const axis = axisOf(result)!;
  const variants = all.slice(0, SERIES.length);
  const names = variants.map(({ name }) => name);
  const title = finding(result);
  const notes = [
    subject.metric!.maximum && MAXIMUM_REPORTED,
    notDrawn(all.length - variants.length, 'more variant'),
  ];
  const panels = metrics.map(({ name, unit, at }, i) =>
    curvePanel({
      rows: variants.flatMap((variant) => curveOf(variant, at)),
      limits: limitsOf(result.points, at),
      names,
      legend: variantTitle(result, axis),
      title: i === 0 ? withUnit(name, unit) : 'error rate (%)',
      height: metrics.length === 1 ? 280 : [220, 85][i]!,
      isUnlabelled: i > 0,
      xs: axis.values,
      xUnit: axis.parameter.unit,
      xTitle: i === metrics.length - 1 ? parameterTitle(axis.parameter) : null,
      ...(metrics.length > 1 && { log: false }),
      ...(variants.length === 1 && {
        colors: [i === 0 ? OKABE_ITO.blue : OKABE_ITO.vermillion],
        places: variants[0]!.points.map(({ x, point }) => ({ x, missing: at(point)?.missing })),
      }),
    }),
  );
  return frame(result, { title, subtitle: [], notes }, stacked(panels));
}
