/** grpc-js, the gRPC client for Node.js. `error` stands for the status UNAVAILABLE. */
import { SECOND } from '../../../kernel/time.js';
import { FREE_CONNECTION } from '../connection.js';
import { COMMON_DEFAULTS, type Program } from './program.js';

export const grpcJs: Program = {
  name: 'grpc-js@1.14',
  about:
    'gRPC for Node.js. By default it makes one attempt and has no deadline. All calls go to the first server that accepts a connection, and share that connection. Calls beyond the server’s stream limit wait. It learns of new servers only after a connection has closed or failed, at least 30 s after its last look-up.',
  source: 'measured with @grpc/grpc-js 1.14.7 in December 2026; gRFC A6 and A50',
  leavesOut:
    'streaming, waitForReady, the CPU time and memory of a connection without TLS, the misreading of timeouts such as "0.3s" in a service config, both kinds of ejection together. The model connects and looks names up only for a request, and not in the background. It never sends a waiting call that expires together with a running one',
  policy: {
    ...COMMON_DEFAULTS,
    retry: { kind: 'on', causes: ['error', 'refused', 'reset'], max: 5, failEarly: false },
    pushback: { kind: 'exactly', cap: Infinity, giveUp: Infinity, restart: true },
    balance: { kind: 'pick-first' },
    connection: { ...FREE_CONNECTION, streams: Infinity, single: true },
    resolve: { kind: 'on-connect', min: 30 * SECOND },
    reconnect: { kind: 'exponential', base: SECOND, cap: 120 * SECOND, factor: 1.6, jitter: 0.2 },
  },
  features: {
    backoff: [{ kind: 'exponential', jitter: 0.2 }],
    hedge: [{ kind: 'after', delay: 0, onFailure: true }],
  },
  options: {
    'retryPolicy: maxAttempts 4, backoff 0.1s to 1s, multiplier 3':
      'attempts: 4, backoff: exponential(100ms, 1s, factor=3)',
    'status codes UNAVAILABLE and RESOURCE_EXHAUSTED': 'retry: on([error, refused, reset, throttled])',
    'retryThrottling: maxTokens 10, tokenRatio 0.1': 'budget: throttling(10, 0.1)',
    'hedgingPolicy: maxAttempts 3, hedgingDelay 0.1s': 'hedge: after(100ms, max=2)',
    'grpc-node.retry_max_attempts_limit: 8': 'retry: on(max=8)',
    'deadline in 400 ms': 'deadline: 400ms',
    'the server passes { parent: call }': 'passDeadline: true',
    'grpc.keepalive_time_ms: 10000': 'connection: tcp(heartbeat=10s)',
    'grpc.max_connection_age_ms: 30000, at the server': 'connection: tcp(maxAge=30s)',
    round_robin: 'balance: round-robin',
    'failure_percentage_ejection: threshold 50, request_volume 10': 'eject: share(50%, min=10)',
    'success_rate_ejection: stdev_factor 1900': 'eject: outliers(1.9)',
    'grpc.max_reconnect_backoff_ms: 5000': 'reconnect: exponential(cap=5s)',
    'grpc.max_concurrent_streams: 10, at the server': 'connection: tcp(streams=10)',
  },
};
