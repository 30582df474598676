/**
 * The saga participants `ledger`, `stock` and `task`. Each saga step takes an amount from the row of its key: money,
 * a unit of stock, or one execution of a task.
 */
import { duration, type Model, type Request, share } from '../../src/model/index.js';
import { sync, synced, whenDurable } from '../kit/journal.js';
import { sagaRole } from './api.js';
import { isOpen, recover, report, rowOf, write } from './participants/storage.js';
import {
  type Change,
  type Ctx,
  type Participant,
  params,
  type State,
  type Step,
} from './participants/types.js';
import { EVENT, passOn, publish, sagaIn, takesEvents } from './saga/events.js';
import {
  advanceSaga,
  DONE,
  isUndoable,
  mayBeRefused,
  memberFor,
  type Result,
  type Saga,
} from './saga/flow.js';

const participant = (own: Pick<Model<Participant>, 'name' | 'about' | 'traits'>): Model<Participant> => ({
  ...own,
  source:
    'Richardson, Microservices Patterns, 2018, §3.3.7 (outbox) and §4.3 (semantic locks, commutative updates)',
  leavesOut:
    'replication (several nodes divide the keys), deposits and restocking, a queue for semantic locks, row locks during a local transaction',
  operations: {
    read: 'returns the total amount taken from the key, including the amounts of unfinished sagas',
  },
  params,
  appliesWhen: { lateConfirm: { expiresAfter: 'limited' } },
  traits: [...(own.traits ?? []), takesEvents(true)],
  measures: {
    held: duration('time until a step is final or compensated'),
    unfinished: share('reads that saw an unfinished saga'),
    expired: share('reservations that expired'),
  },
  resources: ({ threads }) => ({ servers: { servers: threads, queueLimit: Infinity } }),
  sometimes: ({ expiresAfter, semanticLock }) => [
    'a step arrives again',
    expiresAfter < Infinity && 'a reservation expires',
    semanticLock && 'a step finds its key locked by an unfinished saga',
  ],
  assumes: () => ({ goneMax: 0 }),
  init: (_, ctx) => recover(ctx, sagaRole.of(own) === 'ledger' ? undefined : 1),
  on: {
    *request(state, request, ctx) {
      const saga = sagaIn(request);
      if (saga === undefined && request.f !== 'read')
        return ctx.fail(request, 'the request is neither a read nor a step of a saga', { kind: 'permanent' });
      if (saga !== undefined && passOn(request, saga, ctx)) return;
      const owner = memberFor(ctx.members, request.key);
      if (saga === undefined && owner !== ctx.self) return ctx.forward(request, owner);
      yield* ctx.work('servers', ctx.params.service(saga?.action ?? 'read'));
      if (saga === undefined) read(state, request, ctx);
      else execute(state, request, ctx, saga);
    },
    synced: ({ journal }, { writes }, ctx) => synced(journal, writes, ctx),
    resync: ({ journal }, _, ctx) => sync(journal, ctx),
    committed(state, { id, net, request, result }, ctx) {
      report(state, ctx, id, net);
      if (request === undefined || result === undefined) return;
      if ('why' in result && request.f !== EVENT) ctx.no(request, result.why);
      else ctx.ok(request, result.kind);
    },
    *publish(state, { event }, ctx) {
      yield* publish(event, ctx);
      write(state, ctx, { sent: event });
    },
    expire(state, { id }, ctx) {
      const step = state.steps.get(id)!;
      if (step.status !== 'reserved') return;
      ctx.sometimes('a reservation expires');
      ctx.measure('expired', true);
      write(state, ctx, undo(state, ctx, step));
      whenDurable(state.journal, ctx, { kind: 'committed', id, net: state.nets.get(id)! });
    },
  },
});

function read(state: State, request: Request, ctx: Ctx): void {
  const { taken, open } = rowOf(state, request.key ?? 0);
  ctx.measure('unfinished', open > 0);
  if (open > 0 && ctx.params.semanticLock) ctx.fail(request, LOCKED);
  else ctx.ok(request, taken);
}

/**
 * Executes a saga's action. In a choreography, the step and its resulting event are stored in one record, as in a
 * transactional outbox.
 */
function execute(state: State, request: Request, ctx: Ctx, saga: Saga): void {
  const decision = decide(state, ctx, saga, state.unit ?? saga.amount);
  if (typeof decision === 'string') {
    ctx.fail(request, decision);
    return;
  }
  const { id, version } = saga;
  const { result, change } = decision;
  const isNewEvent = request.f === EVENT && version >= (state.versions.get(id) ?? 0);
  const following = isNewEvent ? advanceSaga(saga, result) : undefined;
  const event = following?.action === 'none' ? undefined : following;
  write(state, ctx, { ...change, ...(event && { event }) });
  whenDurable(state.journal, ctx, { kind: 'committed', id, net: state.nets.get(id) ?? 0, request, result });
  if (event !== undefined) whenDurable(state.journal, ctx, { kind: 'publish', event });
}

// The local transactions of a saga participant. Each action may be repeated, and may arrive after a later action.

const LOCKED = 'the key is locked by a saga';

/** A result with its change, or the reason why the caller must retry later. */
type Decision = { readonly result: Result; readonly change?: Change } | string;

const refused = (why: string): Result => ({ kind: 'refused', why });

function decide(state: State, ctx: Ctx, saga: Saga, amount: number): Decision {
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
function undo(state: State, ctx: Ctx, step: Step): Change {
  if (step.status === 'final') return {};
  const taken =
    ctx.params.compensation === 'restore' ? step.before : rowOf(state, step.key).taken - step.amount;
  return { step: { ...step, status: 'void' }, taken };
}

export const ledger = participant({
  name: 'transactions/ledger',
  about: 'A saga participant that charges the amount of an order, and refunds it as compensation.',
  traits: [sagaRole('ledger')],
});

export const stock = participant({
  name: 'transactions/stock',
  about: 'A saga participant that takes one unit of an item from stock, and returns it as compensation.',
  traits: [sagaRole('stock')],
});

export const task = participant({
  name: 'transactions/task',
  about: 'A saga participant that performs an action once per order, such as shipping it.',
});
