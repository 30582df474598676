/** The progress line shows the number of workers, the rate and the remaining time. */
import { expect, test, vi } from 'vitest';
import { progressLine, progressText } from '../../../src/host/cli/progress.js';

test.each([
  [{ runs: 500 }, undefined, '100 of 500 runs, 50.0/s, 8 s left'],
  [{ runs: 30_100, atMost: true }, 2, '100 of at most 30100 runs, 2 workers, 50.0/s, at most 10 min left'],
  [{ runs: undefined, limitMs: 8 * 3_600_000 }, 1, '100 runs, 1 worker, 50.0/s, at most 8.0 h left'],
  [{ runs: undefined }, undefined, '100 runs, 50.0/s'],
])('%j', (work, workers, text) => {
  expect(progressText({ label: '', ...work }, 100, 2000, workers)).toBe(text);
});

test('the setting that keeps a run from being compiled is named', () => {
  const clock = { now: 1e9, duration: 4e9, refused: 'network.bandwidth' };
  expect(progressText({ label: '', runs: 1 }, 0, 2000, undefined, [clock])).toContain(
    ', not compiled: network.bandwidth, ',
  );
});

test('the simulated time of long runs counts towards the time left', () => {
  const at = (seconds: number) => ({ now: seconds * 1e9, duration: 4000e9 });
  expect(progressText({ label: '', runs: 1 }, 0, 2000, undefined, [at(1000)])).toBe(
    '1,000 of 4,000 s simulated, 6 s left',
  );
  expect(progressText({ label: '', runs: 4 }, 1, 2000, undefined, [at(3000), at(1000)])).toBe(
    '1 of 4 runs, 3,000 of 4,000 s simulated, 2 s left',
  );
});

test.each([
  [true, ['a.yaml: 10\n', 'a.yaml: 20\n']],
  [false, []],
])('in a pipe, a line is printed every ten seconds only on request (%s)', (logProgress, lines) => {
  let seconds = 0;
  const now = vi.spyOn(performance, 'now').mockImplementation(() => seconds * 1000);
  const printed: unknown[] = [];
  const write = vi.spyOn(process.stderr, 'write').mockImplementation((text) => printed.push(text) > 0);
  const line = progressLine({ logProgress });
  for (; seconds < 25; seconds++) line.show('folder/a.yaml', () => String(seconds));
  line.end();
  for (const spy of [now, write]) spy.mockRestore();
  expect(printed).toEqual(lines);
});
