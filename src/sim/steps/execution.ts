/** The state of one request while its steps run: results of calls, and the response. */
import { type CallResult, type Request, unknownOutcome } from '../../model/message.js';
import type { Process } from '../../model/process.js';
import type { Execution } from './step.js';

export const newExecution = (
  request: Request,
  ctx: Execution['ctx'],
  caller: Execution['caller'] = ctx,
  rounds: Execution['rounds'] = {},
): Execution => ({
  request,
  ctx,
  caller,
  rounds,
  last: undefined,
  open: false,
  response: undefined,
  value: null,
  degraded: false,
  changed: false,
});

/**
 * Records the result of a call or branch for the next `if`. If a write returns no value, the earlier value is kept.
 */
export function recordResult(execution: Execution, result: CallResult, reads: boolean): void {
  execution.last = result;
  execution.open = !result.ok;
  if (!result.ok) return;
  if (reads || result.value !== null) execution.value = result.value;
  if (result.degraded) execution.degraded = true;
}

/** The result of a call that returned the code `known-null`. */
export const KNOWN_NULL: CallResult = { ok: true, value: null, degraded: false };

/** The result of the steps so far. */
export function outcomeOf({ response, open, last, value, degraded }: Execution): CallResult {
  return response ?? (open ? last! : { ok: true, value, degraded });
}

/** The response to the request. A failure becomes `unknown` if an earlier call may have changed something. */
export function responseOf(execution: Execution): CallResult {
  const outcome = outcomeOf(execution);
  if (outcome.ok || outcome.status !== 'failed' || !execution.changed) return outcome;
  return { ok: false, status: 'unknown', error: unknownOutcome(outcome.error), code: outcome.code };
}

/** The process of a step that has nothing to do. */
export function* nothing(): Process {}
