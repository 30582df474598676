/** Verdicts and findings of runs whose load or faults change, and of backlogs that a model explains. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createExperiment } from '../../../../src/experiment/experiment.js';
import { changedSettings } from '../../../../src/experiment/hunt/changed-settings.js';
import { runOne } from '../../../../src/experiment/run-one.js';
import { parseScenario } from '../../../../src/host/builtin.js';
import { resourceAt, scenarioWith, station } from '../../../sim/spans/followed.js';
import { concluded, stepsOf } from '../../../support/charts.js';
import { models } from '../../../support/queues.js';

function scenarioOf(name: string, set: Record<string, string> = {}) {
  const file = `scenarios/${name}.yaml`;
  const settings = Object.entries(set).map(([path, value]) => ({ path, value }));
  const read = parseScenario(readFileSync(file, 'utf8'), {
    file,
    models,
    settings,
  });
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

/** The result of one run. */
function followed(scenario: ReturnType<typeof scenarioOf>) {
  const experiment = createExperiment(scenario, models, {
    seeds: ['1'],
    version: '0',
    file: 'a.yaml',
    follow: 'system',
  });
  experiment.add(runOne(scenario, models, '1'));
  return experiment.conclude().report.result;
}

test('failures that fill the end of a run with a load ramp fail the bound, and the latency panel has values', () => {
  const scenario = scenarioOf('outages/slack-2021', {
    duration: '5min',
    expect: '[ availability(peak) > 95% ]',
  });
  const { result, report } = concluded(scenario);
  expect(result.expectations[0]!.verdict).toBe('fail');
  const values = stepsOf(report, 'peak', 'p50')
    .filter(({ population }) => population > 0)
    .map(({ value }) => value);
  expect(values.filter((value) => value !== null).length).toBeGreaterThan(values.length / 4);
});

test('a queue that follows a load ramp is not a growing backlog', () => {
  const scenario = scenarioOf('outages/slack-2021', { 'nodes.autoscaler.params.min': '8' });
  const result = followed(scenario);
  expect(result).toMatchObject({ verdict: 'pass', steadiness: { kind: 'changing' } });
  expect(result.system!.nodes.some(({ resources }) => resources.some(({ queueMax }) => queueMax > 0))).toBe(
    true,
  );
});

test('the parameters that shrinking changed are listed with both values', () => {
  const [before, after] = ['7', '4'].map((min) =>
    scenarioOf('outages/slack-2021', { 'nodes.autoscaler.params.min': min }),
  );
  expect(changedSettings(before!, after!, models)).toEqual(['autoscaler.min from 7 to 4']);
  expect(changedSettings(before!, before!, models)).toEqual([]);
});

test('the time for which a node is down does not count as time with spare capacity', () => {
  const faults = [{ at: '3s', for: '5s', crash: 'a' }];
  const scenario = scenarioWith({ a: station({ service: '80ms' }) }, {}, { faults });
  expect(resourceAt(followed(scenario).system!, 'a', 'servers').utilisation).toBeCloseTo(0.8, 1);
});
