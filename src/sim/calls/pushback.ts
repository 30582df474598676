/** Retry delays that a server requests: `Retry-After` in HTTP (RFC 9110 §10.2.3), pushback in gRPC (gRFC A6). */
import type { Duration } from '../../kernel/time.js';
import type { Variant } from '../../language/variants.js';
import type { Policy } from '../../model/policy.js';

const limit = { kind: 'duration', default: 'unlimited', unlimited: true } as const;

export const PUSHBACKS: readonly Variant[] = [
  {
    name: 'ignore',
    about: 'Ignores the requested delay and uses only the backoff.',
    example: 'ignore',
    arguments: {},
  },
  {
    name: 'exactly',
    about:
      'Waits for the requested delay, up to `cap`. Does not retry if the delay exceeds `giveUp`, which is a duration or the keyword `timeout`. With `restart=true`, the backoff is reset to its first pause.',
    example: 'exactly(cap=30s)',
    arguments: {
      cap: limit,
      giveUp: { ...limit, or: 'timeout' },
      restart: { kind: 'flag', default: 'false' },
    },
  },
  {
    name: 'at-least',
    about: 'Extends the backoff to the requested delay, but by no more than `extra`.',
    example: 'at-least(extra=5s)',
    arguments: { extra: limit },
  },
];

/** The pause in ns, given the caller's backoff (`own`) and the server's `requested` delay; `Infinity` for no retry. */
export function agreedPause(
  { pushback, timeout }: Policy,
  own: Duration,
  requested: Duration | undefined,
): Duration {
  // A corrupted reply may contain any value.
  if (pushback.kind === 'ignore' || typeof requested !== 'number' || !(requested >= 0)) return own;
  if (pushback.kind === 'at-least')
    return Math.max(own, Math.min(Math.round(requested), own + pushback.extra));
  const { cap, giveUp } = pushback;
  return requested > (giveUp === 'timeout' ? timeout : giveUp)
    ? Infinity
    : Math.min(cap, Math.round(requested));
}
