/**
 * Node flags for processes that run many tests.
 *
 * Simulations make short-lived objects, so a larger young generation saves collections.
 * With pretenuring, one test with a backlog would make all later tests allocate requests in the old generation.
 */
export const LONG_LIVED = [
  '--min-semi-space-size=32',
  '--max-semi-space-size=32',
  '--single-threaded-gc',
  '--no-allocation-site-pretenuring',
];
