/** Admits requests to a station, and handles balking, full queues, retries and queue timeouts. */
import type { Request, ServeOptions, WorkOptions } from '../../../src/model/index.js';
import { turnOf } from '../../kit/fairness.js';
import { overloadOf } from '../../kit/overload.js';
import type { Ctx, State, StationMessage } from './types.js';

/** Determines which optional features the parameters enable, so that a station without them can take a fast path. */
export function featuresOf({ params }: Ctx): Omit<State, 'options'> {
  const { balking, retries, queueTimeout, priorities, service, discipline, reply, next } = params;
  const byUrgency = discipline === 'priority' || discipline === 'preemptive';
  const alike = priorities.length === 0 && service.operations.length === 0 && !byUrgency;
  const plain = alike && balking === 'none' && retries === 0 && queueTimeout() === Infinity;
  const controlled = overloadOf(params) !== undefined || discipline === 'fair';
  return { plain: plain && !controlled, controlled, silent: !reply && next.length === 0 };
}

/** Serves a request at a station without optional features. */
export function serve({ silent }: State, request: Request, ctx: Ctx): void {
  const { service, reply } = ctx.params;
  const ticket = ctx.serve('servers', service(request.f), silent ? undefined : { kind: 'served', request });
  if (ticket === undefined && reply) ctx.fail(request, 'queue full');
}

/** Admits a request, with retries if the queue is full. */
export function arrive(state: State, request: Request, ctx: Ctx): void {
  if (balks(ctx)) {
    recordRejection(request, ctx);
    return;
  }
  const { params } = ctx;
  const done: StationMessage | undefined = state.silent ? undefined : { kind: 'served', request };
  const { retries: times, randomBackoff: after, reply } = params;
  const options = optionsOf(state, request, ctx);
  const refused: StationMessage | undefined = reply ? { kind: 'refused', request } : undefined;
  const all = times === 0 ? options : { ...options, retry: { times, after, refused } };
  const ticket = ctx.serve('servers', params.service(request.f), done, all);
  if (ticket === undefined && reply) ctx.fail(request, 'queue full');
}

function recordRejection(request: Request, ctx: Ctx): void {
  ctx.recordRejection('servers', 'balked');
  if (ctx.params.reply) ctx.fail(request, 'balked');
}

/**
 * Decides whether an arriving request refuses to join the queue. A random number is drawn regardless of the queue length,
 * so that variants of a scenario consume the same random numbers.
 */
function balks(ctx: Ctx): boolean {
  const { balking, balkLength, balkShare } = ctx.params;
  if (balking === 'none') return false;
  const { waiting, inService } = ctx.occupancy('servers');
  const present = waiting + inService;
  const draw = ctx.random();
  if (balking === 'discouraged') return draw * (present + 1) >= 1;
  return draw < balkShare && present >= balkLength;
}

/** Returns the options for serving the request, or `undefined` if it needs no options. */
function optionsOf(state: State, request: Request, ctx: Ctx): ServeOptions<StationMessage> | undefined {
  // Requests are not served after their deadline.
  const queueTimeout = Math.min(ctx.params.queueTimeout(), ctx.timeLeft(request));
  const own = workOf(state, request, ctx);
  const work = ctx.params.discipline === 'fair' ? { ...own, ...turnOf(request, ctx.params, ctx) } : own;
  if (queueTimeout < Infinity) return { ...work, queueTimeout, dropped: { kind: 'gave-up', request } };
  return state.controlled ? { ...work, dropped: { kind: 'gave-up', request } } : work;
}

/**
 * Returns the priority and class of a request. If the station distinguishes operations, both depend on the request's
 * operation. Otherwise, the request keeps its own priority.
 */
function workOf(state: State, { f, priority = 0 }: Request, ctx: Ctx): WorkOptions | undefined {
  const { priorities, service } = ctx.params;
  const differ = priorities.length > 0 || service.operations.length > 0;
  const work = differ ? ofOperation(state, f, ctx) : undefined;
  return priorities.length > 0 || priority === 0 ? work : { ...work, priority };
}

/** Returns the priority and the class of an operation, and caches them in the state. */
function ofOperation({ options }: State, f: string, ctx: Ctx): WorkOptions {
  const { priorities } = ctx.params;
  const known = options.get(f);
  if (known !== undefined) return known;
  const place = priorities.indexOf(f);
  const made = { priority: place < 0 ? priorities.length : place, class: f };
  options.set(f, made);
  return made;
}
