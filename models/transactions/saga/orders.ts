/**
 * Handles client requests, and starts one saga per idempotency key (IETF draft "The Idempotency-Key HTTP Header
 * Field", §2).
 */

import type { NodeId, Request } from '../../../src/model/index.js';
import { whenDurable } from '../../kit/journal.js';
import { sagaEvents } from '../api.js';
import { save } from './drive.js';
import { memberFor, type Saga } from './flow.js';
import type { Ctx, State } from './types.js';

const AMOUNT_MAX = 100;

const orderOf = (request: Request, ctx: Ctx) => ({
  key: request.key ?? 0,
  amount: 1 + Math.floor(ctx.draw(request, 'amount') * AMOUNT_MAX),
});

export const groupOf = (node: NodeId, ctx: Ctx): string => ctx.groupName(node);

export function order(state: State, request: Request, ctx: Ctx): void {
  const { reusedKeys, onKeyConflict } = ctx.params;
  const owner = memberFor(ctx.members, request.session);
  if (owner !== ctx.self) {
    ctx.forward(request, owner);
    return;
  }
  const isReused = reusedKeys > 0 && ctx.draw(request, 'reused key') < reusedKeys;
  const id = `${request.session}.${request.sequence - (isReused ? 1 : 0)}`;
  const { key, amount } = orderOf(request, ctx);
  const known = state.sagas.get(id)?.saga;
  if (known !== undefined && onKeyConflict === 'reject' && (known.amount !== amount || known.key !== key)) {
    ctx.fail(request, 'the idempotency key was used for another order', { kind: 'permanent' });
    return;
  }
  state.waiting.set(id, [...(state.waiting.get(id) ?? []), request]);
  if (known === undefined)
    save(state, ctx, begin(state, ctx, { id, key, amount, operationSeed: request.operationSeed }));
  else if (known.hasEnded) whenDurable(state.journal, ctx, { kind: 'answer', id });
}

function begin(
  { groups }: State,
  ctx: Ctx,
  { id, key, amount, operationSeed }: Pick<Saga, 'operationSeed' | 'id' | 'key' | 'amount'>,
): Saga {
  const steps = [...groups.values()].map((members) => memberFor(members, key));
  const pivot = steps.findIndex((node) => ctx.params.pivot.includes(node));
  return {
    id,
    key,
    amount,
    operationSeed,
    coordinator: ctx.self,
    steps,
    pivot: pivot < 0 ? steps.length : pivot,
    queue: ctx.params.events,
    version: 0,
    action: 'do',
    step: 0,
    reserved: [],
    held: [],
    failure: null,
    hasEnded: false,
  };
}

export function respond({ sagas, waiting }: State, { id }: { readonly id: string }, ctx: Ctx): void {
  const { failure } = sagas.get(id)!.saga;
  for (const request of waiting.get(id) ?? []) {
    if (failure === null) {
      ctx.emit(sagaEvents, { kind: 'completed', saga: id, ...orderOf(request, ctx) });
      ctx.ok(request, id);
    } else if (failure.kind === 'refused') ctx.no(request, failure.why);
    else ctx.fail(request, failure.why, { kind: 'permanent' });
  }
  waiting.delete(id);
}
