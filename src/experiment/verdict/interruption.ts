/** Marks interrupted results: they state how many runs were completed, and never pass. */
import { worst } from '../../analysis/verdict.js';
import type { Outcome } from './reasons.js';

/** The result of `done` runs out of `requested`. A failed result stays failed; any other becomes inconclusive. */
export function cutShort<R extends Outcome>(result: R, done: number, requested: number): R {
  const { verdict, reasons } = result;
  return {
    ...result,
    verdict: worst([verdict, 'inconclusive']),
    reasons: [...reasons, { kind: 'interrupted', done, requested, passed: verdict === 'pass' }],
  };
}
