/** The parameter `promotable`, and the report of a failover to another region. */
import { expect, test } from 'vitest';
import { createExperiment } from '../../../src/experiment/experiment.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { run, scenarioOf } from '../../sim/places/support.js';
import { models, type Settings } from '../../support/small-scenario.js';

const FILE = `
duration: 20s
regions: { east: { rtt: { west: 60ms } }, west: {} }
nodes:
  db: { model: database, count: 5, placement: [east, east, west, west, west], params: { failoverAfter: 1s } }
clients:
  app: { target: db, placement: east, arrivals: constant(100/s), operations: { write: 100% }, keys: uniform(100), balance: primary }
faults: [{ at: 3s, for: 3s, partition: 'split(region(east), region(west))' }]
expect: [recovers(app) within 3s]
`;
const IN_EAST = { 'nodes.db.params.promotable': '2' };

function primariesOf(set: Settings) {
  const { record } = run(FILE, set);
  expect(record.violations).toEqual([]);
  return record.series.filter(({ value }) => value === 'leader').map(({ node }) => node);
}

test('a majority without a promotable node promotes no replica', () => {
  expect(primariesOf({}).at(-1)).toMatch(/db\/[345]/);
  expect(primariesOf(IN_EAST)).toEqual(['db/1']);
});

test('a promotable replica replaces a crashed primary with the votes of the others', () => {
  expect(primariesOf({ ...IN_EAST, faults: '[{ at: 3s, crash: db/1 }]' })).toEqual(['db/1', 'db/2']);
});

test('a failover to another region is named as the cause only if the expectation holds without it', async () => {
  const causeOf = async (set: Settings) => {
    const scenario = scenarioOf(FILE, set);
    const experiment = createExperiment(scenario, models, { seeds: ['1'], version: '0', file: 'a.yaml' });
    experiment.add(runOne(scenario, models, '1'));
    const { verdict, modelCause } = (await experiment.concludeWithCause()).report.result;
    expect(verdict).toBe('fail');
    return modelCause?.text;
  };
  expect(await causeOf({})).toContain('moved the primary of db from east to west');
  expect(await causeOf({ expect: '[p50(app) < 1us]' })).toBeUndefined();
});
