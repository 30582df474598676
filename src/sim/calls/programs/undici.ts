/** undici, the HTTP client of Node.js, with its `RetryAgent`. */
import { MILLISECOND, SECOND } from '../../../kernel/time.js';
import { COMMON_DEFAULTS, HTTP_LEAVES_OUT, IDEMPOTENT, keptAliveFor, type Program } from './program.js';

/** undici closes a connection after 4 s without a request, and looks a name up for each new one. */
export const UNDICI_FEATURES = { connection: keptAliveFor(4 * SECOND) };
export const UNDICI_RESOLVE = { kind: 'on-connect', min: 0 } as const;

export const undici: Program = {
  name: 'undici@8',
  about:
    'The HTTP client of Node.js with its RetryAgent. It makes 6 attempts, with pauses from 0.5 s to 8 s and no jitter. It never retries a POST or a timeout.',
  source: 'measured with undici 8.14.1 in December 2026; its API documentation',
  leavesOut: `pipelining, ${HTTP_LEAVES_OUT}. With six requests at a time, a BalancedPool gave a recovered server 21 to 25 % of the requests; with equal latencies the model gives it 13 %`,
  policy: {
    ...COMMON_DEFAULTS,
    timeout: 300 * SECOND,
    resolve: UNDICI_RESOLVE,
    attempts: 6,
    retry: {
      kind: 'on',
      causes: ['error', 'throttled', 'refused', 'reset'],
      operations: IDEMPOTENT,
      failEarly: false,
    },
    backoff: { kind: 'exponential', base: 500 * MILLISECOND, cap: 30 * SECOND },
    pushback: { kind: 'exactly', cap: 30 * SECOND, giveUp: Infinity, restart: false },
  },
  features: UNDICI_FEATURES,
  options: {
    'keepAliveTimeout: 10000': 'connection: tcp(idle=10s)',
    'maxRetries: 3': 'attempts: 4',
    'minTimeout: 100, timeoutFactor: 3': 'backoff: exponential(100ms, factor=3)',
    'maxTimeout: 5000': 'backoff: exponential(cap=5s), pushback: exactly(cap=5s)',
    'retryAfter: false': 'pushback: ignore',
    'methods: GET, POST': 'retry: on(operations=[get, post])',
    'headersTimeout: 2000': 'timeout: 2s',
    'connections: 10': 'limit: pool(10)',
    'BalancedPool, without RetryAgent': 'balance: penalties, attempts: 1',
    'an Agent, to a name with several addresses': 'balance: pinned',
  },
};
