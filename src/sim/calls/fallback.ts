/**
 * Fallbacks, which supply a substitute response when a call fails. The response is marked as degraded up to the client.
 */
import type { Variant } from '../../language/variants.js';
import type { Operation } from './edge.js';
import { joinTokens } from './identity.js';
import type { Response } from './outgoing.js';

export const FALLBACKS: readonly Variant[] = [
  { name: 'none', about: 'No fallback. The call returns the failure.', example: 'none', arguments: {} },
  {
    name: 'value',
    about: 'Returns the given value as the response.',
    example: 'value(null)',
    arguments: { value: { kind: 'json' } },
  },
  {
    name: 'call',
    about: 'Sends the request to another node group.',
    example: 'call(replicas)',
    arguments: { group: { kind: 'name' } },
  },
];

/** The outcome of an operation whose attempts all failed. It is unknown if any attempt may have taken effect. */
export function failureOf({ unknownOutcome, tokens }: Operation, last: Response): Response {
  const weakest: Response =
    unknownOutcome === undefined || (unknownOutcome === last && last.status === 'unknown')
      ? last
      : { ...last, status: 'unknown', error: unknownOutcome.error, code: unknownOutcome.code };
  return weakest.tokens === tokens ? weakest : { ...weakest, tokens };
}

/** Replaces a failure with the value of a fallback. */
export function substituted(
  { error, code, failure, tokens, from }: Response,
  value: Response['value'],
): Response {
  return { status: 'ok', value, error, code, failure, meta: undefined, degraded: true, tokens, from };
}

/**
 * Whether the group was already called for this operation. This prevents loops when two groups fall back to each other.
 */
export function wasCalled(operation: Operation, group: string): boolean {
  for (let each: Operation | undefined = operation; each !== undefined; each = each.insteadOf)
    if (each.edge.group === group) return true;
  return false;
}

/**
 * Combines the response of a fallback with the failed `first` response. If the first call may have taken effect and the
 * fallback fails, the outcome stays unknown.
 */
export function joined(first: Response, other: Response): Response {
  const { status } = other;
  const tokens = joinTokens(first.tokens, other.tokens);
  if (status !== 'ok' && first.status === 'unknown')
    return { ...other, tokens, status: 'unknown', error: first.error, code: first.code, degraded: undefined };
  return { ...other, tokens, degraded: status === 'ok' || status === 'no' ? true : undefined };
}
