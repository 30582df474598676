/** Wraps functions of the public API so that they use the built-in model families by default. */
import { builtinFamilies as families } from '../../models/index.js';
import * as reports from '../../reports/pages/index.js';
import * as sweeps from '../../reports/pages/sweep-page.js';
import * as parser from '../scenario/parse.js';

export type ParseOptions = Omit<parser.ParseOptions, 'families'> &
  Partial<Pick<parser.ParseOptions, 'families'>>;

/** Parses a scenario. Never throws; problems are returned with their positions. */
export const parseScenario = (text: string, options: ParseOptions): parser.ParseResult =>
  parser.parseScenario(text, { families, ...options });

export const renderReport: typeof reports.renderReport = (data, options) =>
  reports.renderReport(data, { families, ...options });

export const renderSweep: typeof reports.renderSweep = (data, options) =>
  reports.renderSweep(data, { families, ...options });

export const sweepSummary: typeof sweeps.sweepSummary = (data, options) =>
  sweeps.sweepSummary(data, { families, ...options });
