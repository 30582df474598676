import { expect, test } from 'vitest';
import { parsed, resultOf } from '../../experiment/queues.js';

test('requests that wait for a server count as the queue of the balancer', () => {
  // M/M/1 at half load: 0.5 wait on average.
  const text = `
duration: 20s
network: { latency: 0ms }
nodes:
  lb: { model: traffic/load-balancer, params: { servers: api, maxConnections: 1 } }
  api: { model: queueing/station, params: { service: exponential(1ms) } }
clients: { users: { target: lb, arrivals: poisson(500/s), history: false } }
expect: [ queue(lb) < 0.4, queue(lb) < 0.6 ]`;
  expect(resultOf(parsed(text), 2).expectations.map(({ verdict }) => verdict)).toEqual(['invalid', 'valid']);
});
