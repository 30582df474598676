/** The charts of the core together with those of the built-in families. */

import { builtinFamilies } from '../../models/index.js';
import * as core from '../../reports/charts/index.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { createExperiment } from '../../src/experiment/experiment.js';
import { runOne } from '../../src/experiment/run-one.js';
import type { Scenario } from '../../src/scenario/scenario.js';
import { models } from './small-scenario.js';

export const charts = core.runCharts(builtinFamilies);
export const sweepCharts = core.sweepCharts(builtinFamilies);
export const chartNames = core.chartNames(builtinFamilies);
export const chooseCharts = (data: ReportData, requested: readonly string[] | undefined) =>
  core.chooseCharts(data, requested, builtinFamilies);

/** The experiment of one run with seed 1. */
export function concluded(scenario: Scenario, report = true) {
  const experiment = createExperiment(scenario, models, {
    seeds: ['1'],
    version: '0',
    file: 'a.yaml',
    report,
  });
  experiment.add(runOne(scenario, models, '1'));
  return experiment.conclude();
}

/** The steps of a series on the dashboard, whose label begins with `label`. */
export function stepsOf({ dashboard }: ReportData, of: string, label: string) {
  const all = dashboard!.panels.flatMap(({ series }) => series);
  const found = all.find((each) => each.of === of && each.label.startsWith(label));
  if (found === undefined)
    throw new Error(`the dashboard has only ${all.map((each) => `${each.of} ${each.label}`).join('; ')}`);
  return found.values.map((each, i) => ({ ...each, from_s: dashboard!.borders_s[i]! }));
}
