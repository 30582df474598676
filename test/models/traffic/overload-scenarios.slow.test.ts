/** Tests the results that the comments of the overload scenarios state for intermediate sweep variants. */
import { expect, test } from 'vitest';
import { pointOf } from '../../support/small-scenario.js';

test.each([
  ['rate-limits', 'limit', '170/s for all together', 'availability(quiet) < 85%'],
  ['flash-sale', 'door', 'no limit', 'availability(buyers) < 20%'],
  ['store-gone', 'mode', 'fail open', 'availability(users) < 70%'],
  ['ten-nodes', 'limit', '10/s each, 3 nodes in use', 'throughput(customer) < 31/s'],
  ['metastable', 'setting', 'adaptive LIFO', 'recovers(users) within 5s'],
  ['priority-shedding', 'queue', 'serves by priority', 'availability(checkout) < 85%'],
  ['remedies', 'remedy', 'backpressure', 'availability(users) > 65%'],
])('%s with %s %s: %s', (file, path, variant, expectation) => {
  const point = pointOf(
    `overload/${file}.yaml`,
    { [path]: variant },
    { runs: variant === 'no limit' ? 20 : 1, expect: [expectation] },
  );
  // Without a limit the backlog also grows, which is reported as a separate failure reason.
  const others = point.reasons.filter(
    (reason) => variant !== 'no limit' || reason.kind !== 'growing backlog',
  );
  expect([point.expectations![0]!.verdict, others]).toEqual(['pass', []]);
  expect(point.throughputOverTime!.length).toBeGreaterThan(15);
});
