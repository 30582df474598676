/** Marks interrupted results: they state how many runs were completed, and never pass. */
import { formatCount } from '../../analysis/format.js';
import { type Verdict, worst } from '../../analysis/verdict.js';

/** Describes an interruption, for example `interrupted after 2 of 20 runs, which passed`. */
export const interruptedText = (done: number, requested: number, verdict?: Verdict): string =>
  `interrupted after ${formatCount(done)} of ${formatCount(requested, 'run')}${verdict === 'pass' ? ', which passed' : ''}`;

/** The result of `done` runs out of `requested`. A failed result stays failed; any other becomes inconclusive. */
export function cutShort<R extends { readonly verdict: Verdict; readonly reasons: readonly string[] }>(
  result: R,
  done: number,
  requested: number,
): R {
  const { verdict, reasons } = result;
  return {
    ...result,
    verdict: worst([verdict, 'inconclusive']),
    reasons: [...reasons, interruptedText(done, requested, verdict)],
  };
}
