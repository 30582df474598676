/** Records the measures of each timestamp, such as its size and its offset from true time. */
import type { MonitoredGroup } from '../../../src/model/index.js';
import { bytesOf, type Clock, type Stamp } from './clocks.js';
import type { Known } from './rules.js';
import type { TrueEvent } from './truth.js';
import type { Stamps } from './types.js';

export function measureEvent(
  measure: MonitoredGroup<Stamps>['measure'],
  clock: Clock<Stamp>,
  it: TrueEvent,
  { truth, acknowledged }: Known,
): void {
  const { stamp, cause } = it.event;
  const isAfter = (first: TrueEvent) => clock.isBefore(first.event.stamp, stamp);
  if (cause !== undefined) measure('inverted', !isAfter(truth.find(cause)!));
  else if (acknowledged !== undefined) measure('misordered', !isAfter(acknowledged));
  if (clock.timeOf !== undefined) measure('offset', Math.abs(clock.timeOf(stamp) - it.at));
  if (typeof stamp === 'object' && 'count' in stamp) measure('count', stamp.count);
  measure('bytes', bytesOf(stamp));
}
