/** The classes of keys that the expectations select. */

import { stationKey } from '../../../analysis/metrics/station.js';
import type { GrowingBacklog } from '../../../analysis/results/steadiness.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import { groupOf } from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { keyClassOf } from '../../run/key-classes.js';
import type { Observed } from './observations.js';

export interface SelectedClass {
  readonly client: string;
  readonly name: string;
}

/**
 * The key classes of the latency bounds. The list is empty unless every such bound selects a class of a client group.
 */
export function selectedClasses({ expect, clients }: Scenario): readonly SelectedClass[] {
  const bounds = expect.filter((each) => boundedBy(each)?.unit === 'duration');
  const selected = bounds.flatMap((each) => {
    const client = groupOf(each);
    const name = keyClassOf(each);
    return name !== undefined && clients.some((group) => group.name === client) ? { client, name } : [];
  });
  return selected.length === bounds.length ? selected : [];
}

/**
 * Whether the expectations are about some classes of keys only. A design that isolates tenants may let the backlog of
 * another class grow, so a backlog then fails a run only through a bound.
 */
export const selectsKeyClasses = ({ expect }: Scenario): boolean =>
  expect.some((each) => keyClassOf(each) !== undefined) &&
  expect.every((each) => keyClassOf(each) !== undefined || boundedBy(each)?.unit !== 'duration');

/** Whether only the bounds decide about a backlog. The queue of a selected class is never exempt. */
export function isExempt({ scenario, resources }: Observed, { group, resource }: GrowingBacklog): boolean {
  const own = resources.get(stationKey(group, resource))?.keyClass;
  return selectsKeyClasses(scenario) && !scenario.expect.some((each) => own && keyClassOf(each) === own);
}
