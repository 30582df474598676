/**
 * Binds clients to servers, by connection or by cookie.
 *
 * A client has one connection, which carries all its requests, as with HTTP/2 through a TCP balancer.
 */
import { MICROSECOND, type NodeId, type Request } from '../../../src/model/index.js';
import { isDisabled } from './nginx-failures.js';
import { addLoad, keepsClients } from './slots.js';
import type { Binding, Ctx, Server, State } from './types.js';

/** The server that the request's client is bound to, if the binding still holds. */
export function boundServer(state: State, { from }: Request, ctx: Ctx): Server | undefined {
  const { balancePer: per, keepAliveRequests } = ctx.params;
  const binding = per === 'request' ? undefined : state.bindings.get(from);
  if (binding?.server === undefined) return undefined;
  const isUsedUp = per === 'connection' && binding.requests >= keepAliveRequests;
  if (isUsedUp || !keepsClients(state, binding.server) || isDisabled(binding.server, ctx))
    unbind(state, binding, ctx);
  binding.requests++;
  binding.usedAt = ctx.monotonicClock();
  return binding.server;
}

export function bind(state: State, client: NodeId, server: Server, ctx: Ctx): void {
  const { balancePer: per, keepAliveTimeout } = ctx.params;
  const before = state.bindings.get(client);
  if (before?.server === server) return;
  unbind(state, before, ctx);
  state.bindings.set(client, { server, requests: 1, usedAt: ctx.monotonicClock() });
  if (per !== 'connection') return;
  addLoad(state, server, 1);
  if (before === undefined && keepAliveTimeout < Infinity)
    ctx.after(keepAliveTimeout, { kind: 'idle', client });
}

/** Closes a client's connection after the connection to its server has broken. */
export function disconnect(state: State, client: NodeId, server: Server, ctx: Ctx): void {
  const binding = state.bindings.get(client);
  if (binding?.server === server) unbind(state, binding, ctx);
}

export function closeIfIdle(state: State, client: NodeId, ctx: Ctx): void {
  const binding = state.bindings.get(client)!;
  const left = binding.usedAt + ctx.params.keepAliveTimeout - ctx.monotonicClock();
  // Ignore a tiny remainder, because rounding on a drifting clock can make the timer fire slightly early.
  if (left > MICROSECOND) ctx.after(left, { kind: 'idle', client });
  else {
    unbind(state, binding, ctx);
    state.bindings.delete(client);
  }
}

function unbind(state: State, binding: Binding | undefined, ctx: Ctx): void {
  if (binding?.server === undefined) return;
  if (ctx.params.balancePer === 'connection') addLoad(state, binding.server, -1);
  binding.server = undefined;
}
