/** axios with the plugin axios-retry. */
import { MILLISECOND, SECOND } from '../../../kernel/time.js';
import { COMMON_DEFAULTS, HTTP_LEAVES_OUT, IDEMPOTENT, keptAliveFor, type Program } from './program.js';

export const axiosRetry: Program = {
  name: 'axios-retry@4',
  about:
    'axios with its retry plugin. It makes 4 attempts without a pause and has no timeout. After a connection error, it retries even a POST.',
  source: 'measured with axios-retry 4.5.0 and axios 1.22.0 in December 2026; its README',
  leavesOut: `the jitter that exponentialDelay adds to Retry-After, ${HTTP_LEAVES_OUT}`,
  policy: {
    ...COMMON_DEFAULTS,
    attempts: 4,
    retry: {
      kind: 'on',
      causes: ['error', 'throttled', 'refused', 'reset'],
      operations: IDEMPOTENT,
      others: ['refused', 'reset'],
    },
    pushback: { kind: 'at-least', extra: Infinity },
  },
  features: {
    // The global agent of Node.js.
    connection: keptAliveFor(5 * SECOND),
    backoff: [
      { kind: 'exponential', base: 200 * MILLISECOND, cap: Infinity, extra: 0.2 },
      { kind: 'linear', base: 100 * MILLISECOND },
    ],
  },
  options: {
    'retries: 5': 'attempts: 6',
    'retryDelay: exponentialDelay': 'backoff: exponential',
    'retryDelay: linearDelay(500)': 'backoff: linear(500ms)',
    'timeout: 300': 'deadline: 300ms',
    'timeout: 300, shouldResetTimeout: true': 'timeout: 300ms',
    'retryCondition: isRetryableError': 'retry: on(operations=all)',
    'maxSockets: 10': 'limit: pool(10)',
    'keep-alive, to a name with several addresses': 'balance: pinned',
  },
};
