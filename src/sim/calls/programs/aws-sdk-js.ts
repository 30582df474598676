/** The AWS SDK for JavaScript v3, in two versions: before and after its retry behaviour changed in November 2026. */
import { MILLISECOND, SECOND } from '../../../kernel/time.js';
import { COMMON_DEFAULTS, HTTP_LEAVES_OUT, type Program } from './program.js';

const backoff = { kind: 'full-jitter', cap: 20 * SECOND, step: MILLISECOND } as const;
const budget = { kind: 'tokens', tokens: 500, refund: 1, throttled: 5 } as const;

const options = {
  'maxAttempts: 5': 'attempts: 5',
  'retryMode: adaptive': 'pace: cubic',
  'requestTimeout: 100, throwOnRequestTimeout: true (otherwise the SDK only logs a warning)':
    'timeout: 100ms',
  'abortSignal after 2 s': 'deadline: 2s',
  'maxSockets: 200': 'limit: pool(200)',
  'an operation with a client token': 'idempotencyKeys: true',
};

export const awsSdkJs: Program = {
  name: 'aws-sdk-js@2026-11',
  about:
    'The AWS SDK for JavaScript since November 2026: 3 attempts with full jitter, a budget of 35 retries, 50 connections, no timeout.',
  source:
    'measured with @smithy/core 3.43.2, @aws-sdk/client-s3 3.1191.0 and client-dynamodb 3.1189.0 in December 2026',
  leavesOut: `the correction of clock skew, ${HTTP_LEAVES_OUT}`,
  policy: {
    ...COMMON_DEFAULTS,
    attempts: 3,
    retry: { kind: 'on', causes: ['error', 'throttled', 'refused', 'reset', 'timeout'], failEarly: false },
    backoff: { ...backoff, base: 50 * MILLISECOND, throttled: SECOND },
    pushback: { kind: 'at-least', extra: 5 * SECOND },
    budget: { ...budget, retry: 14, timeout: 14 },
    limit: { kind: 'pool', size: 50, queueLimit: Infinity, queueTimeout: Infinity, order: 'fifo' },
  },
  options: { DynamoDBClient: 'attempts: 4, backoff: full-jitter(25ms)', ...options },
};

export const awsSdkJsBefore: Program = {
  ...awsSdkJs,
  name: 'aws-sdk-js@2026-10',
  about:
    'The AWS SDK for JavaScript before November 2026. Compared with later versions, it waits twice as long after errors and half as long after throttling. Its budget is 50 retries.',
  source: 'measured with @smithy/core 3.39.0 in December 2026',
  policy: {
    ...awsSdkJs.policy,
    backoff: { ...backoff, base: 100 * MILLISECOND, throttled: 500 * MILLISECOND },
    budget: { ...budget, retry: 10, timeout: 10 },
  },
  options,
};
