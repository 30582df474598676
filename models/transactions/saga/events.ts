/**
 * The events of a choreographed saga. Each event carries the state of its saga, and is resent until it is
 * acknowledged.
 */
import {
  type Context,
  defineTrait,
  MILLISECOND,
  type ModelTypes,
  type Process,
  type Request,
} from '../../../src/model/index.js';
import { shared } from '../../kit/params.js';
import { actorOf, type Saga } from './flow.js';

export const EVENT = 'event';

/** Marks the participants of this family, which support all steps of a saga and its events. */
export const takesEvents = defineTrait<true>('transactions/takes-events');

export const retryParams = {
  randomBackoff: shared.randomBackoff('uniform(25ms, 75ms)', 'It applies to steps, compensations and events'),
};

type Ctx = Pick<Context<{ params: typeof retryParams; state: unknown }>, 'call' | 'sleep' | 'params'>;

/** Waits before a retry. The wait is at least 1 ms, so that virtual time advances even on a network without latency. */
export const pause = (ctx: Ctx): Process => ctx.sleep(Math.max(MILLISECOND, ctx.params.randomBackoff()));

export function* publish(saga: Saga, ctx: Ctx): Process {
  const to = saga.queue.length > 0 ? saga.queue : actorOf(saga);
  for (;;) {
    const result = yield* ctx.call(to, { f: EVENT, key: saga.id, value: saga });
    if (result.ok && !result.degraded) return;
    yield* pause(ctx);
  }
}

/** The saga that a request is about, if any. */
export const sagaIn = ({ value }: Request): Saga | undefined =>
  typeof value === 'object' && value !== null && 'pivot' in value ? (value as Saga) : undefined;

/**
 * Routes an event that a queue delivered to an arbitrary member of this group. Forwards the event to the member that
 * must act on it, or just acknowledges it if that member is in another group. Returns false if this node must act.
 */
export function passOn(
  request: Request,
  saga: Saga,
  ctx: Pick<Context<ModelTypes>, 'self' | 'members' | 'forward' | 'ok'>,
): boolean {
  const actor = actorOf(saga);
  if (actor === ctx.self) return false;
  if (ctx.members.includes(actor)) ctx.forward(request, actor);
  else ctx.ok(request, null);
  return true;
}
