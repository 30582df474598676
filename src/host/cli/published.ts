/** Prepares results for JSON output: each reason, warning and steadiness gets its sentence in the field `text`. */

import { expectationReasonText } from '../../../reports/expectation-reason.js';
import { huntReasonText, reasonText } from '../../../reports/reason-text.js';
import { exemptText, steadinessText } from '../../../reports/steadiness-text.js';
import type { CheapestResult } from '../../analysis/results/cheapest.js';
import type { HuntResult } from '../../analysis/results/hunt.js';
import type { LimitResult } from '../../analysis/results/limit.js';
import type { Reason } from '../../analysis/results/reason.js';
import type { ExpectationResult } from '../../analysis/results/result.js';
import type { SteadinessResult } from '../../analysis/results/steadiness.js';
import type {
  ComparisonResult,
  SizingResult,
  SweepPoint,
  SweepResult,
} from '../../analysis/results/sweep.js';
import { warningText } from '../../analysis/warnings.js';

/** A result without a kind, or a part of a result, such as a point or a compared design. */
type Part = Partial<Pick<SweepPoint, 'reasons' | 'steadiness' | 'expectations' | 'warnings'>>;

/** Accepts the result of any command, or a point of a sweep. Texts that were read back from JSON are replaced. */
export function published(data: object): object {
  const result = data as
    | SweepResult
    | ComparisonResult
    | HuntResult
    | SizingResult
    | LimitResult
    | CheapestResult
    | (Part & { readonly kind?: undefined });
  switch (result.kind) {
    case 'sweep': {
      const unlisted = result.unlisted && {
        ...result.unlisted,
        failing: result.unlisted.failing.map(ofPart),
      };
      return { ...result, points: result.points.map(ofPart), ...(unlisted && { unlisted }) };
    }
    case 'comparison': {
      const interrupted = result.interrupted && withText(result.interrupted, reasonText);
      return { ...result, a: ofPart(result.a), b: ofPart(result.b), ...(interrupted && { interrupted }) };
    }
    case 'sizing':
    case 'limit':
    case 'cheapest': {
      const { answer, nextCheaper } = result;
      const tested =
        result.kind === 'cheapest'
          ? { designs: result.designs.map(ofPart) }
          : { steps: result.steps.map(ofPart) };
      return {
        ...result,
        ...tested,
        answer: answer && ofPart(answer),
        nextCheaper: nextCheaper && ofPart(nextCheaper),
      };
    }
    case 'hunt': {
      const reasons = result.reasons.map((each) =>
        withText(each.kind === 'regression' ? ofPart(each) : each, huntReasonText),
      );
      return { ...result, reasons, regressions: result.regressions.map(ofPart) };
    }
    default:
      return ofPart(result);
  }
}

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
