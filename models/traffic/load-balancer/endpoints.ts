/**
 * Updates the list of servers when an upstream group changes size.
 *
 * A change restarts the balancing algorithm with the new list, as a reload of the configuration does. The servers that
 * remain keep their load, health and slow start. A server that is removed finishes its requests.
 */
import { changesSize } from '../../kit/changing.js';
import { disconnectUnlisted } from './affinity.js';
import { presumeHealthy, startChecking } from './checks.js';
import { createPicker } from './pick.js';
import { redistribute } from './queue.js';
import { rebalance, reviewHealth } from './rotation.js';
import { addTaken } from './slots.js';
import type { Ctx, Level, Server, State } from './types.js';

export function follow(state: State, ctx: Ctx): void {
  const control = ctx.controlPlane();
  const known = [...state.known.values()];
  const changed = known.filter(({ id, listed }) => listed !== control.isListed(id));
  if (changed.length === 0) return;
  for (const server of changed) {
    Object.assign(server, FRESH, { listed: !server.listed });
    presumeHealthy(server, ctx);
    reviewHealth(server, ctx);
    if (server.listed) startChecking(server, ctx.params.checkInterval, ctx);
  }
  state.servers = listedOf(state.known);
  for (const index of new Set(changed.map(({ level }) => level)))
    Object.assign(
      state.levels[index]!,
      rotationOf(
        known.filter(({ level }) => level === index),
        ctx,
      ),
    );
  // Restart the measurement of imbalance, because a window in which the servers changed would distort it.
  state.attempts = 0;
  for (const server of known) server.attempts = 0;
  resizeSlots(state, ctx);
  disconnectUnlisted(state, ctx);
  rebalance(state, changed, ctx);
  for (const server of changed) if (!server.listed) redistribute(state, server.queue, ctx);
}

/** A new instance inherits only the settings that an administrator has made for its name. */
const FRESH: Partial<Server> = {
  weight: 0,
  penalty: 0,
  fails: 0,
  ejected: false,
  ejections: 0,
  failedAt: -Infinity,
  checkedAt: -Infinity,
};

export const listedOf = (known: State['known']): State['servers'] =>
  new Map([...known].filter(([, { listed }]) => listed));

/** Starts the algorithm for the listed servers of one level, with their nominal weights. */
export function rotationOf(known: readonly Server[], ctx: Ctx): Pick<Level, 'servers' | 'picker'> {
  const servers = known.filter(({ listed }) => listed);
  for (const [index, server] of servers.entries()) Object.assign(server, { index, weight: server.nominal });
  return { servers, picker: createPicker(servers, ctx) };
}

/** If the number of servers can change, the resource `connection slots` reports the average per server. */
export function resizeSlots({ slots, known, servers }: State, ctx: Ctx): void {
  if (slots === undefined || slots.isByServer || !changesSize(known.keys(), ctx)) return;
  slots.divisor = Math.max(1, [...servers.keys()].filter((id) => !ctx.params.backup.includes(id)).length);
  addTaken(slots, 0);
}
