import { composePage, summary } from '../../../reports/pages/run-page.js';
import { createExperiment } from '../../../src/experiment/experiment.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { scenarioWith } from '../../sim/spans/followed.js';
import { leadOf } from '../../support/blocks.js';
import { models } from '../../support/small-scenario.js';

export async function diagnose(seeds: readonly string[], ...parts: Parameters<typeof scenarioWith>) {
  const scenario = scenarioWith(...parts);
  const experiment = createExperiment(scenario, models, {
    seeds,
    version: '0',
    file: 'a.yaml',
    follow: 'system',
  });
  for (const seed of seeds) experiment.add(runOne(scenario, models, seed));
  const { report, record } = await experiment.concludeWithCause();
  const { findings, steps } = leadOf(composePage(report, { charts: [], missing: [] }));
  const lines: Record<string, string> = {};
  for (const { label, text } of [...findings, ...steps])
    lines[label] = `${lines[label] ?? ''} ${text}`.trim();
  const screen = summary(report, { width: 120, color: false });
  return { report, result: report.result, record, lines, screen };
}
