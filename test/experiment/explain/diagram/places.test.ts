/** The places of groups in the system diagram. */
import { expect, test } from 'vitest';
import { placesOf } from '../../../../src/experiment/explain/diagram/places.js';
import { scenario } from '../../../support/scenario.js';

test('a group that starts without nodes is in the zones of its placement', () => {
  const regions = [{ name: 'us', zones: ['us-a', 'us-b'], like: undefined, coordinates: undefined, rtt: {} }];
  const outage = { text: '', kind: 'outage', nodes: ['fn/3'], from_s: 1, to_s: 2, isCause: true };
  const group = { name: 'fn', count: 0, placement: { places: ['us'] } };
  expect(placesOf(scenario({ regions }), group, [outage]).places).toEqual([
    { region: 'us', zone: 'us-a', count: 0, faults: [0] },
    { region: 'us', zone: 'us-b', count: 0, faults: [] },
  ]);
});
