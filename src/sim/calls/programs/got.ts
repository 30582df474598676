/** got, an HTTP client for Node.js. */
import { MILLISECOND, SECOND } from '../../../kernel/time.js';
import { COMMON_DEFAULTS, HTTP_LEAVES_OUT, IDEMPOTENT, keptAliveFor, type Program } from './program.js';

export const got: Program = {
  name: 'got@16',
  about:
    'An HTTP client for Node.js. It makes 3 attempts, with pauses of 1 s and 2 s. It has no timeout and never retries a POST.',
  source: 'measured with got 16.3.2 in December 2026',
  leavesOut: `timeouts for single phases of a request, ${HTTP_LEAVES_OUT}`,
  policy: {
    ...COMMON_DEFAULTS,
    attempts: 3,
    retry: {
      kind: 'on',
      causes: ['error', 'throttled', 'refused', 'reset', 'timeout'],
      operations: IDEMPOTENT,
      failEarly: false,
    },
    backoff: { kind: 'exponential', base: SECOND, cap: Infinity, noise: 100 * MILLISECOND },
    pushback: { kind: 'exactly', cap: Infinity, giveUp: 'timeout', restart: false },
  },
  // The global agent of Node.js.
  features: { connection: keptAliveFor(5 * SECOND) },
  options: {
    'an Agent with keepAlive and no timeout': 'connection: tcp(idle=unlimited, hint=false)',
    'retry.limit: 5': 'attempts: 6',
    'retry.methods: GET, POST': 'retry: on(operations=[get, post])',
    'retry.backoffLimit: 3000, retry.noise: 500': 'backoff: exponential(cap=3s, noise=500ms)',
    'retry.maxRetryAfter: 10000': 'pushback: exactly(giveUp=10s)',
    'timeout.request: 500': 'timeout: 500ms',
    'maxSockets: 10': 'limit: pool(10)',
    'keep-alive, to a name with several addresses': 'balance: pinned',
  },
};
