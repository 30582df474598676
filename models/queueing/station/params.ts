/** The parameters of a station. */
import { choice, count, delay, delays, flag, names, ratio, routes } from '../../../src/model/index.js';
import { overloadParams } from '../../kit/overload.js';

export const params = {
  servers: count(1, 'number of servers: requests served at the same time', { min: 1, unlimited: true }),
  queueLimit: count(
    'unlimited',
    'capacity of the queue, not counting those in service; further requests are rejected',
    {
      min: 0,
      unlimited: true,
    },
  ),
  discipline: choice(
    ['fifo', 'lifo', 'random', 'priority', 'preemptive', 'processor-sharing', 'srpt'],
    'fifo',
    'order of service',
  ),
  ...overloadParams,
  service: delays('exponential(1ms)', 'service time of a request'),
  priorities: names(
    'operations by priority, the most urgent first; others come last (disciplines priority and preemptive, and shed). If ' +
      'none is named, the priority of the clients decides',
  ),
  patience: delay('unlimited', 'waiting time after which a request leaves unserved', {
    unlimited: true,
  }),
  balking: choice(
    ['none', 'at-length', 'discouraged'],
    'none',
    'which requests do not join. at-length: of those that find balkLength or more in the station, the share ' +
      'balkShare; discouraged: one that finds n joins with probability 1/(n+1)',
  ),
  balkLength: count(10, 'number in the station from which on some balk', { min: 1 }),
  balkShare: ratio('100%', 'share of those that balk then'),
  retries: count(0, 'number of retries of a request that finds the queue full, before it is rejected', {
    unlimited: true,
  }),
  retryAfter: delay('exponential(10ms)', 'time between these retries'),
  contention: ratio('0%', 'Universal Scalability Law: sigma, the share of the work that is serial'),
  crosstalk: ratio('0%', 'Universal Scalability Law: kappa, the cost of coordination for each pair'),
  next: routes('groups to which served requests go next; the rest are answered'),
  answer: flag(true, 'whether the sender gets an answer'),
};
