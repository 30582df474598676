/** The coordinator's loop: it logs the state of a saga, and only then acts on it (Garcia-Molina and Salem, §4 and §5). */

import type { Process, Request } from '../../../src/model/index.js';
import { whenDurable } from '../../kit/journal.js';
import { sagaEvents } from '../api.js';
import { pause, publish } from './events.js';
import { actorOf, advanceSaga, DONE, isUndoable, mayBeRefused, type Result, type Saga } from './flow.js';
import type { Ctx, Entry, State } from './types.js';

/** The counter that shows that `stepDeadline` acted. */
export const GIVEN_UP = 'steps given up at their deadline';

const LOG = 'sagas';
/** Sagas use session numbers from this value upwards, so that they never collide with those of clients. */
const SESSIONS_FROM = 2 ** 52;

export function save(state: State, ctx: Ctx, saga: Saga): void {
  const entry: Entry = { saga, beganAt: state.sagas.get(saga.id)?.beganAt ?? ctx.wallClock() };
  state.sagas.set(saga.id, entry);
  ctx.disk.append(LOG, entry);
  if (saga.action !== 'none') whenDurable(state.journal, ctx, { kind: 'saved', saga });
}

/** Reads the log, and resumes the sagas that have something left to do. */
export function recover(ctx: Ctx): State['sagas'] {
  const sagas = new Map((ctx.disk.log(LOG) as readonly Entry[]).map((entry) => [entry.saga.id, entry]));
  for (const { saga } of sagas.values()) {
    if (saga.action === 'none') continue;
    ctx.sometimes('a saga resumes after a crash');
    ctx.after(0, { kind: 'saved', saga });
  }
  return sagas;
}

export function* drive(state: State, { saga }: { readonly saga: Saga }, ctx: Ctx): Process {
  if (saga.version === 0)
    ctx.emit(sagaEvents, { kind: 'began', saga: saga.id, groups: [...state.groups.keys()] });
  if (saga.action === 'end') return end(state, ctx, saga);
  if (ctx.params.style === 'orchestrated')
    return save(state, ctx, advanceSaga(saga, yield* perform(state, saga, ctx)));
  yield* publish(saga, ctx);
  // Save only if the saga has not advanced, because its last event may have arrived before this acknowledgement.
  if (state.sagas.get(saga.id)!.saga.version === saga.version) save(state, ctx, { ...saga, action: 'none' });
}

function* perform(state: State, saga: Saga, ctx: Ctx): Process<Result> {
  const to = actorOf(saga);
  const giveUpAt = isUndoable(saga) ? ctx.monotonicClock() + ctx.params.stepDeadline : Infinity;
  for (;;) {
    const result = yield* ctx.relay(requestFor(state, saga, ctx), to);
    if (result.ok && !result.degraded)
      return result.value === 'held' || result.value === 'reserved' ? { kind: result.value } : DONE;
    if (!result.ok && result.status === 'no' && mayBeRefused(saga))
      return { kind: 'refused', why: result.error };
    if (ctx.monotonicClock() >= giveUpAt) {
      ctx.count(GIVEN_UP);
      return { kind: 'silent', why: `the step at ${ctx.name(to)} did not succeed within stepDeadline` };
    }
    yield* pause(ctx);
  }
}

/**
 * Builds the request for a saga's next action. The request keeps its identity across retries and crashes, so that
 * stores behind a service can deduplicate it. Traces show it below the client's request, but it does not inherit that
 * request's deadline.
 */
const requestFor = ({ waiting }: State, saga: Saga, ctx: Ctx): Request => ({
  kind: 'request',
  from: ctx.self,
  id: waiting.get(saga.id)?.at(-1)?.id ?? 0,
  f: saga.action,
  key: saga.key,
  value: saga,
  session: SESSIONS_FROM + (saga.operationSeed % SESSIONS_FROM),
  sequence: saga.version + 1,
  operationSeed: saga.operationSeed,
});

function end(state: State, ctx: Ctx, saga: Saga): void {
  const { id, key, amount, failure } = saga;
  ctx.emit(
    sagaEvents,
    failure === null ? { kind: 'completed', saga: id, key, amount } : { kind: 'compensated', saga: id },
  );
  ctx.sometimes(failure === null ? 'a saga is completed' : 'a saga is compensated');
  ctx.measure('compensated', failure !== null);
  ctx.measure('duration', Math.max(0, ctx.wallClock() - state.sagas.get(id)!.beganAt));
  ctx.after(0, { kind: 'answer', id });
  save(state, ctx, advanceSaga(saga, DONE));
}
