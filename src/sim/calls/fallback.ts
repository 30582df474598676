/** Fallbacks: substitute answers when the callee fails. They are marked as degraded up to the client. */
import type { Variant } from '../../language/variants.js';
import type { Operation } from './edge.js';
import { joinTokens } from './identity.js';
import type { Response } from './outgoing.js';

export const FALLBACKS: readonly Variant[] = [
  { name: 'none', about: 'None: the failure is returned.', example: 'none', arguments: {} },
  {
    name: 'value',
    about: 'This value is returned.',
    example: 'value(null)',
    arguments: { value: { is: 'json' } },
  },
  {
    name: 'call',
    about: 'Another node group gets the request.',
    example: 'call(replicas)',
    arguments: { group: { is: 'name' } },
  },
];

/** Whether the group was already asked for this operation: two groups may be each other's fallback. */
export function wasAsked(operation: Operation, group: string): boolean {
  for (let each: Operation | undefined = operation; each !== undefined; each = each.insteadOf)
    if (each.edge.group === group) return true;
  return false;
}

/**
 * Combines the answer of a fallback with the failed `first` one: if that may have taken effect, a failure here does not
 * change it.
 */
export function joined(first: Response, other: Response): Response {
  const { status } = other;
  const tokens = joinTokens(first.tokens, other.tokens);
  if (status !== 'ok' && first.status === 'unknown')
    return { ...other, tokens, status: 'unknown', error: first.error, code: first.code, degraded: undefined };
  return { ...other, tokens, degraded: status === 'ok' || status === 'no' ? true : undefined };
}
