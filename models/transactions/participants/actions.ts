/** The local transactions of a saga participant. Each action may be repeated, and may arrive after a later action. */
import { DONE, isUndoable, mayBeRefused, type Result, type Saga } from '../saga/flow.js';
import { isOpen, rowOf } from './storage.js';
import type { Change, Ctx, State, Step } from './types.js';

export const LOCKED = 'the key is locked by a saga';

/** A result with its change, or the reason why the caller must retry later. */
type Decision = { readonly result: Result; readonly change?: Change } | string;

const refused = (why: string): Result => ({ kind: 'refused', why });

export function decide(state: State, ctx: Ctx, saga: Saga, amount: number): Decision {
  const { id, key, action } = saga;
  const known = state.steps.get(id);
  const fresh: Step = {
    id,
    key,
    status: 'void',
    amount,
    before: rowOf(state, key).taken,
    at: ctx.wallClock(),
  };
  switch (action) {
    case 'do':
      if (known === undefined || fresh.at - known.at >= ctx.params.idempotencyKeyTtl)
        return take(state, ctx, saga, fresh);
      ctx.sometimes('a step arrives again');
      return { result: resultOf(known) };
    case 'confirm':
      return confirm(known, ctx);
    case 'undo':
      // The compensation arrived before its step. Store a void step, so that the step is refused if it still arrives.
      if (known === undefined) return { result: DONE, change: { step: fresh } };
      return known.status === 'void' ? { result: DONE } : { result: DONE, change: undo(state, ctx, known) };
    default:
      return isOpen(known)
        ? { result: DONE, change: { step: { ...known!, status: 'final' } } }
        : { result: DONE };
  }
}

function take(state: State, ctx: Ctx, saga: Saga, fresh: Step): Decision {
  const { semanticLock, available, rejectShare, expiresAfter } = ctx.params;
  if (semanticLock && rowOf(state, saga.key).open > 0) {
    ctx.sometimes('a step finds its key locked by an unfinished saga');
    return LOCKED;
  }
  const taken = fresh.before + fresh.amount;
  const why = taken > available ? 'not enough is left' : ctx.random() < rejectShare ? 'refused' : undefined;
  if (why !== undefined) return mayBeRefused(saga) ? { result: refused(why), change: { step: fresh } } : why;
  const step: Step = {
    ...fresh,
    status: !isUndoable(saga) ? 'final' : expiresAfter < Infinity ? 'reserved' : 'held',
  };
  return { result: resultOf(step), change: { step, taken } };
}

const resultOf = ({ status }: Step): Result =>
  status === 'void'
    ? refused('the step was already refused or compensated')
    : status === 'final'
      ? DONE
      : { kind: status };

function confirm(known: Step | undefined, ctx: Ctx): Decision {
  if (known === undefined || known.status === 'void')
    return { result: ctx.params.lateConfirm === 'accept' ? DONE : refused('the reservation has expired') };
  if (known.status !== 'reserved') return { result: DONE };
  ctx.measure('expired', false);
  return { result: DONE, change: { step: { ...known, status: 'held' } } };
}

/**
 * Compensates a step, unless the step is final. Restoring the old value overwrites the changes that other sagas made in
 * the meantime (Garcia-Molina and Salem, §1).
 */
export function undo(state: State, ctx: Ctx, step: Step): Change {
  if (step.status === 'final') return {};
  const taken =
    ctx.params.compensation === 'restore' ? step.before : rowOf(state, step.key).taken - step.amount;
  return { step: { ...step, status: 'void' }, taken };
}
