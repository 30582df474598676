/** The dashboard leads the report of a run in which sessions are lost. */

import { expect, test } from 'vitest';
import { createRenderer } from '../../../reports/pages/render.js';
import { createExperiment } from '../../../src/experiment/experiment.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { layoutProblems, vegaLite } from '../../reports/charts/contract.js';
import { chooseCharts, stepsOf } from '../../support/charts.js';
import { CHAT } from '../../support/connections.js';
import { parsed } from '../../support/evaluated.js';
import { models } from '../../support/small-scenario.js';

test('it shows the connections per node and the connected sessions legibly', async () => {
  const read = parsed(
    `${CHAT}faults: [{ at: 4s, crash: gateways/1 }]\nexpect: [ mean(users.connected) > 99.9% ]`,
  );
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const experiment = createExperiment(read.scenario, models, {
    seeds: ['1'],
    version: 'test',
    file: 'test.yaml',
  });
  experiment.add(runOne(read.scenario, models, '1'));
  const { report } = experiment.conclude();
  const first = chooseCharts(report, undefined).drawn[0]!;
  expect(first.name).toBe('dashboard');
  const spec = first.spec(report);
  expect(vegaLite.safeParse(spec).error?.issues[0]).toBeUndefined();
  const svg = await (await createRenderer()).svg(first.name, spec);
  expect(layoutProblems(spec, svg)).toEqual([]);
  expect(report.dashboard!.panels[0]!.series[0]!.name).toBe('connected');
  const connections = stepsOf(report, 'gateways', 'connections');
  expect(connections.at(-1)!.value).toBeGreaterThan(connections.find(({ from_s }) => from_s >= 3)!.value!);
});
