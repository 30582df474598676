/** The peak rate that the load slider shows beside the mean. */
import { expect, test } from 'vitest';
import { outlineOf } from '../../../src/host/page/engine/outline.js';
import { scenarioWith, station, users } from '../../sim/spans/followed.js';
import { models } from '../../support/small-scenario.js';

function peakFactorOf(...arrivals: readonly string[]): number | undefined {
  const clients = Object.fromEntries(arrivals.map((each, i) => [`users-${i}`, users({ arrivals: each })]));
  const nodes = { a: station({ service: '1ms' }) };
  return outlineOf(scenarioWith(nodes, {}, { clients }), JSON.stringify({ nodes, clients }), models)
    .peakFactor;
}

test('the peak factor is that of the combined rate of all clients', () => {
  const daily = 'daily(400/s, peak=3, at=20:00)';
  expect(peakFactorOf(daily)).toBeCloseTo(3);
  expect(peakFactorOf(daily, 'poisson(400/s)')).toBeCloseTo(2);
  // One group is at its lowest, a third of its mean, while the other peaks.
  expect(peakFactorOf(daily, 'daily(400/s, peak=3, at=08:00)')).toBeCloseTo((3 + 1 / 3) / 2);
  expect(peakFactorOf('poisson(400/s)')).toBeUndefined();
});
