/** The latency limits that the charts of a sweep show. */
import { expect, test } from 'vitest';
import { limitsOf } from '../../../../src/experiment/search/sweep/run.js';
import { parsed, queueText } from '../../../support/queues.js';

test('the limit of a client group is its strictest bound on p99', () => {
  const more = 'expect: [ p99(users) < 60ms, p99(users) < 80ms, mean(users) < 1s ]\n';
  expect(limitsOf(parsed(queueText({ more })))).toEqual([{ client: 'users', limit_ms: 60 }]);
});
