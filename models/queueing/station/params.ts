/** The parameters of a station. */
import { choice, count, ratio, routes } from '../../../src/model/index.js';
import { overloadParams } from '../../kit/overload.js';
import { shared } from '../../kit/params.js';

export const params = {
  servers: shared.servers(1, undefined, { unlimited: true }),
  queueLimit: shared.queueLimit(
    'unlimited',
    'Requests in service do not count. Requests that arrive at a full queue are rejected',
  ),
  discipline: shared.discipline(
    ['fifo', 'lifo', 'random', 'priority', 'preemptive', 'processor-sharing', 'srpt'],
    'fifo',
  ),
  ...overloadParams,
  service: shared.serviceByOperation('exponential(1ms)'),
  priorities: shared.priorities(
    'The disciplines `priority` and `preemptive` and load shedding use this order. If the list is empty, the priority set by the client applies',
  ),
  queueTimeout: shared.queueTimeout('unlimited', 'After that time the request leaves unserved (reneging)'),
  balking: choice(
    ['none', 'at-length', 'discouraged'],
    'none',
    'Which arriving requests refuse to join the queue. `at-length`: the share `balkShare` of those that find at least ' +
      '`balkLength` requests in the station. `discouraged`: a request that finds n others joins with probability 1/(n+1)',
  ),
  balkLength: count(10, 'Number of requests in the station at which arrivals start to balk', { min: 1 }),
  balkShare: ratio('100%', 'Share of arrivals that balk once `balkLength` is reached'),
  retries: count(0, 'Number of times that a request tries again to join a full queue before it is rejected', {
    unlimited: true,
  }),
  randomBackoff: shared.randomBackoff('exponential(10ms)', 'It applies to the retries of a rejected request'),
  contention: ratio('0%', 'Share of the work that is serial (sigma in the Universal Scalability Law)'),
  crosstalk: ratio(
    '0%',
    'Coordination cost per pair of concurrent requests (kappa in the Universal Scalability Law)',
  ),
  next: routes(
    'Node groups that receive requests after service at this station, each with the share of requests that it receives. The remaining requests complete here',
  ),
  reply: shared.reply(),
};
