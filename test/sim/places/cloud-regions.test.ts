/** Tests bounds on the built-in round-trip times. The conformance campaign compares them with measured times. */
import { expect, test } from 'vitest';
import { MILLISECOND } from '../../../src/kernel/time.js';
import { CLOUD_REGIONS, rttByDistance, typicalRtt } from '../../../src/sim/places/cloud-regions.js';

test('all regions are connected, and no route is faster than light in glass on the great circle', () => {
  for (const [a, from] of Object.entries(CLOUD_REGIONS))
    for (const [b, to] of Object.entries(CLOUD_REGIONS)) {
      expect(typicalRtt(a, b)).toBeLessThan(500 * MILLISECOND);
      expect(typicalRtt(a, b)).toBeGreaterThanOrEqual(rttByDistance(from, to) / 1.5);
    }
});
