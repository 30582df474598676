/** The report of `stable` is about the trial that collapsed, and not about the healthy run of the file. */

import { expect, test } from 'vitest';
import { chooseCharts } from '../../../reports/charts/index.js';
import { composePage } from '../../../reports/pages/run-page.js';
import { createExperiment } from '../../../src/experiment/experiment.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { leadOf } from '../../support/blocks.js';
import { stepsOf } from '../../support/charts.js';
import { parsed } from '../../support/evaluated.js';
import { models } from '../../support/small-scenario.js';
import { RARE_COLLAPSE } from './designs.js';

async function reportOf(expectation: string) {
  const read = parsed(RARE_COLLAPSE, { duration: '40s', expect: `[ "${expectation}" ]` });
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const experiment = createExperiment(read.scenario, models, { seeds: ['1'], version: '0', file: 'a.yaml' });
  experiment.add(runOne(read.scenario, models, '1'));
  const { report } = await experiment.concludeWithCause();
  const [first] = chooseCharts(report, undefined, []).drawn;
  const lead = JSON.stringify(leadOf(composePage(report, { charts: [], missing: [] })));
  return { report, chart: JSON.stringify(first!.spec(report)), lead };
}

test('if stable fails, the first chart shows the collapse, and there is no warning about latency', async () => {
  const { report, chart, lead } = await reportOf('stable');
  const goodput = stepsOf(report, 'c', 'goodput');
  const before = goodput.filter(({ from_s }) => from_s < report.dashboard!.events[0]!.time_s);
  expect(before.reduce((sum, { value }) => sum + value!, 0) / before.length).toBeGreaterThan(5);
  expect(goodput.at(-1)!.value).toBeLessThan(2);
  expect(chart).toContain(`the trial with ${report.result.phases!.trial}`);
  expect(report.result.phases!.rows[0]!.values.at(-1)!.value).toBeGreaterThan(0.5);
  expect(lead).not.toContain('run too short');
});

test('a bound on the same design gets the chart of its own run, and no doubt beside its pass', async () => {
  const { chart, lead } = await reportOf('p50(c) < 10s');
  expect(chart).not.toContain('the trial');
  expect(lead).not.toMatch(/too short|rough/);
});
