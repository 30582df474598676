/** The changes to a load balancer that are worth trying when an expectation fails. */
import { change } from '../../../src/model/index.js';
import { FAILURE_TIMEOUT_CHANGES } from '../../kit/params.js';

export const changes = {
  prefer: [
    change.to('zone', ['latency', 'cost'], { from: ['none'] }),
    change.to('none', 'overload', { givesUp: 'locality' }),
  ],
  balance: [
    change.to('least-connections', ['latency', 'overload', 'imbalance', 'faults'], {
      from: ['round-robin', 'smooth-weighted', 'static-round-robin', 'first', 'random'],
    }),
    change.to('least-connections', 'overload', {
      from: ['hash', 'ip-hash', 'consistent-hash'],
      givesUp: 'affinity',
    }),
    change.to('round-robin', 'faults', { from: ['least-connections', 'peak-ewma'] }),
  ],
  loadBound: change.to(125, 'overload', { givesUp: 'strict affinity' }),
  balancePer: change.to('request', ['latency', 'overload'], { givesUp: 'sticky sessions' }),
  connections: change.to('keep-alive', 'latency', { from: ['close'] }),
  resolve: change.to('ttl', 'faults'),
  connectTimeout: change.less('faults'),
  maxRequests: change.limit('requests'),
  maxConnections: change.limit('connection slots', { givesUp: 'protection of the upstream' }),
  queueLimit: change.more('errors', { start: 100 }),
  queueTimeout: change.more('errors'),
  attempts: [change.more(['faults', 'errors']), change.less('overload')],
  redispatch: change.to(true, 'faults'),
  retryTimeouts: change.to(true, 'faults'),
  retryErrors: change.to(true, 'errors'),
  resend: change.to('idempotent', 'safety'),
  check: [change.to('connect', 'faults'), change.to('request', 'faults')],
  checkInterval: change.less('faults'),
  checkTimeout: change.more('errors'),
  fall: FAILURE_TIMEOUT_CHANGES,
  maxFails: [change.less('faults', { start: 6 }), change.more('errors')],
  failTimeout: change.less('errors'),
  panicBelow: change.to('50%', 'errors'),
  slowStart: change.more('faults', { start: '15s' }),
};
