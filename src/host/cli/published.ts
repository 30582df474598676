/** Prepares results for JSON output: each reason and each steadiness gets its sentence in the field `text`. */
import { huntReasonText, reasonText } from '../../../reports/reason-text.js';
import { exemptText, steadinessText } from '../../../reports/steadiness-text.js';
import type { HuntResult } from '../../analysis/results/hunt.js';
import type { SteadinessResult } from '../../analysis/results/steadiness.js';
import type { ComparisonResult, SweepPoint, SweepResult } from '../../analysis/results/sweep.js';

/** A result without a kind, or a part of a result, such as a point or a compared design. */
type Part = Partial<Pick<SweepPoint, 'reasons' | 'steadiness'>>;

/** Accepts the result of any command, or a point of a sweep. Texts that were read back from JSON are replaced. */
export function published(data: object): object {
  const result = data as SweepResult | ComparisonResult | HuntResult | (Part & { readonly kind?: undefined });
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
  ...(part.reasons && { reasons: part.reasons.map((each) => withText(each, reasonText)) }),
  ...(part.steadiness && { steadiness: ofSteadiness(part.steadiness) }),
});

const ofSteadiness = (steadiness: SteadinessResult) => ({
  ...withText(steadiness, steadinessText),
  ...(steadiness.exempt && { exempt: steadiness.exempt.map((each) => withText(each, exemptText)) }),
});

const withText = <T>(data: T, textOf: (data: T) => string) => ({ ...data, text: textOf(data) });
