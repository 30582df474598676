/** Computes the effective weight of each server from its health, draining, panic mode, slow start and priority level. */
import { type Process, SECOND } from '../../../src/model/index.js';
import { isHaproxy } from '../../kit/proxy-versions.js';
import { SCALE } from './pick/haproxy-round-robin.js';
import { fillSlots, redistribute } from './queue.js';
import { keepsClients } from './slots.js';
import type { Ctx, Server, State } from './types.js';

/** A slow start raises the weight in this many equal steps. With `like: haproxy`, it raises the weight once a second. */
const STEPS = 32;

/** Applies a change of the server's health, administrative state or nominal weight. */
export function update(state: State, server: Server, ctx: Ctx): void {
  rebalance(state, reviewHealth(server, ctx) ? [server] : [], ctx);
}

/** Decides whether the server is up. Returns true, and begins its slow start, if it was down before. */
export function reviewHealth(server: Server, ctx: Ctx): boolean {
  const wasUp = server.up;
  server.up = server.listed && server.passing && !server.ejected && server.admin !== 'disabled';
  const returns = server.up && !wasUp;
  if (returns && ctx.params.slowStart > 0) {
    if (server.warming === undefined) ctx.after(0, { kind: 'slow-start', server: server.id });
    server.warming = 0;
  }
  return returns;
}

/** Recomputes all weights, and gives waiting requests to the servers. `returned` are those that have just come up. */
export function rebalance(state: State, returned: readonly Server[], ctx: Ctx): void {
  const { like, panicBelow, redispatch } = ctx.params;
  const all = [...state.servers.values()];
  const enabled = all.filter(({ admin }) => admin === 'enabled');
  state.panic = enabled.filter(({ up }) => up).length / enabled.length < panicBelow;
  for (const each of all) reweigh(state, each, ctx);
  shareOut(state, ctx);
  for (const each of all) {
    if (redispatch && !keepsClients(state, each)) redistribute(state, each.queue, ctx);
    // In HAProxy a backup that takes over, or a server that stops draining, does not take requests from the queue.
    if (!isHaproxy(like) || returned.includes(each)) fillSlots(state, each, ctx);
  }
}

export function* rampUp(state: State, server: Server, ctx: Ctx): Process {
  const { like, slowStart } = ctx.params;
  const step = isHaproxy(like) ? SECOND : Math.ceil(slowStart / STEPS);
  while (server.warming !== undefined) {
    yield* ctx.sleep(step);
    server.warming = server.warming + step < slowStart ? server.warming + step : undefined;
    reweigh(state, server, ctx);
    fillSlots(state, server, ctx);
  }
}

/**
 * Divides new requests among the priority levels. Each level takes the share that its health allows, and the rest
 * spills over to the next level.
 */
export function shareOut({ levels }: State, ctx: Ctx): void {
  let taken = 0;
  for (const level of levels) {
    level.usable = level.servers.filter(({ weight }) => weight > 0).length;
    const capacity = level.usable === 0 ? 0 : level.usable / level.servers.length / ctx.params.spillBelow;
    level.share = Math.min(1 - taken, capacity);
    taken += level.share;
  }
  if (taken > 0) for (const level of levels) level.share /= taken;
  ctx.track(
    'servers in rotation',
    levels.reduce((sum, { share, usable }) => sum + (share > 0 ? usable : 0), 0),
  );
}

function reweigh(state: State, server: Server, ctx: Ctx): void {
  if (!server.listed) return;
  const { like, slowStart, maxConnections } = ctx.params;
  const { weight: before, warming } = server;
  const steps = isHaproxy(like) ? SCALE : STEPS;
  const ramp = warming === undefined ? 1 : (Math.floor((steps * warming) / slowStart) + 1) / steps;
  server.weight = server.admin === 'enabled' && (server.up || state.panic) ? server.nominal * ramp : 0;
  if (isHaproxy(like) && maxConnections < Infinity)
    server.limit =
      warming === undefined
        ? maxConnections
        : Math.max(1, Math.floor((maxConnections * warming) / slowStart));
  if (server.weight !== before) state.levels[server.level]!.picker.weightChanged?.(server, before);
}
