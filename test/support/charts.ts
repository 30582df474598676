/** The charts of the core together with those of the built-in families. */
import { builtinFamilies } from '../../models/index.js';
import * as core from '../../reports/charts/index.js';
import type { ReportData } from '../../src/analysis/results/result.js';

export const charts = core.runCharts(builtinFamilies);
export const sweepCharts = core.sweepCharts(builtinFamilies);
export const chartNames = core.chartNames(builtinFamilies);
export const chooseCharts = (data: ReportData, requested: readonly string[] | undefined) =>
  core.chooseCharts(data, requested, builtinFamilies);
