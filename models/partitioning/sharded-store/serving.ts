/**
 * Executes requests at the owner of a slot, and responds when the result is committed.
 *
 * A retried request is recognised by its client session and is not executed again. Sessions are stored per slot and
 * move with it, because a retry has the same key and therefore the same slot (as in RIFL: Lee et al., SOSP 2015).
 */
import type { Request } from '../../../src/model/index.js';
import { operationOf, recordedOutcome, respondWithOutcome } from '../../kit/key-value.js';
import { read } from './reads.js';
import { propose } from './replication.js';
import type { Slot, State } from './state.js';
import type { Ctx } from './types.js';

export function execute(state: State, number: number, slot: Slot, request: Request, ctx: Ctx): void {
  state.served += 1;
  if (request.f === 'read') {
    read(state, number, slot, request, ctx);
    return;
  }
  const operation = operationOf(request);
  if (typeof operation === 'string') {
    ctx.fail(request, operation);
    return;
  }
  const outcome = recordedOutcome(slot.machine, operation);
  if (outcome === undefined) propose(state, number, slot, { operation, request }, ctx);
  else {
    ctx.sometimes('a retried request gets the response stored in its session');
    if (slot.copiedSessions.has(operation.client))
      ctx.sometimes('a retried request is deduplicated after its slot has moved');
    respondWithOutcome(request, outcome, ctx);
  }
}
