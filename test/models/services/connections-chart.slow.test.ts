/** The chart of connections leads the report of a run in which sessions are lost. */
import { expect, test } from 'vitest';
import { createRenderer } from '../../../reports/pages/render.js';
import { createExperiment } from '../../../src/experiment/experiment.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { CHAT } from '../../experiment/connections.js';
import { layoutProblems, vegaLite } from '../../reports/charts/contract.js';
import { chooseCharts } from '../../support/charts.js';
import { parsed } from '../../support/evaluated.js';
import { models } from '../../support/small-scenario.js';

test('it shows each node and the disconnected sessions legibly', async () => {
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
  expect(first.name).toBe('connections-over-time');
  const spec = first.spec(report);
  expect(vegaLite.safeParse(spec).error?.issues[0]).toBeUndefined();
  const svg = await (await createRenderer()).svg(first.name, spec);
  expect(layoutProblems(spec, svg)).toEqual([]);
  for (const text of ['gateways/1', 'gateways/3', 'disconnected']) expect(svg).toContain(text);
});
