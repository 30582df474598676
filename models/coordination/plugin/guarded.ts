/** What the steps `with lock` and `if leader` share: their lock service, and how they run their nested steps. */

import {
  type CallResult,
  type Duration,
  type Json,
  MILLISECOND,
  type Process,
} from '../../../src/model/index.js';
import {
  type Execution,
  fail,
  type Groups,
  ok,
  type Read,
  type RunStep,
  readCallee,
} from '../../../src/plugin.js';
import { fencingToken } from '../../kit/fencing.js';
import { reportAdmission } from '../../kit/schedule.js';
import type { Ctx, Grant } from '../client/client.js';
import { leaseOf, type Params } from '../locks/params.js';
import { locks } from '../locks.js';

/** A lock or a leadership that the node holds. */
interface Held extends Pick<Grant, 'token' | 'validFor'> {
  readonly service: string;
  readonly lock: Json;
}

const DONE: CallResult = { ok: true, value: null, degraded: false };
const LOST: CallResult = { ok: false, status: 'failed', error: 'the lease of the lock has ended' };
/** A timer that fires later than this has been delayed by a pause. */
const PAUSE_MIN = MILLISECOND;

/**
 * Reads the name of a lock service. If the step cannot use the service's settings, `unsuited` describes the expected
 * ones.
 */
export function readService(
  name: string,
  groups: Groups,
  unsuited: (params: Params) => string | false,
): Read<string> {
  const callee = readCallee(name, groups);
  if (!callee.ok) return { ok: false, problem: { ...callee.problem, offset: 1 } };
  const { model, params } = groups.get(callee.value.group)!;
  if (model !== undefined && model.name !== locks.name)
    return fail({ offset: 1 }, `a group of the model ${locks.name}`, `${name}, a ${model.name}`);
  const given = params?.() as Params | undefined;
  const expected = given && unsuited(given);
  return expected ? fail({ offset: 1 }, expected, name) : ok(callee.value.group);
}

/** Runs the nested steps with the fencing token, and records their result in `execution`. */
export function* runGuarded(execution: Execution, body: RunStep, held: Held, params: Params): Process {
  const { ctx } = execution;
  const { service, lock, token } = held;
  const inner = execution.branch(body);
  if (token !== undefined) inner.meta = fencingToken.set({ service, lock, token }, inner.meta);
  const firstCheck = ctx.monotonicClock() + held.validFor();
  let result = LOST;
  function* work(): Process<CallResult> {
    result = yield* inner;
    return DONE;
  }
  reportAdmission(execution.request, ctx);
  try {
    if (params.onLoss === 'continue' || firstCheck === Infinity) yield* work();
    else yield* ctx.together([work(), watch(held, firstCheck, params, ctx)], 1);
  } finally {
    execution.changed ||= inner.changed;
    execution.degraded ||= inner.degraded;
  }
  // A step such as `respond` ends the whole operation, but a failed call can still be tested by an `if`.
  if (inner.response !== undefined && inner.response !== inner.last) execution.response = inner.response;
  else execution.record(result, false);
}

/**
 * Returns when the client notices that its lease is over. A pause can fall between a check and the next step. A holder
 * that is paused when its lease ends therefore continues until the next check, a third of a lease later.
 */
function* watch(held: Held, firstCheck: Duration, params: Params, ctx: Ctx): Process<CallResult> {
  for (let due = firstCheck; ;) {
    yield* ctx.sleep(Math.max(0, due - ctx.monotonicClock()));
    const wasPaused = ctx.monotonicClock() - due > PAUSE_MIN;
    const left = held.validFor();
    if (left === 0 && !wasPaused) return DONE;
    due = ctx.monotonicClock() + (left || Math.ceil(leaseOf(params) / 3));
  }
}
