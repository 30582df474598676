/** Starts the recordings from which checkers learn the order of versions and the source of a stale read. */
import type { ServedRead } from '../../../analysis/history/version-order.js';
import type { Json } from '../../../kernel/json.js';
import { isOwnKey } from '../../../language/keys/own.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { World } from '../../../sim/world/world.js';
import type { Needs } from './needs.js';

export function recordOrders(world: World, { clients }: Scenario, { orders, ownKeysOnly }: Needs): void {
  for (const name of orders) {
    const group = world.groups.get(name);
    // If clients call the store directly, their history already records which node served each read.
    if (group?.model?.operations?.read === undefined || clients.every(({ target }) => target === name)) {
      world.orders.set(name, { group: name, reports: [] });
      continue;
    }
    const served: ServedRead[] = [];
    world.orders.set(name, { group: name, reports: [], served });
    const record = (node: string, key: Json, value: Json) => {
      if (!ownKeysOnly || isOwnKey(key)) served.push({ at: world.kernel.now, node, key, value });
    };
    group.onRead = record;
  }
}
