/** A consumer's side of consume-transform-produce: its output and its offsets form one transaction (KIP-98, KIP-447). */
import type { Callee, CallResult, Process, RequestSpec } from '../../../src/model/index.js';
import type {
  TRANSACTION_OPERATIONS,
  TransactionRequest,
  TransactionResponse,
} from '../coordinator/transactions.js';
import { BACKOFF } from '../partition-reader.js';
import { transactionOf } from '../protocol.js';
import { tell } from './membership.js';
import type { Ctx, Lane, OpenTransaction, State } from './types.js';

/** The transactional ids survive a restart, so this aborts the transactions that the node had open when it crashed. */
export function* initProducers(state: State, ctx: Ctx): Process {
  for (let i = 1; i <= Math.min(ctx.params.handlers, state.lanes.length); i++)
    yield* initProducer(state, `producer ${i} of ${ctx.name(ctx.self)}`, ctx);
}

/** Makes calls as `ctx` does, but those to the consumer's own log belong to the transaction. */
export const callerIn = (transaction: OpenTransaction, ctx: Ctx) => ({
  *call(to: Callee, request: RequestSpec): Process<CallResult> {
    if (!ctx.params.log.includes(typeof to === 'number' ? to : to[0]!)) return yield* ctx.call(to, request);
    const result = yield* ctx.call(to, { ...request, meta: transactionOf.set(transaction.id, request.meta) });
    if (!result.ok) transaction.hasFailed = true;
    return result;
  },
});

/** Commits the lane's transaction with the offset `next`, or aborts it if that is refused. */
export function* commit(state: State, lane: Lane, next: number, ctx: Ctx): Process {
  const { id } = lane.transaction!;
  const offsets = { ...id, member: state.member, offsets: { [lane.name]: next } };
  const added = yield* ask(state, 'add-offsets', offsets, ctx);
  const epoch = added === 'fenced' ? added : yield* ask(state, 'commit-transaction', id, ctx);
  if (epoch === 'fenced') {
    ctx.sometimes('a commit is fenced');
    return yield* abort(state, lane, ctx);
  }
  lane.transaction = undefined;
  state.producers.push({ producer: id.producer, epoch });
}

/** Aborts the lane's transaction, and returns to its first record. */
export function* abort(state: State, lane: Lane, ctx: Ctx): Process {
  const { id, from } = lane.transaction!;
  lane.transaction = undefined;
  lane.chunks = [];
  lane.fetchAt = from;
  lane.isFetching = false;
  lane.epoch++;
  yield* initProducer(state, id.producer, ctx);
  // The partition may have a new owner.
  yield* tell(state, 'heartbeat', {}, ctx);
}

function* initProducer(state: State, producer: string, ctx: Ctx): Process {
  const epoch = yield* ask(
    state,
    'init-producer',
    { producer, epoch: 0, timeout: ctx.params.transactionTimeout },
    ctx,
  );
  state.producers.push({ producer, epoch: epoch as number });
}

/** Repeats a request until the coordinator answers, because the producer cannot go on without knowing the outcome. */
function* ask(
  state: State,
  f: (typeof TRANSACTION_OPERATIONS)[number],
  value: TransactionRequest,
  ctx: Ctx,
): Process<TransactionResponse> {
  for (;;) {
    const result = yield* ctx.call(ctx.params.log, { f, value }, state.toAnyBroker);
    if (result.ok) return result.value as TransactionResponse;
    ctx.count(`${f} failed with: ${result.error}`);
    yield* ctx.sleep(BACKOFF);
  }
}
