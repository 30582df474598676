/** The input and the output of pooling an expectation over runs. */
import type { Evaluation } from '../../../analysis/check/evaluation.js';
import type { ExpectationResult } from '../../../analysis/results/result.js';

/** A run's evaluation of the expectation. */
export interface SeedEvaluation {
  readonly seed: string;
  readonly evaluation: Evaluation;
}

export interface Pooled {
  readonly result: ExpectationResult;
  /** The reason, if the verdict is not `pass`. */
  readonly reason: string | undefined;
}
