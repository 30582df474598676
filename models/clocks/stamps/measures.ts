/** Measures of timestamps, for all clocks. */
import type { MonitoredGroup } from '../../../src/model/index.js';
import { bytesOf, type Clock, type Stamp } from './clocks.js';
import type { Known } from './rules.js';
import type { Happened } from './truth.js';
import type { Stamps } from './types.js';

/** Measures a newly stamped event. */
export function measureEvent(
  measure: MonitoredGroup<Stamps>['measure'],
  clock: Clock<Stamp>,
  it: Happened,
  { truth, answered }: Known,
): void {
  const { stamp, cause } = it.event;
  const isAfter = (first: Happened) => clock.isBefore(first.event.stamp, stamp);
  if (cause !== undefined) measure('inverted', !isAfter(truth.find(cause)!));
  else if (answered !== undefined) measure('misordered', !isAfter(answered));
  if (clock.timeOf !== undefined) measure('offset', Math.abs(clock.timeOf(stamp) - it.at));
  if (typeof stamp === 'object' && 'count' in stamp) measure('count', stamp.count);
  measure('bytes', bytesOf(stamp));
}
