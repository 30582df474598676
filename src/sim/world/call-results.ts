/** Converts the responses of the call engine to the results that processes receive. */
import { type CallResult, type Relayed, unknownOutcome } from '../../model/message.js';
import type { Response } from '../calls/outgoing.js';

/** The placeholder result for a call that had not finished when the process continued. */
export const IN_PROGRESS: CallResult = {
  ok: false,
  status: 'unknown',
  error: unknownOutcome('still in progress'),
};

export function resultOf({ status, value, error = status, code, degraded }: Response): CallResult {
  if (status === 'ok') return { ok: true, value, degraded: degraded === true };
  if (status === 'unknown') return { ok: false, status, error: unknownOutcome(error), code };
  return { ok: false, status: status === 'no' ? status : 'failed', error, code };
}

export function relayedOf(response: Response): Relayed {
  const timedOut = response.status === 'unknown' && response.from === undefined;
  const kind = response.failure?.kind;
  const broken = timedOut ? 'timeout' : kind === 'refused' || kind === 'reset' ? kind : undefined;
  if (broken !== undefined) return Object.assign(resultOf(response), { broken } as const);
  const { failure, meta } = response;
  return (failure ?? meta) === undefined
    ? resultOf(response)
    : Object.assign(resultOf(response), { failure, meta });
}
