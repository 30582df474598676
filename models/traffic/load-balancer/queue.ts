/**
 * Queues requests that wait for a connection slot, either in the common queue or in the queue of one server.
 *
 * No process runs for a waiting request. The message `dequeued` starts a new process when the wait ends. The resource
 * `queue` measures the waiting time, and invalidates the request's ticket if the client cancels.
 */
import { Fifo } from '../../../src/model/index.js';
import { isHaproxy } from '../../kit/proxy-versions.js';
import { isDisabled } from './nginx-failures.js';
import { addRequests, addWaiting, isFull, leave, reject, reportFreed, takeSlot } from './slots.js';
import type { Ctx, Job, Place, Queue, Server, State } from './types.js';

export const createQueue = (): Queue => ({ length: 0, byPriority: new Map() });

/** Queues a job for a specific server or for any server. If the queue is full, rejects the job and returns false. */
export function enqueue(state: State, job: Job, server: Server | undefined, ctx: Ctx): boolean {
  const { like, queueLimit, queueTimeout, connectTimeout } = ctx.params;
  const { queue } = server ?? state;
  const { request } = job;
  if (ctx.params.queueScope === 'none') {
    reject(job, 'the server is full', ctx);
    return false;
  }
  if (queue.length >= queueLimit && (!isHaproxy(like) || server !== undefined)) {
    ctx.recordRejection('queue', 'queue full');
    reject(job, 'queue full', ctx);
    return false;
  }
  const number = state.nextPlace++;
  const ticket = ctx.serve('queue', Infinity, { kind: 'dequeued', request, place: number })!;
  const place = { number, job, server, since: ctx.monotonicClock(), ticket, waiting: true };
  const priority = priorityOf(place);
  if (!queue.byPriority.has(priority)) queue.byPriority.set(priority, new Fifo());
  queue.byPriority.get(priority)!.push(place);
  queue.length++;
  addWaiting(state, 1);
  state.places.set(number, place);
  if (server !== undefined) addRequests(state, job, server, 1, ctx);
  const limit = queueTimeout();
  const timeout = isHaproxy(like) && limit === Infinity ? connectTimeout : limit;
  const maxWait = Math.min(timeout, ctx.timeLeft(request));
  if (maxWait < Infinity) ctx.after(maxWait, { kind: 'queue-timeout', place: number });
  return true;
}

/** Gives the job's slot, if it has one, to the next waiting request. */
export function freeSlot(state: State, job: Job, ctx: Ctx): void {
  const { server } = job;
  if (server === undefined) return;
  job.server = undefined;
  server.active--;
  reportFreed(state, job, server, ctx);
  addRequests(state, job, server, -1, ctx);
  if (state.places.size > 0) fillSlots(state, server, ctx);
}

/** Fills the free slots of a server from its own queue and, if it is in rotation, from the common queue. */
export function fillSlots(state: State, server: Server, ctx: Ctx): void {
  const takesAny = server.weight > 0 && state.levels[server.level]!.share > 0 && !isDisabled(server, ctx);
  while (!isFull(server)) {
    const place = headOf(takesAny ? [server.queue, state.queue] : [server.queue], ctx);
    if (place === undefined) return;
    if (resume(state, place, ctx)) takeSlot(state, place.job, server, ctx);
  }
}

/** Selects new servers for the requests in a queue. */
export function redistribute(state: State, queue: Queue, ctx: Ctx): void {
  while (queue.length > 0) resume(state, headOf([queue], ctx)!, ctx);
}

export function expire(state: State, number: number, ctx: Ctx): void {
  const place = state.places.get(number);
  if (place?.waiting !== true) return;
  if (vacate(state, place, 'cancelled', ctx)) reject(place.job, 'queue timeout', ctx);
  drop(state, place, ctx);
}

/** Resumes the job. Returns false if its client has cancelled it. */
function resume(state: State, place: Place, ctx: Ctx): boolean {
  const isWanted = vacate(state, place, 'finished', ctx);
  if (isWanted) ctx.after(0, { kind: 'dequeued', request: place.job.request, place: place.number });
  else drop(state, place, ctx);
  return isWanted;
}

function vacate(state: State, place: Place, how: 'finished' | 'cancelled', ctx: Ctx): boolean {
  const { server, ticket } = place;
  place.waiting = false;
  (server ?? state).queue.length--;
  addWaiting(state, -1);
  if (server !== undefined) addRequests(state, place.job, server, -1, ctx);
  return ctx.release('queue', ticket, how);
}

function drop(state: State, { number, job }: Place, ctx: Ctx): void {
  state.places.delete(number);
  state.slots?.meter.rejected();
  leave(job, ctx);
}

function headOf(queues: readonly Queue[], ctx: Ctx): Place | undefined {
  let head: Place | undefined;
  for (const { byPriority } of queues)
    for (const fifo of byPriority.values()) {
      while (fifo.first?.waiting === false) fifo.shift();
      if (fifo.first !== undefined && (head === undefined || isBefore(fifo.first, head, ctx)))
        head = fifo.first;
    }
  return head;
}

function isBefore(a: Place, b: Place, { params }: Ctx): boolean {
  const steps = priorityOf(a) - priorityOf(b);
  const behind = steps === 0 ? 0 : a.since - b.since + steps * params.priorityOffset;
  return (behind || a.number - b.number) < 0;
}

const priorityOf = ({ job }: Place): number => job.request.priority ?? 0;
