/**
 * Binds clients to servers, by connection or by cookie.
 *
 * Each connection of a caller is bound separately. A caller without the policy `connection` has one implied connection,
 * which carries all its requests and ends after `keepAliveTimeout`.
 */
import { MICROSECOND, type Request } from '../../../src/model/index.js';
import { isDisabled } from './nginx-failures.js';
import { addLoad, keepsClients } from './slots.js';
import type { Binding, Client, Ctx, Job, Server, State } from './types.js';

/** What the request binds to a server, if anything. A session stays with its server without a binding. */
export function clientOf(request: Request, ctx: Ctx): Client | undefined {
  const { balancePer: per } = ctx.params;
  if (per === 'request' || request.meta?.opens !== undefined) return undefined;
  const connection = per === 'connection' ? ctx.connectionOf(request) : undefined;
  return { key: connection === undefined ? request.from : keyOf(connection.id), connection };
}

/** Connections have negative keys, which distinguishes them from nodes. */
const keyOf = (connection: number): number => -connection;

export const bindingOf = ({ bindings }: State, client: Client | undefined): Binding | undefined =>
  client && bindings.get(client.key);

/** The server that the job's client is bound to, if the binding still holds. */
export function boundServer(state: State, { client }: Job, ctx: Ctx): Server | undefined {
  const binding = bindingOf(state, client);
  if (binding?.server === undefined) return undefined;
  // An implied connection ends with the first request that exceeds the limit. A real one has been asked to close before.
  const isUsedUp = binding.connection === undefined && binding.requests >= requestsMax(ctx);
  if (isUsedUp || !keepsClients(state, binding.server) || isDisabled(binding.server, ctx))
    hangUp(state, binding, ctx);
  binding.requests++;
  binding.usedAt = ctx.monotonicClock();
  return binding.server;
}

const requestsMax = ({ params }: Ctx): number =>
  params.balancePer === 'connection' ? params.keepAliveRequests : Infinity;

export function bind(state: State, { client }: Job, server: Server, ctx: Ctx): void {
  if (client === undefined || client.connection?.isOpen === false) return;
  const { balancePer: per, keepAliveTimeout, keepAliveRequests } = ctx.params;
  const { key, connection } = client;
  const before = state.bindings.get(key);
  if (before?.server !== server) {
    unbind(state, before, ctx);
    state.bindings.set(key, { server, connection, requests: 1, usedAt: ctx.monotonicClock() });
    if (per === 'connection') addLoad(state, server, 1);
  }
  if (per !== 'connection') return;
  if (connection === undefined && before === undefined && keepAliveTimeout < Infinity)
    ctx.after(keepAliveTimeout, { kind: 'idle', client: key });
  if (state.bindings.get(key)!.requests >= keepAliveRequests) connection?.goAway();
}

/** Closes a client's connection after the connection to its server has broken. */
export function disconnect(state: State, { client }: Job, server: Server, ctx: Ctx): void {
  const binding = bindingOf(state, client);
  if (binding?.server === server) hangUp(state, binding, ctx);
}

/** Closes the connections that lead to servers which have left the list. */
export function disconnectUnlisted(state: State, ctx: Ctx): void {
  for (const binding of state.bindings.values())
    if (binding.connection !== undefined && binding.server?.listed === false) hangUp(state, binding, ctx);
}

export const connectionEnded = (state: State, id: number, ctx: Ctx): void => forget(state, keyOf(id), ctx);

export function closeIfIdle(state: State, client: number, ctx: Ctx): void {
  const left = state.bindings.get(client)!.usedAt + ctx.params.keepAliveTimeout - ctx.monotonicClock();
  // Ignore a tiny remainder, because rounding on a drifting clock can make the timer fire slightly early.
  if (left > MICROSECOND) ctx.after(left, { kind: 'idle', client });
  else forget(state, client, ctx);
}

function forget(state: State, key: number, ctx: Ctx): void {
  unbind(state, state.bindings.get(key), ctx);
  state.bindings.delete(key);
}

/** The requests that are already on their way on the connection go to another server. */
function hangUp(state: State, binding: Binding, ctx: Ctx): void {
  binding.connection?.goAway();
  unbind(state, binding, ctx);
}

function unbind(state: State, binding: Binding | undefined, ctx: Ctx): void {
  if (binding?.server === undefined) return;
  if (ctx.params.balancePer === 'connection') addLoad(state, binding.server, -1);
  binding.server = undefined;
}
