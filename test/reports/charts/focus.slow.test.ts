/** The overview, the system diagram and the utilisation chart are about the same period and the same nodes. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { focusOf, meanIn, saturationsOf, windowsDuring } from '../../../reports/charts/focus.js';
import { stationsOverTime } from '../../../reports/charts/stations-over-time.js';
import { shownDiagram } from '../../../reports/charts/system/focused.js';
import { sceneOf } from '../../../reports/charts/system/scene.js';
import type { ReportData } from '../../../src/analysis/results/result.js';
import { createExperiment } from '../../../src/experiment/experiment.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { parseScenario } from '../../../src/host/builtin.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { scenarioWith, service, station } from '../../sim/spans/followed.js';
import { once } from '../../support/once.js';
import { models } from '../../support/small-scenario.js';
import { rowsIn, titleOf } from './contract.js';

function reportOf(scenario: Scenario): ReportData {
  const options = { seeds: ['1'], version: '0', file: 'test.yaml', follow: 'system' } as const;
  const experiment = createExperiment(scenario, models, options);
  experiment.add(runOne(scenario, models, '1'));
  return experiment.conclude().report;
}

const sceneIn = (data: ReportData) => sceneOf(shownDiagram(data)!);
const boxOf = (data: ReportData, group: string) => sceneIn(data).nodes.find(({ name }) => name === group)!;

/** The mean of a line in the utilisation panel during the focus. */
function charted(data: ReportData, series: string): number {
  const [from, to] = focusOf(data)!.period ?? [0, Infinity];
  const [panel] = stationsOverTime.spec(data).vconcat as unknown[];
  const values = rowsIn<{ series: string; time_s: number; value: number }>(panel, 'series')
    .filter((row) => row.series === series && row.time_s > from && row.time_s < to)
    .map(({ value }) => value);
  return meanIn(values, [0, Infinity]);
}

/** Checks that text, diagram and chart give the same node and the same utilisation, and returns the focus. */
function agreedFocus(data: ReportData) {
  const { period, subject } = focusOf(data)!;
  const { group, resource, node, utilisation } = subject!;
  const box = boxOf(data, group);
  const texts = [
    saturationsOf(data.result)[0]!.text,
    box.texts.map(({ text }) => text).join(' '),
    titleOf(stationsOverTime.spec(data)),
  ];
  for (const text of texts) {
    expect(text).toContain(node);
    expect(text).toContain(`${Math.round(100 * utilisation!)} %`);
  }
  expect(box.bar!.utilisation).toBe(utilisation);
  // The windows of the chart are coarser than the period.
  expect(charted(data, `${node} ${resource}`)).toBeCloseTo(utilisation!, 1);
  return { period: period!, ...subject! };
}

describe('the example of the README', () => {
  const report = once(() => {
    const text = readFileSync('scenarios/designs/web-stack.yaml', 'utf8').replace('600ms', '100ms');
    const parsed = parseScenario(text, { file: 'web-stack.yaml', models });
    if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
    return reportOf(parsed.scenario);
  });

  test('a replica of postgres is shown while the cache is cold', () => {
    const { group, period, utilisation } = agreedFocus(report());
    expect([group, Math.round(period[0])]).toEqual(['postgres', 15]);
    expect(utilisation).toBeGreaterThan(0.95);
    expect(charted(report(), 'postgres/1 cores')).toBeLessThan(0.2);
  });

  test('control: the mean of the whole run hides the saturation', () => {
    const { nodes } = sceneOf(report().diagram!);
    expect(nodes.find(({ name }) => name === 'postgres')!.bar!.utilisation).toBeLessThan(0.5);
  });

  test('a confirmed bottleneck moves the focus to its own resource', () => {
    const cause = [{ subject: 'the pool', role: 'limit', group: 'api', callee: 'postgres' } as const];
    const diagnosis = { causes: [cause], tried: [], runs: 1, complete: true };
    const data = { ...report(), result: { ...report().result, diagnosis } };
    const { subject } = focusOf(data)!;
    expect(subject).toMatchObject({ group: 'api', resource: 'connections to postgres' });
    expect(boxOf(data, 'api').bar!.utilisation).toBe(subject!.utilisation);
  });
});

const three = { a: service(['call b']), b: station({ service: '10ms' }, { count: 3 }) };
const load = { arrivals: 'constant(150/s)' };

test('a slow node is shown alone, and not in the mean of its group', () => {
  const data = reportOf(scenarioWith(three, load, { faults: [{ at: '4s', for: '2s', slow: 'b/2', by: 3 }] }));
  const { node, period } = agreedFocus(data);
  expect([node, Math.round(period[0])]).toEqual(['b/2', 4]);
  expect(charted(data, 'b/1 servers') || charted(data, 'b/3 servers')).toBeCloseTo(0.5, 1);
});

const sharded = {
  a: service(['call b'], { calls: { b: { balance: 'by-key' } } }),
  b: { model: 'partitioning/sharded-store', count: 3, params: { cores: 1, service: '12ms' } },
};

test('a saturated hot shard is shown for the whole run', () => {
  const data = reportOf(scenarioWith(sharded, { ...load, keys: 'zipf(100, 2)' }));
  const { period, utilisation } = agreedFocus(data);
  expect(period[1] - period[0]).toBeGreaterThan(8);
  expect(utilisation).toBeGreaterThan(0.95);
});

test('a hot shard that is not saturated is named, and has its own line', () => {
  const data = reportOf(scenarioWith(sharded, { arrivals: 'constant(60/s)', keys: 'zipf(100, 2)' }));
  const { node, utilisation } = data.result.resources![0]!;
  expect(focusOf(data)).toEqual({ subject: { group: 'b', resource: 'cores', node } });
  expect(boxOf(data, 'b').texts.map(({ text }) => text)).toContain(`cores of ${node}`);
  expect(charted(data, `${node} cores`)).toBeCloseTo(utilisation!, 1);
  expect(titleOf(stationsOverTime.spec(data))).toMatch(
    new RegExp(`^Utilisation (of|is highest for) ${node} cores`),
  );
});

test('a zone outage is shown with the error rate during the outage', () => {
  const faults = [{ at: '4s', for: '2s', outage: 'zone(us-b)' }];
  const data = reportOf(scenarioWith(three, { ...load, timeout: '50ms' }, { regions: { us: {} }, faults }));
  const { period, subject } = focusOf(data)!;
  expect([...period!.map(Math.round), subject]).toEqual([4, 6, undefined]);
  const [during, whole] = [shownDiagram(data)!, data.diagram!].map(({ edges }) => edges[0]!.failed);
  expect(during).toBeCloseTo(1 / 3, 1);
  expect(whole).toBeLessThan(0.1);
});

test('a run without a finding has no focus', () => {
  const data = reportOf(scenarioWith(three, load));
  expect(focusOf(data)).toBeUndefined();
  expect(shownDiagram(data)).toBe(data.diagram);
});

test('a period that is shorter than a window is shown as the window that contains it', () => {
  const diagram = { step_s: 1, groups: [], edges: [], faults: [] };
  expect(windowsDuring(diagram, [4.6, 4.9])).toEqual([4, 5]);
  expect(windowsDuring(diagram, [4.1, 6.8])).toEqual([4, 7]);
});
