/** The charts of messages, from a short run with a broker. */
import { expect, test } from 'vitest';
import { createExperiment } from '../../../src/experiment/experiment.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { charts } from '../../support/charts.js';
import { once } from '../../support/once.js';
import { models, scenarioOf } from '../../support/small-scenario.js';
import { deepFreeze, subtitleOf, texts, vegaLite } from './contract.js';

const report = once(() => {
  const file = 'messaging/backlog.yaml';
  const faults = '[ { at: 1s, for: 2s, crash: billing } ]';
  const scenario = scenarioOf(file, { duration: '15s', faults, report: '[ dashboard, deliveries ]' });
  const experiment = createExperiment(scenario, models, { seeds: ['1'], version: 'test', file });
  experiment.add(runOne(scenario, models, '1'));
  return deepFreeze(experiment.conclude().report);
});

const specOf = (name: string) => charts.find((each) => each.name === name)!.spec(report());

test.each(['dashboard', 'deliveries'])('%s is Vega-Lite and JSON, and names scenario and faults', (name) => {
  const spec = specOf(name);
  expect(vegaLite.safeParse(spec).error?.issues[0] ?? 'pass').toBe('pass');
  expect(JSON.parse(JSON.stringify(spec))).toStrictEqual(spec);
  expect(texts(spec)).toContain('billing crashes');
  expect(subtitleOf(spec)).toContain('A backlog after an outage');
});
