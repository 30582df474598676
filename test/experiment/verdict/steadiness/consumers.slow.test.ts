/** Consumers that cannot keep up do not pass, even if short runs show no trend in their queue. */

import { expect, test } from 'vitest';
import { decided } from '../../../support/decided.js';
import { parsed } from '../../../support/queues.js';
import { resultOf } from '../../../support/result-of.js';

const system = (work: string, rest = '') => `
duration: 60s
warmUp: 5s
nodes:
  q: { model: messaging/queue, params: { consumers: w, prefetch: 5 } }
  w: { model: service, count: 2, params: { threads: 1, operations: [ wait ${work} ] } }
clients:
  users: { target: q, arrivals: poisson(10/s), operations: { write: 100% } }
expect: [ lag(w) < 1min ]
${rest}`;

test.each([
  ['200ms', 'fail'],

  ['150ms', 'pass'],
])('two consumers that need %s for each of ten messages per second get the verdict %s', (work, verdict) => {
  expect(decided(parsed(system(work)), 3).verdict).toBe(verdict);
});

/** A load of 100.5 % would use the whole budget of a continuation. */
const SMALL_BUDGET = 'maxEvents: 200000';

test('a load of 100.5 % does not pass', () => {
  expect(decided(parsed(system('201ms', SMALL_BUDGET)), 3).verdict).not.toBe('pass');
});

test('a backlog that an early fault leaves behind is not taken for the usual queue length', () => {
  const fault = 'faults: [ { at: 2s, for: 6s, pause: w } ]';
  expect(decided(parsed(system('201ms', `${fault}\n${SMALL_BUDGET}`)), 3).verdict).not.toBe('pass');
  expect(decided(parsed(system('100ms', fault)), 3).verdict).toBe('pass');
});

test.each([
  ['100ms', 'fail'],
  ['70ms', 'pass'],
])(
  'a consumer of a log that needs %s for each of ten records per second gets the verdict %s',
  (work, verdict) => {
    const text = `
duration: 60s
warmUp: 5s
nodes:
  log: { model: streaming/log, params: { partitions: 2 } }
  w: { model: streaming/consumer, params: { log: log, operations: [ wait ${work} ] } }
clients:
  users: { target: log, arrivals: poisson(10/s), operations: { write: 100% }, keys: uniform(100) }
expect: [ lag(w) < 1min ]`;
    expect(resultOf(text, 3).verdict).toBe(verdict);
  },
);
