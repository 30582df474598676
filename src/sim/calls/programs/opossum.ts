/** opossum, a circuit breaker for Node.js. */
import { SECOND } from '../../../kernel/time.js';
import { CAUSES } from '../retry-rule.js';
import type { Program } from './program.js';

export const opossum: Program = {
  name: 'opossum@10',
  about:
    'A circuit breaker that opens for 30 s when over 50 % of the calls in 10 s fail, even after a single call. The timeout is 10 s, with no retries.',
  source: 'measured with opossum 10.0.0 in December 2026',
  leavesOut:
    'cache, coalescing, health checks, allowWarmUp, retries inside the breaker. An error that errorFilter accepts is modelled as a negative response (no)',
  policy: {
    timeout: 10 * SECOND,
    passDeadline: false,
    retry: { kind: 'on', causes: CAUSES },
    breaker: {
      kind: 'share',
      share: 0.5,
      last: Infinity,
      within: 10 * SECOND,
      min: 1,
      open: 30 * SECOND,
      probes: 1,
      slow: Infinity,
      timeouts: true,
      late: 'probes',
      full: true,
      window: 'rolling',
    },
  },
  features: { limit: [{ kind: 'pool', queueLimit: 0 }] },
  options: {
    'timeout: false': 'timeout: unlimited',
    'errorThresholdPercentage: 25, volumeThreshold: 20': 'breaker: share(25%, min=20)',
    'resetTimeout: 5000': 'breaker: share(open=5s)',
    'rollingCountTimeout: 60000, rollingCountBuckets: 6': 'breaker: share(within=60s, buckets=6)',
    'capacity: 2': 'limit: pool(2)',
    'fallback(() => null)': 'fallback: value(null)',
  },
};
