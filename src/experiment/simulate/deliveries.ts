/** Decides whether a run follows its messages. */
import { targetsOf } from '../../expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import { Deliveries } from '../../world/deliveries.js';
import type { World } from '../../world/world.js';
import { claimsOf } from './run-to-end.js';

/** Adds the observer of deliveries if a claim or a chart needs it. */
export function followDeliveries(scenario: Scenario, world: World): Deliveries | undefined {
  const claims = claimsOf(scenario).filter(
    (each) => targetsOf(each, 'deliveries', scenario.clients).length > 0,
  );
  if (claims.length === 0 && !scenario.report.some((chart) => chart === 'backlog' || chart === 'deliveries'))
    return undefined;
  const deliveries = new Deliveries(
    world,
    claims.flatMap((each) => ('source' in each ? each.source : [])),
  );
  world.deliveries = deliveries;
  return deliveries;
}
