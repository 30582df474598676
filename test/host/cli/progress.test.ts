/** The progress line shows the number of workers, the rate and the remaining time. */
import { expect, test } from 'vitest';
import { progressText } from '../../../src/host/cli/progress.js';

test.each([
  [{ runs: 500 }, undefined, '100 of 500 runs, 50.0/s, 8 s left'],
  [{ runs: 30_100, atMost: true }, 2, '100 of at most 30100 runs, 2 workers, 50.0/s, at most 10 min left'],
  [{ runs: undefined, limitMs: 8 * 3_600_000 }, 1, '100 runs, 1 worker, 50.0/s, 8.0 h left'],
  [{ runs: undefined, estimate: 200 }, undefined, '100 of about 200 runs, 50.0/s, about 2 s left'],
  [{ runs: undefined }, undefined, '100 runs, 50.0/s'],
])('%j', (work, workers, text) => {
  expect(progressText({ label: '', ...work }, 100, 2000, workers)).toBe(text);
});
