/** Prepares results for JSON output: each reason, warning and steadiness gets its sentence in the field `text`. */

import { expectationReasonText } from '../../../reports/expectation-reason.js';
import { huntReasonText, reasonText } from '../../../reports/reason-text.js';
import { exemptText, steadinessText } from '../../../reports/steadiness-text.js';
import type { HuntResult } from '../../analysis/results/hunt.js';
import type { Reason } from '../../analysis/results/reason.js';
import type { ExpectationResult } from '../../analysis/results/result.js';
import type { SteadinessResult } from '../../analysis/results/steadiness.js';
import type { ComparisonResult, SweepPoint, SweepResult } from '../../analysis/results/sweep.js';
import { PART_KEYS } from '../../analysis/results/variants.js';
import { warningText } from '../../analysis/warnings.js';

/** A result without a kind, or a part of a result, such as a point or a compared design. */
type Part = Partial<Pick<SweepPoint, 'reasons' | 'steadiness' | 'expectations' | 'warnings'>>;

/** Accepts the result of any command, or a point of a sweep. Texts that were read back from JSON are replaced. */
export function published(data: object): object {
  const result = data as SweepResult | ComparisonResult | HuntResult | (Part & { readonly kind?: undefined });
  if (result.kind === 'hunt') {
    const reasons = result.reasons.map((each) =>
      withText(each.kind === 'regression' ? ofPart(each) : each, huntReasonText),
    );
    return { ...result, reasons, regressions: result.regressions.map(ofPart) };
  }
  const unlisted = result.kind === 'sweep' && result.unlisted;
  const interrupted = result.kind === 'comparison' && result.interrupted;
  const parts = Object.entries(data).filter(([key]) => PART_KEYS.some((each) => each === key));
  return {
    ...ofPart(data),
    ...Object.fromEntries(parts.map(([key, value]) => [key, ofParts(value)])),
    ...(unlisted && { unlisted: { ...unlisted, failing: ofParts(unlisted.failing) } }),
    ...(interrupted && { interrupted: withText(interrupted, reasonText) }),
  };
}

const ofParts = (value: unknown): unknown =>
  Array.isArray(value) ? value.map(ofParts) : value && typeof value === 'object' ? published(value) : value;

const ofPart = <P extends Part>(part: P): P => ({
  ...part,
  ...(part.reasons && { reasons: part.reasons.map(ofReason) }),
  ...(part.expectations && { expectations: part.expectations.map(ofExpectation) }),
  ...(part.steadiness && { steadiness: ofSteadiness(part.steadiness) }),
  // Commands that make no runs have warnings of another form.
  ...(part.steadiness &&
    part.warnings && { warnings: part.warnings.map((each) => withText(each, warningText)) }),
});

const ofReason = (reason: Reason) =>
  withText(
    reason.kind === 'expectation' ? { ...reason, expectation: ofExpectation(reason.expectation) } : reason,
    reasonText,
  );

const ofExpectation = (result: ExpectationResult): ExpectationResult =>
  result.reason === undefined
    ? result
    : { ...result, reason: withText(result.reason, () => expectationReasonText(result)) };

const ofSteadiness = (steadiness: SteadinessResult) => ({
  ...withText(steadiness, steadinessText),
  ...(steadiness.exempt && { exempt: steadiness.exempt.map((each) => withText(each, exemptText)) }),
});

const withText = <T>(data: T, textOf: (data: T) => string) => ({ ...data, text: textOf(data) });
