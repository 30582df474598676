/**
 * Predicts the value at which the busiest resource saturates, from the runs of another value.
 *
 * By the utilisation law, utilisation is proportional to the arrival rate and inversely proportional to the capacity.
 * Caches, batching and retries break this proportion, so a prediction only chooses the next value. It never decides one.
 */
import type { Scenario } from '../../../scenario/scenario.js';
import { changeOf } from '../../run/constant-load.js';
import type { Axis } from './axis.js';
import type { Tried } from './outcome.js';

/** Returns `undefined` unless the parameter is the arrival rate, or the node count or capacity of a busiest resource. */
export function saturationOf(
  { path, unit }: Axis['parameter'],
  scenario: Scenario,
  { number, evaluation: { load, busiest } }: Tried,
): number | undefined {
  // Under a changing load, the mean utilisation says little about the peak.
  if (!load || changeOf({ ...scenario, faults: [] })) return undefined;
  if (path === 'load') return unit === '1/s' ? number / load : undefined;
  const [section, group, key] = path.split('.');
  const isVaried = busiest.some(
    (each) => each.group === group && (key === 'count' || each.capacity === number),
  );
  return section === 'nodes' && isVaried ? number * load : undefined;
}
