/**
 * When only one of two compared designs has a bound on a measure, the other design "borrows" that bound. Every run
 * records its measures, so the borrowed bound is checked afterwards, without changing that design's runs or verdict.
 */
import type { Result } from '../../../analysis/results/result.js';
import { withoutBound } from '../../../scenario/expectations/keyword.js';
import { evaluateMeasured, type Measured, metricsIn } from '../../../scenario/expectations/measured.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { RunSummary } from '../../run/summary.js';

export interface Borrowing {
  /** The scenario with the borrowed expectations after its own. */
  readonly scenario: Scenario;
  /** Converts a run of the original scenario into a run of `scenario`, by evaluating the borrowed expectations. */
  checked(run: RunSummary): RunSummary;
}

/** Returns `undefined` if there is nothing to borrow, because `own` bounds every measure that `other` bounds. */
export function borrowingOf(own: Scenario, other: Scenario): Borrowing | undefined {
  const names = new Set(own.expect.map(({ text }) => withoutBound(text)));
  const borrowed = other.expect.filter(
    (each): each is Measured => each.kind === 'measured' && !names.has(withoutBound(each.text)),
  );
  if (borrowed.length === 0) return undefined;
  return {
    scenario: { ...own, expect: [...own.expect, ...borrowed] },
    checked: (run) => ({
      ...run,
      evaluations: [
        ...run.evaluations,
        ...borrowed.map((each) => evaluateMeasured(each, metricsIn(each, run.measures))),
      ],
    }),
  };
}

/** Adds the rows and expectations of `extended` to a design's own result, except for measures that it does not record. */
export function withBorrowed(own: Result, extended: Result | undefined): Result {
  if (extended === undefined) return own;
  const recorded = extended.expectations.slice(own.expectations.length).filter(({ checked }) => checked > 0);
  return { ...own, expectations: [...own.expectations, ...recorded], rows: extended.rows };
}
