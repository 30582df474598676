/** Records the operations of clients and the receivers of their attempts, and turns them into schedules. */

import { isOwnKeys } from '../../../analysis/history/own-keys.js';
import type { RunRecord } from '../../../analysis/run-record.js';
import { put } from '../../../kernel/collect.js';
import type { Instant } from '../../../kernel/time.js';
import type { Request } from '../../../model/message.js';
import type { ClientGroup } from '../../../sim/workload/client-group.js';
import { scheduled } from '../../../sim/workload/schedule.js';
import type { Rule } from '../../../sim/world/network.js';
import type { World } from '../../../sim/world/world.js';
import { numberOf } from './faults.js';
import { watchDrivers } from './programs.js';

/** The sender and the receivers of each operation, by the name of its client group and its number in that group. */
export type Routes = Map<string, { readonly client: number; readonly to: number[] }>;

export function watchAttempts(world: World, routes: Routes): void {
  const { network, nodes, callers } = world;
  const blocks: Rule['blocks'] = (from, to, message) => {
    const call =
      message?.kind === 'request' && callers.calls.attemptOf(from, (message as Request).id)?.operation;
    if (!call || call.outgoing.ordinal === undefined) return false;
    const { name, group } = nodes[from]!;
    const key = `${group.name} ${call.outgoing.ordinal}`;
    const route = routes.get(key) ?? put(routes, key, { client: numberOf(name), to: [] });
    // Further requests of the same attempt follow redirects.
    if (route.to.length === call.tries + call.hedges - 1) route.to.push(numberOf(nodes[to]!.name));
    return false;
  };
  watchDrivers(world, blocks);
  network.rules.unshift({ action: 'drop', blocks, affected: 0, held: [] });
}

/**
 * Transactions, scripts and private keys cannot be scheduled: a schedule replaces settings that their checkers need.
 * A schedule also names the receivers, whereas the operations of sessions follow their connections.
 */
export const canBeScheduled = ({ transactions, script, keys, history, sessions }: ClientGroup): boolean =>
  history && !transactions && !script && !sessions && !isOwnKeys(keys);

/** Lists the operations that the group sent, if possible. */
export function withSchedule(
  group: ClientGroup,
  record: RunRecord,
  routes: Routes,
  end: Instant,
): ClientGroup {
  if (!canBeScheduled(group)) return group;
  const operations = record.clients.find(({ name }) => name === group.name)?.operations ?? [];
  const schedule = operations
    .filter(({ invokedAt }) => invokedAt < end)
    .map(({ id, invokedAt: at, name, f, key = 0, input: value }) => {
      const { client = 1, to = [] } = routes.get(`${group.name} ${id + 1}`) ?? {};
      return { at, client, f: name ?? f, key, value, to };
    });
  if (schedule.length === 0) return group;
  const whole = { from: 0, until: end, maxOperations: Infinity };
  return scheduled({ ...group, ...whole, keys: { kind: 'uniform', count: 10 } }, schedule);
}
