/** cockatiel, a set of resilience policies for Node.js. Each policy is off unless the scenario enables it. */
import { MILLISECOND, SECOND } from '../../../kernel/time.js';
import { CAUSES } from '../retry-rule.js';
import type { Program } from './program.js';

const breaker = { wait: true, full: true, late: 'counted' } as const;
const backoff = { base: 128 * MILLISECOND, cap: 30 * SECOND };

export const cockatiel: Program = {
  name: 'cockatiel@4',
  about:
    'A library of retry, circuit breaker, bulkhead and timeout policies. Each is off unless the scenario sets it. Calls wait for the trial call of a half-open breaker. The sampling breaker opens only at 5 or more failures per second.',
  source: 'measured with cockatiel 4.0.0 in December 2026; its README',
  leavesOut:
    'a backoff for halfOpenAfter, lists of delays, a breaker outside the retries. If the timeout wraps the breaker, the modelled breaker does not see how a timed-out call ends. With several probes, the modelled breaker reopens without waiting for all of them',
  policy: { timeout: Infinity, passDeadline: false, retry: { kind: 'on', causes: CAUSES, failEarly: false } },
  features: {
    backoff: [
      { kind: 'smooth-jitter', ...backoff },
      { kind: 'exponential', ...backoff },
      { kind: 'full-jitter', ...backoff },
      { kind: 'equal-jitter', ...backoff },
    ],
    breaker: [
      { kind: 'failures', ...breaker },
      { kind: 'share', min: 'auto', window: 'sampled', ...breaker },
    ],
    limit: [{ kind: 'pool', queueLimit: 0 }],
  },
  options: {
    'retry without options': 'attempts: unlimited',
    'retry: maxAttempts 6': 'attempts: 7',
    ExponentialBackoff: 'backoff: smooth-jitter',
    'initialDelay 1000, maxDelay 20000, exponent 3': 'backoff: smooth-jitter(1s, 20s, factor=3)',
    'ConsecutiveBreaker(3), halfOpenAfter 10000': 'breaker: failures(3, open=10s)',
    'SamplingBreaker: threshold 0.2, duration 30000': 'breaker: share(20%, within=30s)',
    'SamplingBreaker: threshold 0.2, duration 30000, minimumRps 2': 'breaker: share(20%, within=30s, min=60)',
    'CountBreaker: threshold 0.2, size 50': 'breaker: share(20%, last=50)',
    'halfOpenSampling: calls 4, threshold 0.25': 'breaker: failures(3, probes=4, tolerate=25%)',
    'wrap(breaker, timeout)': 'timeout: 1s, breaker: failures(3)',
    'wrap(timeout, breaker)': 'timeout: 1s, breaker: failures(3, timeouts=false)',
    'bulkhead(10, 5)': 'limit: pool(10, queueLimit=5)',
  },
};
