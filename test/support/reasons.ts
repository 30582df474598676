/** Reasons for fixtures, and the sentences of a result's reasons. */
import { reasonText } from '../../reports/reason-text.js';
import type { Reason, ReasonOf } from '../../src/analysis/results/reason.js';
import type { GrowingBacklog, SteadinessResult } from '../../src/analysis/results/steadiness.js';

export const reasonTexts = ({ reasons }: { readonly reasons: readonly Reason[] }) => reasons.map(reasonText);

/** The reason for an expectation that does not pass. */
export const unmet = (
  text: string,
  observed: string,
  verdict: 'fail' | 'inconclusive' = 'fail',
): ReasonOf<'expectation'> => ({
  kind: 'expectation',
  expectation: { text, verdict, observed, checked: 1, seeds: [] },
});

export const BACKLOG: GrowingBacklog = {
  group: 'b',
  resource: 'threads',
  from: 100,
  to: 300,
  growth_per_s: 20,
  isCertain: true,
};

export const GROWING: SteadinessResult = { kind: 'growing', backlog: BACKLOG, runs: 1 };

export const TOO_SHORT: SteadinessResult = {
  kind: 'too short',
  slowest: { group: 'b', resource: 'threads' },
  duration_s: 10,
  needs_s: 90,
  runs: 1,
};
