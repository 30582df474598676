/** Marks interrupted results: they say how many runs are missing, and are never valid. */
import { formatCount } from '../analysis/format.js';
import { type Verdict, worst } from '../analysis/verdict.js';

/** `interrupted after 2 of 20 runs, which passed` */
export const interruptedText = (done: number, asked: number, verdict?: Verdict): string =>
  `interrupted after ${formatCount(done)} of ${formatCount(asked, 'run')}${verdict === 'pass' ? ', which passed' : ''}`;

/** The result of `done` runs out of `asked`. An invalid result stays invalid. */
export function cutShort<R extends { readonly verdict: Verdict; readonly reasons: readonly string[] }>(
  result: R,
  done: number,
  asked: number,
): R {
  const { verdict, reasons } = result;
  return {
    ...result,
    verdict: worst([verdict, 'inconclusive']),
    reasons: [...reasons, interruptedText(done, asked, verdict)],
  };
}
