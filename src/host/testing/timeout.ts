/** Ends a hunt that has outlasted the timeout of its test. vitest cannot interrupt it, and would only say afterwards that it timed out. */
import * as vitest from 'vitest';
import { formatCount } from '../../analysis/format.js';
import { roundedUp } from '../../kernel/samples.js';

/** The suggested timeout is this multiple of the estimated time, because other machines may be slower. */
const MARGIN = 4;
/** The least number of cases from which that time is estimated. */
const SAMPLE = 10;

/** Starts the clock. The function that it returns throws if the timeout has passed. */
export function watchTimeout(): (done: number, planned: number) => void {
  // Older versions of vitest lack this class, and 0 means that there is no timeout.
  const { TestRunner } = vitest as Partial<typeof vitest>;
  const timeoutMs = TestRunner?.getCurrentTest()?.timeout || Infinity;
  const startedAt = performance.now();
  let firstAt = startedAt;
  return (done, planned) => {
    const now = performance.now();
    if (done === 1) firstAt = now;
    if (now - startedAt <= timeoutMs || done < Math.min(planned, SAMPLE)) return;
    const neededMs = firstAt - startedAt + ((now - firstAt) * planned) / done;
    const suggested = roundedUp(Math.ceil(MARGIN * neededMs), 1);
    throw new Error(
      `The test's timeout of ${formatCount(timeoutMs)} ms is too short: ${formatCount(done)} of ${formatCount(planned, 'case')} ran, without a failure.\n` +
        `Give the test more time, as in test('…', { timeout: ${suggested} }, …), or choose fewer cases with the option runs.`,
    );
  };
}
