/** Tracks the load of each server, and completes requests. */
import type { Ctx, Job, Server, Slots, State } from './types.js';

export const isFull = ({ active, limit }: Server): boolean => active >= limit;

/** Whether clients that are bound to the server can still reach it. A draining server keeps its bound clients. */
export const keepsClients = ({ panic }: State, { up, admin, listed }: Server): boolean =>
  up || (panic && listed && admin !== 'disabled');

export function addLoad({ levels }: State, server: Server, by: number): void {
  server.load += by;
  if (server.listed) levels[server.level]!.picker.loadChanged?.(server);
}

export function restrict({ levels }: State, server: Server): void {
  if (server.listed) levels[server.level]!.picker.restricted?.(server);
}

/** Adds a job to a server's load, or removes it. With `balancePer: connection`, the load counts connections instead. */
export function addRequests(state: State, { client }: Job, server: Server, by: number, ctx: Ctx): void {
  if (client === undefined || ctx.params.balancePer !== 'connection') addLoad(state, server, by);
}

export function takeSlot(state: State, job: Job, server: Server, ctx: Ctx): void {
  job.server = server;
  server.active++;
  if (isFull(server)) restrict(state, server);
  addRequests(state, job, server, 1, ctx);
  const { slots } = state;
  if (slots?.isByServer) job.since = ctx.monotonicClock();
  else if (slots !== undefined) addTaken(slots, 1);
}

export function addTaken(slots: Slots, by: number): void {
  slots.taken += by;
  slots.meter.inUse(slots.taken / slots.divisor);
}

export function reportFreed({ slots }: State, job: Job, server: Server, ctx: Ctx): void {
  if (slots === undefined) return;
  slots.meter.completed();
  if (slots.isByServer) slots.meter.held(ctx.monotonicClock() - job.since, `${ctx.self} ${server.id}`);
  else addTaken(slots, -1);
}

export function addWaiting({ slots }: State, by: number): void {
  if (slots === undefined) return;
  slots.waiting += by;
  slots.meter.queued(slots.waiting);
}

/** Fails a request. If an earlier attempt may have taken effect, reports that unknown outcome instead of `error`. */
export function reject({ request, result }: Job, error: string, ctx: Ctx): void {
  if (result?.ok === false && result.status === 'unknown') ctx.respond(request, result);
  else ctx.fail(request, error);
}

/** Releases the request's place under the concurrency limit `maxRequests`. */
export function leave({ ticket }: Job, ctx: Ctx): void {
  if (ticket !== undefined) ctx.release('requests', ticket, 'finished');
}
