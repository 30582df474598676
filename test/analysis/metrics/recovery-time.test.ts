/** Time without requests is neither an outage nor a recovery. */
import { expect, test } from 'vitest';
import { runOne } from '../../../src/experiment/run-one.js';
import { evaluated } from '../../support/evaluated.js';
import { S } from '../../support/scenario.js';
import { models } from '../../support/small-scenario.js';

// The probe calls every 30 s, so only its request at 60 s fails.
const PROBE = `
duration: 5min
nodes: { api: { model: service, params: { operations: [ wait 5ms ] } } }
clients: { probe: { target: api, arrivals: constant(2/min) } }
faults: [ { at: 55s, for: 10s, crash: api } ]
expect: [ rto(probe) < 2min, rto(probe) < 20s, rto(probe) < 2s, recovers(probe) within 1min ]`;

test('a rare caller recovers between its last failure and its next success', () => {
  const { verdicts, evaluations } = evaluated(PROBE);
  expect(verdicts).toEqual(['pass', 'inconclusive', 'fail', 'inconclusive']);
  expect(evaluations[0]!.value! / S).toBeCloseTo(90 - 55, 1);
});

test('control: a rare caller never recovers from a lasting crash', () => {
  const { evaluations } = evaluated(PROBE, { faults: '[{ at: 55s, crash: api }]' });
  expect(evaluations[0]).toMatchObject({ verdict: 'fail', value: Infinity });
});

test.each([
  ['10s', 0],
  ['70s', 120 - 60],
])('a crash of %s gives a rare caller an outage of %d s, with and without a history', (length, seconds) => {
  const { scenario, record } = evaluated(PROBE, { 'faults.0.for': length, expect: '[]' });
  const { longest } = runOne(scenario, models, '1').summary.outages[0]!;
  expect(longest! / S).toBeCloseTo(seconds, 1);
  expect(record.outages[0]!.longest).toBe(longest);
});
