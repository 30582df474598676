/** The parameters of a station. */
import { change, choice, count, ratio, routes, withChanges } from '../../../src/model/index.js';
import { contentionParams } from '../../kit/contention.js';
import { FAIR } from '../../kit/fairness.js';
import { overloadParams } from '../../kit/overload.js';
import { noChanges, QUEUE_LIMIT_CHANGES, shared } from '../../kit/params.js';

const definitions = {
  servers: shared.servers(1, undefined, { unlimited: true }),
  queueLimit: shared.queueLimit(
    'unlimited',
    'Requests that are being served do not count towards the limit. Requests that arrive at a full queue are rejected',
  ),
  discipline: shared.discipline(
    ['fifo', 'lifo', 'random', 'fair', 'priority', 'preemptive', 'processor-sharing', 'srpt'],
    'fifo',
    FAIR,
  ),
  keyWeights: shared.keyWeights(),
  ...overloadParams,
  service: shared.serviceByOperation('exponential(1ms)'),
  priorities: shared.priorities(
    'The disciplines `priority` and `preemptive` and load shedding use this order. If the list is empty, each request keeps the priority that its client set',
  ),
  queueTimeout: shared.queueTimeout(
    'unlimited',
    'After this time, the request leaves the queue without being served (reneging)',
  ),
  balking: choice(
    ['none', 'at-length', 'discouraged'],
    'none',
    'Rule by which arriving requests refuse to join the queue (balking). With `at-length`, a request balks with probability `balkShare` if ' +
      'the station holds at least `balkLength` requests. With `discouraged`, a request that finds n others joins with probability 1/(n+1)',
  ),
  balkLength: count(
    10,
    'Number of requests in the station, queued or in service, at which new requests start to refuse to join (balk)',
    { min: 1 },
  ),
  balkShare: ratio(
    '100%',
    'Probability that a new request refuses to join (balks) when the station holds at least `balkLength` requests',
  ),
  retries: count(
    0,
    'Maximum number of retries for a request that finds the queue full. After the last retry, the request is rejected',
    {
      unlimited: true,
    },
  ),
  randomBackoff: shared.randomBackoff('exponential(10ms)', 'A request is retried if it finds the queue full'),
  ...contentionParams,
  next: routes(
    'Node groups to which requests move after this station has served them, each with a routing probability. Requests that do not move on are complete',
  ),
  reply: shared.reply(),
};

export const params = withChanges(definitions, {
  servers: change.hardware('servers'),
  queueLimit: QUEUE_LIMIT_CHANGES,
  discipline: change.to('fifo', 'latency', { from: ['lifo', 'random'] }),
  service: change.work(),
  queueTimeout: [
    change.more('errors'),
    change.less('collapse', { start: '1s', givesUp: 'requests that wait too long', shedsLoad: true }),
  ],
  retries: [change.more('errors'), change.less('overload', { givesUp: 'requests that find the queue full' })],
  randomBackoff: [change.more('errors'), change.less('latency')],
  ...noChanges('keyWeights', 'balking', 'balkLength', 'balkShare', 'reply'),
});
