/** The metric by which a sensitivity analysis ranks inputs, and how to read its value from runs. */

import { formatMissing } from '../../analysis/format.js';
import { measure, p99Of, type What } from '../../analysis/metrics/measure.js';
import type { Metrics } from '../../analysis/metrics/metrics.js';
import type { Answer } from '../../analysis/results/sensitivity.js';
import { boundedBy } from '../../scenario/expectations/bounded.js';
import type { Expectation } from '../../scenario/expectations/index.js';
import type { BoundedMetric } from '../../scenario/expectations/keyword.js';
import { evaluateMeasured, metricsIn } from '../../scenario/expectations/measured.js';
import { UNITS } from '../../scenario/expectations/units.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { RunSummary } from '../run/summary.js';
import { meanOverRuns } from './bounds/per-run.js';
import { qualifiersOf } from './bounds/pooled.js';

/** One run or several, with the expectations that were evaluated in them. */
export interface Runs {
  readonly expect: readonly Expectation[];
  readonly merged: Metrics;
  readonly each: readonly Pick<RunSummary, 'measures' | 'evaluations'>[];
}

export interface Metric extends Pick<BoundedMetric, 'name' | 'unit'> {
  /** Reads the metric's value from the runs, in the unit that results use. */
  read(runs: Runs): Pick<Answer, 'value' | 'text'> & { readonly hasTooFew?: boolean };
}

/**
 * The metric that the expectation bounds. If there is no expectation, the p99 latency of the first client group is
 * used.
 */
export function metricOf(expectation: Expectation | undefined, [client]: Scenario['clients']): Metric {
  const metric = expectation && boundedBy(expectation);
  if (expectation !== undefined && metric !== undefined)
    return expectation.kind === 'bound' && !metric.isMaximum
      ? ofMetrics(metric, expectation)
      : ofRuns(metric, expectation);
  if (client !== undefined)
    return ofMetrics({ name: `p99(${client.name})`, unit: 'duration' }, p99Of(client.name));
  return {
    name: 'the verdict (inputs cannot be ranked by a metric, because no expectation bounds one)',
    unit: 'count',
    read: () => ({ value: null, text: '' }),
  };
}

const NONE = { value: null, text: 'no value' };

/** Formats a value in the unit of results. */
export const textOf = (value: number, unit: Metric['unit']): string =>
  UNITS[unit].format(value * UNITS[unit].scale);

const answerOf = (value: number, unit: Metric['unit']) => ({
  value: value / UNITS[unit].scale,
  text: UNITS[unit].format(value),
});

const ofMetrics = ({ name, unit }: Pick<Metric, 'name' | 'unit'>, what: What): Metric => ({
  name,
  unit,
  read({ merged }) {
    const found = measure(merged, what);
    if (found.kind === 'measured') return answerOf(found.value, unit);
    return {
      value: null,
      text: formatMissing(qualifiersOf(found)) ?? NONE.text,
      hasTooFew: found.kind === 'too few',
    };
  },
});

const ofRuns = ({ name, unit }: BoundedMetric, expectation: Expectation): Metric => ({
  name,
  unit,
  read({ expect, each }) {
    const at = expect.findIndex((own) => boundedBy(own)?.name === name);
    const evaluations = each.flatMap((run) => run.evaluations[at] ?? []);
    const metric = boundedBy(expectation)!;
    const value =
      expectation.kind === 'measured' && !metric.isMaximum
        ? evaluateMeasured(
            expectation,
            metricsIn(
              expectation,
              each.flatMap((run) => run.measures),
            ),
          ).value
        : meanOverRuns(metric, evaluations);
    if (value === undefined) return NONE;
    return Number.isFinite(value) ? answerOf(value, unit) : { value: null, text: 'failed' };
  },
});
